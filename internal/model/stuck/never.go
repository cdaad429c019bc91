package stuck

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/topology"
)

// Never says why a job can never start on the nodes of a snapshot. At most one of its groups of fields is set.
type Never struct {
	// Label is one for which the job requires a value of Wanted. The nodes that suit it otherwise have those of Offered.
	Label   string   `json:"label,omitempty"`
	Wanted  []string `json:"wanted_values,omitempty"`
	Offered []string `json:"offered_values,omitempty"`

	// TooLarge has each request of a pod that must shrink. With the amounts in Free, the job would fit.
	TooLarge []Shortage `json:"too_large,omitempty"`

	// FittingPods is how many of the job's equal pods the nodes can hold.
	FittingPods int `json:"fitting_pods,omitempty"`

	// LacksGPUs says that the nodes which it selects have fewer GPUs than it needs, so that no other request would do.
	LacksGPUs bool `json:"lacks_gpus,omitempty"`
}

// maxSizesTried bounds the sizes of nodes to which smallerPods cuts a job, since each trial visits all nodes.
const maxSizesTried = 4

// never is for a job that has no room alone, with all nodes in service. It returns nil if another placement might fit
// the job: unequal pods may fit in another order, and independent ones start one by one.
func (u *usage) never(j *Job, startsOneByOne bool) *Never {
	alone := u.newTrialAlone(j)
	left := alone.place(alone.restoreNode)
	selected := lists.Filter(positionsIn(u.Nodes), func(n int) bool { return left.selects(&u.Nodes[n]) })
	holdsPod := func(n int) bool { return u.couldHold(n, left) }

	// 1. One pod has no node at all: its selector or its size rules out each.
	if !slices.ContainsFunc(selected, holdsPod) {
		if byLabel := u.unmetLabel(left, selected); byLabel != nil {
			return byLabel
		}
		smaller := u.smallerPods(j, left, selected)
		return &Never{TooLarge: smaller, LacksGPUs: smaller == nil && u.lacksGPUs(j)}
	}
	if startsOneByOne {
		return nil
	}

	// 2. The nodes hold too few of the pods.
	staying := lists.Filter(j.Bound, Pod.stays)
	differs := func(p Pod) bool { return !maps.Equal(p.Requests, left.Requests) }
	selectsOthers := func(p Pod) bool { return !p.asksTheSameAs(left) }
	switch {
	case !slices.ContainsFunc(staying, differs) && !slices.ContainsFunc(j.Waiting, selectsOthers):
		return &Never{FittingPods: len(staying) + alone.placed, LacksGPUs: u.lacksGPUs(j)}
	case u.lacksGPUs(j):
		return &Never{LacksGPUs: true}
	}
	return nil
}

// positionsIn returns those of all elements of a list.
func positionsIn[T any](list []T) []int {
	all := make([]int, len(list))
	for i := range all {
		all[i] = i
	}
	return all
}

// atMost returns what a node offers of a resource once it is repaired, and has only its daemons.
func (u *usage) atMost(n int, resource string) int64 {
	amount := u.Nodes[n].LostGPUs[resource]
	if byNode := u.vacant[resource]; byNode != nil {
		amount += byNode[n]
	}
	return max(0, amount)
}

func (u *usage) couldHold(n int, p *Pod) bool {
	for resource, amount := range p.Requests {
		if amount > u.atMost(n, resource) {
			return false
		}
	}
	return true
}

// lacksGPUs reports whether a job needs more GPUs than its pods hold, and than the rest of its nodes could offer.
func (u *usage) lacksGPUs(j *Job) bool {
	pods := j.lacking()
	needs := Amounts{}
	for _, p := range slices.Concat(pods, lists.Filter(j.Bound, Pod.stays)) {
		needs.add(p.Requests, 1)
	}
	kinds := slices.CompactFunc(slices.Clone(pods), func(a, b Pod) bool { return a.asksTheSameAs(&b) })

	offered := Amounts{}
	for n := range u.Nodes {
		isSelected := slices.ContainsFunc(kinds, func(p Pod) bool { return p.selects(&u.Nodes[n]) })
		hasOwnPod := slices.ContainsFunc(u.users[n], func(on user) bool { return on.job == j })
		if !isSelected && !hasOwnPod {
			continue
		}
		for resource := range needs {
			offered[resource] += u.atMost(n, resource)
		}
	}
	return u.gpus(offered) < u.gpus(needs)
}

// unmetLabel returns the one label that keeps a pod off the nodes which could hold it, or nil. If the pod selects some
// nodes with GPUs, it is too large for those, and the label is not at fault.
func (u *usage) unmetLabel(p *Pod, selected []int) *Never {
	if slices.ContainsFunc(selected, func(n int) bool { return u.gpus(u.Nodes[n].Allocatable) > 0 }) {
		return nil
	}
	required := p.Selects.NodeSelector
	if terms := p.Selects.NodeAffinity.Required; len(terms) == 1 {
		required = slices.Concat(required, terms[0])
	}

	for i, r := range required {
		others := slices.Delete(slices.Clone(required), i, i+1)
		suitable := lists.Filter(positionsIn(u.Nodes), func(n int) bool { return topology.MatchAll(others, u.Nodes[n].Labels) && u.couldHold(n, p) })
		isMet := slices.ContainsFunc(suitable, func(n int) bool { return r.Matches(u.Nodes[n].Labels) })
		if r.Operator != topology.In || suitable == nil || isMet {
			continue
		}
		offered := lists.Distinct(lists.Map(suitable, func(n int) string { return u.Nodes[n].Labels[r.Key] }))
		return &Never{Label: r.Key, Wanted: r.Values, Offered: lists.Filter(offered, func(value string) bool { return value != "" })}
	}
	return nil
}

// smallerPods cuts the requests of a job's pods to what a node offers, for the nodes that need the smallest cut.
// It returns the first cut with which the whole job fits, or nil.
func (u *usage) smallerPods(j *Job, p *Pod, selected []int) []Shortage {
	resources := slices.Sorted(maps.Keys(p.Requests))
	var cuts [][]Shortage
	for _, n := range selected {
		var cut []Shortage
		for _, r := range resources {
			if most := u.atMost(n, r); most < p.Requests[r] {
				cut = append(cut, Shortage{Node: u.Nodes[n].Name, Resource: r, IsGPU: u.IsGPU(r), Needs: p.Requests[r], Free: most})
			}
		}
		losesAllGPUs := slices.ContainsFunc(cut, func(s Shortage) bool { return s.IsGPU && s.Free == 0 })
		if !losesAllGPUs && u.Nodes[n].closedTo(p) == "" {
			cuts = append(cuts, cut)
		}
	}

	lostShare := func(cut []Shortage) float64 {
		return lists.Sum(lists.Map(cut, func(s Shortage) float64 { return 1 - float64(s.Free)/float64(s.Needs) }))
	}
	slices.SortStableFunc(cuts, func(a, b []Shortage) int { return cmp.Compare(lostShare(a), lostShare(b)) })
	cuts = slices.CompactFunc(cuts, func(a, b []Shortage) bool { return lostShare(a) == lostShare(b) })
	for _, cut := range cuts[:min(maxSizesTried, len(cuts))] {
		if u.newTrialAlone(j.cutTo(cut)).place(makeNoRoom) == nil {
			return cut
		}
	}
	return nil
}

// cutTo returns a copy of a job whose waiting pods request at most the Free of each shortage.
func (j *Job) cutTo(cut []Shortage) *Job {
	smaller := *j
	smaller.Waiting = lists.Map(j.Waiting, func(p Pod) Pod {
		p.Requests = maps.Clone(p.Requests)
		for _, s := range cut {
			p.Requests[s.Resource] = min(p.Requests[s.Resource], s.Free)
		}
		return p
	})
	return &smaller
}
