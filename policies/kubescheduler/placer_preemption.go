package kubescheduler

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
)

// maxPlaneCopies bounds the memory of a trace with many priorities. Close ones then share a copy.
const maxPlaneCopies = 16

// planeCopy is the cluster without the pods below a priority, and its node classes.
type planeCopy struct {
	plane    sim.PlaneCopy
	priority int32
	fleet    *plugins.Fleet
}

// WithoutLowerPriority is View.WithoutLowerPriority for an f that uses the Placer. Terms still see
// all pods: see SeesOtherJobs and Count.
func (p *Placer) WithoutLowerPriority(v sim.View, priority int32, held []int32, f func(tx *sim.Tx)) {
	distance := func(c *planeCopy) int64 { return int64(max(c.priority, priority)) - int64(min(c.priority, priority)) }
	if len(p.copies) < maxPlaneCopies && !slices.ContainsFunc(p.copies, func(c *planeCopy) bool { return distance(c) == 0 }) {
		p.copies = append(p.copies, &planeCopy{priority: priority, fleet: p.k.newFleet()})
	}
	c := slices.MinFunc(p.copies, func(a, b *planeCopy) int { return cmp.Compare(distance(a), distance(b)) })
	actual := p.k.fleet
	c.priority, p.k.fleet = priority, c.fleet
	v.WithoutLowerPriority(priority, held, &c.plane, f)
	p.k.fleet = actual
}

// DryRun calls f, whose picks are never bound. The next search starts at the same node as without f.
func (p *Placer) DryRun(f func()) {
	start := p.k.start
	f()
	p.k.start = start
}

// SimulateRemoval calls Tx.SimulatePodRemoval, and hides the pod from terms and from Victims. The
// caller restores it before the cycle ends.
func (p *Placer) SimulateRemoval(tx *sim.Tx, pod int32, gone bool) {
	tx.SimulatePodRemoval(pod, gone)
	if gone {
		p.k.removed[pod] = true
		p.Count(tx.View, pod, tx.NodeOf(pod), -1)
	} else {
		delete(p.k.removed, pod)
		p.Count(tx.View, pod, tx.NodeOf(pod), 1)
	}
}

// Victims returns the node that DefaultPreemption chooses for a pod, or -1, and the bound pods that
// must leave it. It must not be called within WithoutLowerPriority.
func (p *Placer) Victims(v sim.View, pod int32) (node int32, victims []int32) {
	p.beginPreemption(v, pod)
	best := p.k.bestVictims(v, pod)
	if best == nil {
		return -1, nil
	}
	for i := range best.Victims {
		victims = append(victims, best.Victims[i].Pod)
	}
	return best.Node, victims
}

// CheapestVictims is Victims among all nodes of a domain (-1: the cluster). size may be nil. Otherwise it returns the number of
// pods that a job loses if it loses any, or 0 for a job that loses only its victims.
func (p *Placer) CheapestVictims(v sim.View, pod, domain int32, size func(job int32) int) (node int32, victims []int32) {
	p.beginPreemption(v, pod)
	k := &p.k
	a, priority := k.termsOf(v, pod), k.priorityOf(pod)
	if a != nil && len(a.required) == 0 {
		a = nil // the others only score
	}
	r := k.dryRunsOf(v, pod)
	k.markResolvable(v, pod, a, r)
	defer clear(k.marks)

	first, last := int32(0), int32(len(v.Cluster().Nodes))
	if domain >= 0 {
		first, last = v.Cluster().Domains[domain].First, v.Cluster().Domains[domain].Last
	}
	node = -1
	var least plugins.PreemptionCost
	for i := int(first >> 6); i <= int((last-1)>>6); i++ {
		k.refresh(v, pod, r, i)
		for word := k.marks[i] & r.below(i, priority); word != 0; word &= word - 1 {
			n := int32(i<<6 + bits.TrailingZeros64(word))
			if n < first || n >= last {
				continue
			}
			cost := k.preemptionCost(v, pod, n, priority, a, r)
			if cost.Pods > 0 && size != nil {
				s, _ := k.selectVictimsOnNode(v, pod, n, priority, a)
				cost = costWithWholeJobs(s, size)
			}
			if cost.Pods > 0 && (node < 0 || cost.Less(&least)) {
				node, least = n, cost
			}
		}
	}
	if node < 0 {
		return -1, nil
	}

	s, _ := k.selectVictimsOnNode(v, pod, node, priority, a)
	for i := range s.Victims {
		victims = append(victims, s.Victims[i].Pod)
	}
	return node, victims
}

// costWithWholeJobs also counts the pods that the jobs of some victims lose on other nodes.
func costWithWholeJobs(s plugins.Victims, size func(job int32) int) plugins.PreemptionCost {
	var all []plugins.Victim
	for _, victim := range s.Victims {
		pods := size(victim.Job)
		isCounted := pods > 0 && slices.ContainsFunc(all, func(other plugins.Victim) bool { return other.Job == victim.Job })
		if !isCounted {
			all = append(all, slices.Repeat([]plugins.Victim{victim}, max(1, pods))...)
		}
	}
	s.Victims = all
	return s.Cost()
}

func (p *Placer) beginPreemption(v sim.View, pod int32) {
	if p.k.victims.runs == nil {
		p.k.victims = newVictimCache(v)
	}
	p.k.begin(v, pod)
}

// SeesOtherJobs returns the test of whether a job's terms count the pods of another job, or nil if
// they count none.
func (p *Placer) SeesOtherJobs(j int32) func(other int32) bool {
	t := p.k.counters
	if t == nil {
		return nil
	}
	var shared []ref
	for _, a := range t.of(j).sets {
		shared = append(shared, a.reads...)
	}
	if shared = slices.DeleteFunc(shared, func(r ref) bool { return r < 0 }); len(shared) == 0 {
		return nil
	}
	read := func(r ref) bool { return slices.Contains(shared, r) }
	return func(other int32) bool {
		return slices.ContainsFunc(t.of(other).sets, func(a podTerms) bool { return slices.ContainsFunc(a.counted, read) })
	}
}
