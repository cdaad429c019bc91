package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// TermFilter returns the test of a node against required affinity terms and spread constraints
// alone, or nil if none concerns the pod. It is valid until the next call of the Placer.
func (p *Placer) TermFilter(v sim.View, pod int32) func(node int32) bool {
	terms := p.k.termsOf(v, pod)
	if terms == nil {
		return nil
	}
	j := v.JobOf(pod)
	p.open(j)
	p.k.preFilter(v, pod, terms)
	return func(node int32) bool { return p.k.filterTerms(j, node, terms) == 0 }
}

// TermSpan returns a range of nodes outside which TermFilter rejects all.
func (p *Placer) TermSpan(v sim.View, pod int32) (first, last int32) {
	p.open(v.JobOf(pod))
	return p.k.affineSpan(v, pod, p.k.termsOf(v, pod))
}

// OwnTermsOnly reports whether a pod has a TermFilter that only the pods of its own job influence.
func (p *Placer) OwnTermsOnly(v sim.View, pod int32) bool {
	terms := p.k.termsOf(v, pod)
	return terms != nil && !slices.ContainsFunc(terms.required, func(r ref) bool { return r >= 0 })
}

// Unconstrained reports whether a pod's TermFilter is known to allow all nodes for now.
func (p *Placer) Unconstrained(v sim.View, pod int32) bool {
	return p.TermFilter(v, pod) == nil || p.k.indifferent(v.JobOf(pod), p.k.termsOf(v, pod))
}
