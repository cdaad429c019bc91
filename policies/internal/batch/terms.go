package batch

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Terms applies required pod affinity, anti-affinity and spread, for which both schedulers call
// kube-scheduler's filters. It is nil, and allows everything, if no job has such terms.
type Terms struct {
	v      sim.View
	placer *kubescheduler.Placer
}

// NewTerms returns the Terms of a run.
func NewTerms(v sim.View) *Terms {
	for j := range int32(v.Jobs()) {
		if v.Template(j).HasTerms() {
			return &Terms{v, kubescheduler.NewPlacer(v, plugins.SpreadProfile())}
		}
	}
	return nil
}

// Count adds a pod of a PodSet to a node (by 1) or removes it (by -1).
func (t *Terms) Count(set, node, by int32) {
	if t != nil {
		t.placer.Count(t.v, t.v.FirstPod(set), node, by)
	}
}

// Filter is the test of a node for the next pod of a PodSet, or nil if no term concerns it.
type Filter func(node int32) bool

// Allows reports whether a node passes.
func (f Filter) Allows(node int32) bool { return f == nil || f(node) }

// Filter returns a PodSet's filter, which is valid until the next call of a method.
func (t *Terms) Filter(set int32) Filter {
	if t == nil || t.v.Count(set) == 0 {
		return nil
	}
	return t.placer.TermFilter(t.v, t.v.FirstPod(set))
}

// CurrentFilter is Filter, but also nil while the terms count no pod and allow all nodes.
func (t *Terms) CurrentFilter(set int32) Filter {
	if t == nil || t.v.Count(set) == 0 || t.placer.Unconstrained(t.v, t.v.FirstPod(set)) {
		return nil
	}
	return t.Filter(set)
}

// Span narrows the nodes [first, last) to a range that has all those that a PodSet's Filter allows.
func (t *Terms) Span(set, first, last int32) (int32, int32) {
	if t == nil || t.v.Count(set) == 0 {
		return first, last
	}
	from, to := t.placer.TermSpan(t.v, t.v.FirstPod(set))
	return max(first, from), min(last, to)
}

// OwnOnly reports whether a PodSet has a Filter that only the pods of its own job influence.
func (t *Terms) OwnOnly(set int32) bool {
	return t != nil && t.v.Count(set) > 0 && t.placer.OwnTermsOnly(t.v, t.v.FirstPod(set))
}

var softTerms = unmapped.OfJob("preferred pod affinity and soft spread",
	func(j *workloads.Job) bool {
		terms, spread := slices.Concat(j.Affinity, j.AntiAffinity), j.Spread
		for i := range j.PodSets {
			if t := j.PodSets[i].Terms; t != nil {
				terms, spread = slices.Concat(terms, t.Affinity, t.AntiAffinity), slices.Concat(spread, t.Spread)
			}
		}
		return slices.ContainsFunc(terms, func(t workloads.PodTerm) bool { return t.Weight != 0 }) ||
			slices.ContainsFunc(spread, func(c workloads.SpreadConstraint) bool {
				return c.Soft &&
					!c.Default
			})
	})
