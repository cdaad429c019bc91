package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/base/slots"
	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
)

// Placer runs kube-scheduler's filter and score plugins for a Binder that has a queue of its own.
// That Binder passes every signal to Observe before it places pods.
type Placer struct {
	k         binder
	assumedOn slots.Table[int32] // by pod: the node on which terms count it before it is bound
	copies    []*planeCopy
	pods      *binder // of the jobs without a PodGroup, or nil
}

// NewPlacer returns a Placer for one run. It breaks ties by node index.
func NewPlacer(v sim.View, profile *plugins.Profile) *Placer {
	return newPlacer(v, Options{Profile: profile})
}

func newPlacer(v sim.View, o Options) *Placer {
	p := &Placer{k: binder{Options: o, counters: newCounters(v), removed: map[int32]bool{}}}
	p.k.resetSearch(v)
	if p.k.counters != nil {
		p.assumedOn = slots.New[int32](v.Pods())
	}
	return p
}

// UseRandomTies makes the Placer break ties by seed, as Options.RandomTies does for a Binder.
func (p *Placer) UseRandomTies() { p.k.RandomTies = true }

// HasRandomTies reports whether the Placer breaks ties by seed.
func (p *Placer) HasRandomTies() bool { return p.k.RandomTies }

// ScoredResources returns the resources of NodeResourcesFit, with their weights.
func (p *Placer) ScoredResources() []plugins.Weighted { return p.k.Profile.Fit.Resources }

// Observe updates the pod counts of affinity terms and spread constraints.
func (p *Placer) Observe(v sim.View, s sim.Signal) {
	switch s.Kind {
	case sim.PodBound:
		p.k.podAdded(v, s)
		p.Forget(v, s.Pod)
	case sim.PodDeleted, sim.HoldEnded:
		p.Forget(v, s.Pod)
	case sim.PodTerminating, sim.NodeFreed:
		p.k.podRemoved(v, s)
	}
}

// HasTerms reports whether the nodes that suit a pod depend on where other pods are.
func (p *Placer) HasTerms(v sim.View, pod int32) bool { return p.k.termsOf(v, pod) != nil }

// Fits reports whether a node passes all filters for a pod.
func (p *Placer) Fits(v sim.View, pod, node int32) bool {
	first, last := span(v, pod)
	return first <= node && node < last && p.k.fits(v, pod, node, p.k.begin(v, pod))
}

// Pick returns the best node for a pod within a domain (-1: the cluster), or -1 if none fits.
func (p *Placer) Pick(v sim.View, pod, domain int32) int32 {
	k := &p.k
	if domain < 0 {
		return k.pick(v, pod)
	}
	terms, d := k.begin(v, pod), &v.Cluster().Domains[domain]
	first, last := span(v, pod)
	k.scan(v, pod, terms, max(first, d.First), min(last, d.Last))
	k.addImages(v, pod, k.nodesWithImage(v, pod))
	if k.Score != nil {
		k.scoreCustom(v, pod)
	}
	return k.best(v, pod, terms)
}

// Assume calls Tx.Assume and counts the pod for terms. After a rollback the caller calls Forget.
func (p *Placer) Assume(tx *sim.Tx, pod, node int32) {
	var gpus devices.Mask
	if p.k.DeviceScorer != "" {
		p.k.fleet.Sync(tx.View)
		gpus = p.k.fleet.GPUsFor(p.k.request(tx.View, pod), node)
	}
	tx.AssumeGPUs(pod, node, gpus)
	if p.k.counters != nil {
		*p.assumedOn.Take(pod) = node
		p.Count(tx.View, pod, node, 1)
	}
}

// Forget stops counting a pod that Assume counted. It does nothing for other pods.
func (p *Placer) Forget(v sim.View, pod int32) {
	if p.k.counters != nil && p.assumedOn.Has(pod) {
		p.Count(v, pod, *p.assumedOn.At(pod), -1)
		p.assumedOn.Release(pod)
	}
}

// Count makes terms see a pod added to a node (by 1) or removed from it (by -1), as a victim search
// needs. The caller reverses the change.
func (p *Placer) Count(v sim.View, pod, node, by int32) {
	if j := v.JobOf(pod); p.k.counters != nil {
		p.open(j)
		p.k.shift(v, pod, node, by, false)
		p.k.counters.close(j)
	}
}

// Nominate calls Tx.Nominate. Pods of equal or lower priority then leave room on that node.
func (p *Placer) Nominate(tx *sim.Tx, pod, node int32) { p.k.setNominated(tx, pod, node) }

// Leave wakes the pods without a PodGroup that the nomination of a pod may have kept from a node.
func (p *Placer) Leave(v sim.View, pod, node int32) {
	if p.pods != nil {
		p.pods.Settle(v.Now())
		p.pods.freedOn(node, p.k.priorityOf(pod), v.Now())
	}
}

func (p *Placer) open(j int32) {
	if p.k.counters != nil {
		p.k.counters.open(j)
	}
}
