package policies

import (
	"slices"

	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/policies/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

// The methods of this file let the conformance suites load a recorded state into the
// controllers and look inside them. They decide nothing and are no part of the API.

// Kernel returns the Admitter's scheduler state.
func (k *kueue) Kernel() *admission.Kernel { return k.kernel }

// Restore admits a queued job with a given usage, as if it had reserved quota at a time.
func (k *kueue) Restore(tx *sim.Tx, j int32, at int64, usage []quota.Item) {
	k.queues[tx.Queue(j)].waiting.Remove(j)
	k.kernel.Hold(j, at, usage)
	tx.AdmitUsing(j, k.kernel.Holding(j))
	tx.Commit()
}

// Sync handles the pending signals, as the next cycle would before it takes the heads.
func (k *kueue) Sync(v sim.View) {
	k.takeIn(v)
	k.flush(v)
}

// CycleAll makes a cycle over every cohort tree, as Kueue does. It returns the entries, and
// the queues that Cycle alone would have left out because nothing changed in their tree.
func (k *kueue) CycleAll(tx *sim.Tx) (entries []*admission.Entry, unchanged []int32) {
	k.Sync(tx.View)
	for t := range k.trees {
		if !k.trees[t].dirty {
			unchanged = append(unchanged, k.trees[t].queues...)
		}
		k.trees[t].dirty = true
	}
	k.entries = nil
	k.Cycle(tx)
	return k.entries, unchanged
}

// Waiting returns the active and the inadmissible jobs of a ClusterQueue, in queue order.
func (k *kueue) Waiting(v sim.View, queue int32) (active, inadmissible []int32) {
	q := &k.queues[queue]
	for j := range int32(v.Jobs()) {
		if v.Queue(j) != queue || !q.waiting.Contains(j) {
			continue
		}
		list := &active
		if q.waiting.Parked(q.waiting.Class(j)) {
			list = &inadmissible
		}
		at := 0
		for j != q.sticky && at < len(*list) && ((*list)[at] == q.sticky || q.waiting.Before((*list)[at], j)) {
			at++
		}
		*list = slices.Insert(*list, at, j)
	}
	return active, inadmissible
}

// Scores returns every feasible node of a pod with the total that the Binder chooses by. A
// plugin that normalises its scores is left out where it gives all nodes the same.
func (k *kube) Scores(v sim.View, pod int32) []stage.Candidate {
	a := k.begin(v, pod)
	k.sample(v, pod, a, len(k.order))
	k.best(v, pod, a)
	return slices.Clone(k.list)
}
