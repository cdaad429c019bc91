package plugins

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/topology"
)

// Victim is a pod that may be preempted.
type Victim struct {
	Pod      int32
	Job      int32
	Node     int32
	Priority int32
	Started  int64
	Leaving  bool // already terminating
	Violates bool // preempting it after the pods before it violates a disruption budget
	Request  topology.Resources
	GPUs     devices.Mask
	Milli    int32 // per GPU
}

// MoreImportant orders victims: higher priority, then longer running.
func MoreImportant(a, b Victim) int {
	return cmp.Or(cmp.Compare(b.Priority, a.Priority), cmp.Compare(a.Started, b.Started),
		cmp.Compare(a.Pod, b.Pod))
}

// Node is a node in a preemption dry run, on which victims are removed and restored.
type Node interface {
	Take(v *Victim)
	Return(v *Victim)
	Holds() bool // the pod fits
}

// Space implements Node for resources. Shared means that GPUs are tracked individually.
type Space struct {
	Want   *PodRequest
	Free   topology.Resources
	GPUs   devices.Set
	Shared bool
}

// Take frees a victim's resources.
func (s *Space) Take(v *Victim) { s.add(v, 1) }

// Return undoes Take.
func (s *Space) Return(v *Victim) { s.add(v, -1) }

func (s *Space) add(v *Victim, by int64) {
	s.Free = s.Free.Plus(v.Request.Times(by))
	s.GPUs.Take(v.GPUs, -v.Milli*int32(by))
}

// Holds reports whether the pod fits.
func (s *Space) Holds() bool {
	return s.Want.Demand.Real.FitsIn(&s.Free) && (!s.Shared || s.GPUs.Fits(s.Want.Guest.Ask))
}

// Victims lists the pods to preempt on one node, highest priority first.
type Victims struct {
	Node       int32
	Victims    []Victim
	Violations int // of disruption budgets
}

// Reprieve removes all pods from a node and restores each one that leaves the preemptor feasible:
// budget violations first, then by priority. The rest are the victims, and stay removed. ok is
// false if the preemptor does not fit even without all pods. Reprieve reorders pods.
func Reprieve(node Node, pods []Victim) (s Victims, ok bool) {
	slices.SortStableFunc(pods, MoreImportant)
	for i := range pods {
		node.Take(&pods[i])
	}
	if !node.Holds() {
		return s, false
	}
	n := 0
	for _, violating := range [...]bool{true, false} {
		for i := n; i < len(pods); i++ {
			if pods[i].Violates != violating {
				continue
			}
			node.Return(&pods[i])
			if node.Holds() {
				continue
			}
			node.Take(&pods[i])
			if violating {
				s.Violations++
			}
			gone := pods[i]
			copy(pods[n+1:i+1], pods[n:i])
			pods[n] = gone
			n++
		}
	}
	s.Victims = pods[:n]
	slices.SortStableFunc(s.Victims, MoreImportant)
	return s, true
}

// PreemptionCost is what preemption compares of a node's victims.
type PreemptionCost struct {
	Pods, Violations int32
	highest          int32 // the highest priority of a victim
	Started          int64 // ns: the earliest start among the victims of that priority
	sum              int64
}

// Cost returns the cost of the victims, which is zero if there are none.
func (s *Victims) Cost() (c PreemptionCost) {
	if len(s.Victims) == 0 {
		return c
	}
	c.Pods, c.Violations = int32(len(s.Victims)), int32(s.Violations)
	c.highest, c.Started = s.Victims[0].Priority, s.Victims[0].Started
	for i := range s.Victims {
		c.sum += int64(s.Victims[i].Priority) + 1<<31
	}
	return c
}

// Less mirrors pickOneNodeForPreemption: fewer budget violations, lower highest priority, lower
// sum of priorities (offset to be positive), fewer pods, later start of the highest priority.
func (c *PreemptionCost) Less(than *PreemptionCost) bool {
	switch {
	case c.Violations != than.Violations:
		return c.Violations < than.Violations
	case c.highest != than.highest:
		return c.highest < than.highest
	case c.sum != than.sum:
		return c.sum < than.sum
	case c.Pods != than.Pods:
		return c.Pods < than.Pods
	}
	return c.Started > than.Started
}

// PreemptionCandidates returns the number of candidate nodes at which the search stops.
func PreemptionCandidates(nodes int) int { return min(nodes, max(100, nodes/10)) }
