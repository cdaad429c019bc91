package kubescheduler

import (
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
)

// rejection is a set of term plugins that rejected a node.
type rejection uint8

const (
	rejectedBySpread   rejection = 1 << iota
	rejectedByAffinity           // affinity or anti-affinity
)

// termsOf returns the terms that apply to a pod, or nil.
func (k *binder) termsOf(v sim.View, pod int32) *podTerms {
	if k.counters == nil {
		return nil
	}
	first, _ := v.SetsOf(v.JobOf(pod))
	a := &k.counters.of(v.JobOf(pod)).sets[v.SetOf(pod)-first]
	if len(a.reads) == 0 {
		return nil
	}
	return a
}

// preFilter computes the global minimum of each of a pod's spread constraints.
func (k *binder) preFilter(v sim.View, pod int32, a *podTerms) {
	k.fewest = k.fewest[:0]
	if a == nil {
		return
	}
	c := v.Cluster()
	only := domainOf(v, pod)
	for i := range a.skew {
		s := &a.skew[i]
		first, last := c.DomainsAt(s.level)
		from, to := first, last
		if only >= 0 && !s.all { // a topology assignment acts as a node selector
			from, to = c.DomainOf(c.Domains[only].First, s.level), c.DomainOf(c.Domains[only].Last-1, s.level)+1
		}
		k.fewest = append(k.fewest, k.counters.fewest(k.counters.get(v.JobOf(pod), s.ref), s, from-first, to-first))
	}
}

// filterTerms returns the plugin that rejects a node, or 0.
func (k *binder) filterTerms(j, node int32, a *podTerms) rejection {
	t := k.counters
	for i := range a.skew {
		s := &a.skew[i]
		if t.on(t.get(j, s.ref), node)+s.self-k.fewest[i] > s.maxSkew {
			return rejectedBySpread
		}
	}
	if !k.satisfiesAffinity(j, node, a) {
		return rejectedByAffinity
	}
	for _, r := range a.antiAffinity {
		if t.on(t.get(j, r), node) > 0 {
			return rejectedByAffinity
		}
	}
	return 0
}

// satisfiesAffinity checks required affinity. The first pod of a self-affine group passes anywhere.
func (k *binder) satisfiesAffinity(j, node int32, a *podTerms) bool {
	for i, r := range a.affinity {
		y := k.counters.get(j, r)
		if i == 0 && y.total == 0 && a.selfAffine {
			return true
		}
		if k.counters.on(y, node) == 0 {
			return false
		}
	}
	return true
}

// affineSpan returns a range with all nodes that satisfy the required affinity of terms, if any.
func (k *binder) affineSpan(v sim.View, pod int32, a *podTerms) (first, last int32) {
	c := v.Cluster()
	last = int32(len(c.Nodes))
	for i := 0; a != nil && i < len(a.affinity); i++ {
		if y := k.counters.get(v.JobOf(pod), a.affinity[i]); len(y.touched) == 1 {
			d := &c.Domains[c.LevelStart[y.level]+y.touched[0]]
			first, last = max(first, d.First), min(last, d.Last)
		}
	}
	return first, last
}

// indifferent reports whether terms allow all nodes with equal scores, as for a job's first pod.
func (k *binder) indifferent(j int32, a *podTerms) bool {
	return !slices.ContainsFunc(a.reads, func(r ref) bool { return len(k.counters.get(j, r).touched) > 0 }) &&
		k.filterTerms(j, 0, a) == 0
}

// allows reports whether a node passes a pod's terms, which may be nil.
func (k *binder) allows(v sim.View, pod, node int32, a *podTerms) bool {
	return a == nil || k.filterTerms(v.JobOf(pod), node, a) == 0
}

// scoreTerms sets the candidates' raw InterPodAffinity and PodTopologySpread scores.
func (k *binder) scoreTerms(v sim.View, pod int32, a *podTerms) {
	if a == nil || len(k.list) == 0 || k.DeviceScorer != "" {
		return
	}
	t, j := k.counters, v.JobOf(pod)
	for _, w := range a.preferred {
		y := t.get(j, w.ref)
		for i := range k.list {
			k.list[i].Raw[plugins.InterPodAffinity] += w.weight * int64(t.on(y, k.list[i].Node))
		}
	}
	if len(a.soft) == 0 {
		return
	}
	k.softs = k.softs[:0]
	k.markFeasible(v, pod, a)
	for i := range a.soft {
		k.softs = append(k.softs, plugins.SpreadTerm{MaxSkew: int64(a.soft[i].maxSkew), Domains: k.domains(v, a.soft[i].level)})
	}
	clear(k.marks)
	var score int64
	for i := range k.list {
		changed := i == 0
		for s := range a.soft {
			matching := int64(t.on(t.get(j, a.soft[s].ref), k.list[i].Node))
			changed, k.softs[s].Matching = changed || matching != k.softs[s].Matching, matching
		}
		if changed {
			score = plugins.SpreadScore(k.softs)
		}
		k.list[i].Raw[plugins.PodTopologySpread] = score
	}
}

// markFeasible marks every feasible node of the search, not only the first of each class.
func (k *binder) markFeasible(v sim.View, pod int32, a *podTerms) {
	if k.sampled {
		for i := range k.list {
			n := k.list[i].Node
			k.marks[n>>6] |= 1 << (n & 63)
		}
		return
	}
	first, last := span(v, pod)
	k.fleet.Mark(k.request(v, pod), first, last, k.marks)
	for i := range k.cells.len() {
		if !k.allows(v, pod, k.cells.first(i), a) {
			for w, word := range k.cells.get(i) {
				k.marks[w] &^= word
			}
		}
	}
}

// domains counts the domains of a level that have marked nodes.
func (k *binder) domains(v sim.View, level int32) (n int64) {
	c := v.Cluster()
	if level == c.HostLevel() {
		for _, word := range k.marks {
			n += int64(bits.OnesCount64(word))
		}
		return n
	}
	first, last := c.DomainsAt(level)
	for d := first; d < last; d++ {
		if plugins.AnyMarked(k.marks, c.Domains[d].First, c.Domains[d].Last) {
			n++
		}
	}
	return n
}

func (k *binder) podAdded(v sim.View, s sim.Signal) {
	if k.counters != nil {
		k.counters.open(s.Job)
		k.count(v, s, 1, func(*pairCounts) bool { return true })
	}
}

// podRemoved updates spread counters when a pod starts terminating, the others when it is gone.
func (k *binder) podRemoved(v sim.View, s sim.Signal) {
	if k.counters == nil || s.Job < 0 {
		return
	}
	k.count(v, s, -1, func(y *pairCounts) bool {
		switch {
		case s.Kind == sim.PodTerminating:
			return y.spread
		case s.Pod < 0: // PodTerminating came earlier
			return !y.spread
		}
		return true
	})
	k.counters.close(s.Job)
}

// count updates the selected counters of a job's pod and requeues the pods that read them.
func (k *binder) count(v sim.View, s sim.Signal, by int32, concerns func(*pairCounts) bool) {
	t, j, node := k.counters, s.Job, s.Place
	for _, r := range t.counted(j, s.Set) {
		if r < 0 && !t.own.Has(j) {
			continue // all of the job's pods were already terminating
		}
		if y := t.get(j, r); concerns(y) && y.change(node, t.domain(y, node), by, t.scopes) {
			k.wakeReaders(v, y, by, s.At)
		}
	}
}

// wakeReaders unparks the classes that a counter's change can help. As with queueing hints, it
// activates only those that the same plugin rejected in their last attempt.
func (k *binder) wakeReaders(v sim.View, y *pairCounts, by int32, now int64) {
	for _, w := range y.waiting {
		c := &k.classes[w.class]
		helps := w.kind == spreadTerm || w.kind == affinityTerm && by > 0 || w.kind == antiAffinityTerm && by < 0
		if helps || w.kind == affinityTerm && y.total == 0 {
			k.waiting.Wake(w.class)
			k.reasonChanged(w.class)
		}
		kept := rejectedByAffinity
		if w.kind == spreadTerm {
			kept = rejectedBySpread
		}
		if k.queue == nil || !helps || c.rejectedBy&kept == 0 {
			continue
		}
		if c.job >= 0 {
			k.queue.Activate(k.podsOf(v, c.job), now)
		} else {
			k.queue.ActivateIf(func(class int32) bool { return class == w.class }, now)
		}
	}
}

// podsOf lists the pods of a job.
func (k *binder) podsOf(v sim.View, j int32) []int32 {
	k.listed = k.listed[:0]
	first, last := v.PodsOf(j)
	for p := first; p < last; p++ {
		k.listed = append(k.listed, p)
	}
	return k.listed
}

// subscribe adds a class to the readers of its counters, or removes it if in is false. A class that jobs
// share reads none of their own counters, because a job leaves it before those change.
func (k *binder) subscribe(class int32, in bool) {
	j, a := k.classes[class].job, k.classes[class].terms
	if j >= 0 {
		k.counters.open(j)
		defer k.counters.close(j)
	}
	each := func(r ref, h termKind) {
		if r < 0 && j < 0 {
			return
		}
		y := k.counters.get(j, r)
		if in {
			y.waiting = append(y.waiting, reader{class, h})
		} else {
			y.waiting = slices.DeleteFunc(y.waiting, func(w reader) bool { return w.class == class })
		}
	}
	for _, r := range a.affinity {
		each(r, affinityTerm)
	}
	for _, r := range a.antiAffinity {
		each(r, antiAffinityTerm)
	}
	for i := range a.skew {
		each(a.skew[i].ref, spreadTerm)
	}
	for i := range a.soft {
		each(a.soft[i].ref, preferredTerm)
	}
	for i := range a.preferred {
		each(a.preferred[i].ref, preferredTerm)
	}
}

// owns reports whether the terms read a counter of the job's own pods.
func (a *podTerms) owns() bool {
	return slices.ContainsFunc(a.reads, func(r ref) bool { return r < 0 })
}

// rejectingPlugins returns the term plugins that reject nodes with enough resources for an
// unschedulable pod.
func (k *binder) rejectingPlugins(v sim.View, pod int32, a *podTerms) (kept rejection) {
	if a == nil || k.queue == nil || k.fleet.First(k.request(v, pod)) < 0 {
		return 0
	}
	if domainOf(v, pod) < 0 && len(a.skew) == 0 {
		return rejectedByAffinity // nothing else can have rejected that node
	}
	k.partition(v, pod, a.required, nil)
	k.fleet.Rank(k.request(v, pod))
	for i := range k.cells.len() {
		if why := k.filterTerms(v.JobOf(pod), k.cells.first(i), a); why&^kept != 0 {
			if k.list = k.fleet.BestAmong(k.request(v, pod), k.cells.get(i), k.list[:0]); len(k.list) > 0 {
				kept |= why
			}
		}
	}
	return kept
}

func (k *binder) priorityOf(pod int32) int32 {
	if pod == order.None {
		return order.Highest
	}
	return k.view.Template(k.view.JobOf(pod)).PriorityOfPods()
}
