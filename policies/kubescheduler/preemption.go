package kubescheduler

import (
	"math/bits"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// postFilterResult is the outcome of DefaultPreemption for an unschedulable pod.
type postFilterResult uint8

const (
	notEligible  postFilterResult = iota // the pod never preempts
	awaitVictims                         // victims still terminate on its nominated node
	noCandidates                         // preemption helps on no node
	preempted
)

// tryPreempt mirrors DefaultPreemption. It ignores gangs, so it may break one for a pod whose own
// gang can never start.
func (k *binder) tryPreempt(tx *sim.Tx, pod int32) postFilterResult {
	if tx.Template(tx.JobOf(pod)).NoPreempt {
		return notEligible
	}
	lowest, priority := k.scheduled.First(), k.classes[k.waiting.Class(pod)].priority
	if lowest == order.None || tx.Template(lowest).PriorityOfPods() >= priority {
		return noCandidates
	}
	if k.awaitsVictims(tx.View, pod) {
		return awaitVictims
	}
	best := k.bestVictims(tx.View, pod)
	if best == nil {
		return noCandidates
	}
	k.nominate(tx, pod, best.Node)
	for i := range best.Victims {
		victim := &best.Victims[i]
		if victim.Leaving || k.isGroup(victim.Job) && k.groups.EvictWhole(tx, victim.Job, tx.JobOf(pod)) {
			continue
		}
		tx.PreemptFor(victim.Pod, tx.JobOf(pod))
	}
	return preempted
}

// awaitsVictims reports whether preempted pods of lower priority remain on the nominated node.
func (k *binder) awaitsVictims(v sim.View, pod int32) (waits bool) {
	n := v.NominatedNode(pod)
	if n < 0 || v.Releasing(n)[topology.Pods] == 0 || !k.fleet.Resolvable(k.request(v, pod), n) {
		return false
	}
	v.EachTerminating(func(l *sim.TerminatingPod) {
		waits = waits || l.Node == n && l.Preempted && v.Template(l.Job).PriorityOfPods() < k.priorityOf(pod)
	})
	return waits
}

// space returns a node's free resources less the nominations of equal or higher priority.
func (k *binder) space(v sim.View, pod, node int32) plugins.Space {
	s := plugins.Space{Want: k.request(v, pod), Free: v.Free(sim.Physical)[node].Minus(k.nominatedUsage(node))}
	if gpus := v.GPUs(); gpus != nil {
		s.GPUs, s.Shared = gpus[node], true
	}
	return s
}

// trial implements plugins.Node for a pod with terms: removing a victim also updates the counters.
type trial struct {
	plugins.Space
	k     *binder
	v     sim.View
	pod   int32
	node  int32
	terms *podTerms
}

func (t *trial) Take(v *plugins.Victim) {
	t.Space.Take(v)
	t.k.shift(t.v, v.Pod, t.node, -1, v.Leaving)
}

func (t *trial) Return(v *plugins.Victim) {
	t.Space.Return(v)
	t.k.shift(t.v, v.Pod, t.node, 1, v.Leaving)
}

func (t *trial) Holds() bool {
	t.k.preFilter(t.v, t.pod, t.terms)
	return t.Space.Holds() && t.k.allows(t.v, t.pod, t.node, t.terms)
}

// shift changes the counters of a job's pod during a trial, without requeueing other pods. Spread
// constraints have already stopped counting a terminating pod.
func (k *binder) shift(v sim.View, pod, node, by int32, terminating bool) {
	t, j := k.counters, v.JobOf(pod)
	for _, r := range t.counted(j, v.SetOf(pod)) {
		if r < 0 && !t.own.Has(j) {
			continue // all of the job's pods are terminating
		}
		if y := t.get(j, r); !terminating || !y.spread {
			y.change(node, t.domain(y, node), by, t.scopes)
		}
	}
}

// bestVictims returns the cheapest preemption, or nil. It is valid until the next call.
func (k *binder) bestVictims(v sim.View, pod int32) *plugins.Victims {
	a := k.termsOf(v, pod)
	if a != nil && len(a.required) == 0 {
		a = nil // the others only score
	}
	node := k.cheapestNode(v, pod, a)
	if node < 0 {
		return nil
	}
	s, _ := k.selectVictimsOnNode(v, pod, node, k.priorityOf(pod), a)
	return &s
}

// cheapestNode returns the node to preempt on, or -1. It stops at enough candidate nodes, provided
// that one of them violates no disruption budget.
func (k *binder) cheapestNode(v sim.View, pod int32, a *podTerms) int32 {
	r := k.dryRunsOf(v, pod)
	nodes := k.markResolvable(v, pod, a, r)
	if nodes == 0 {
		return -1
	}
	defer clear(k.marks)
	from, priority := nthBit(k.marks, k.preemptionOffset(v, pod, nodes)), k.priorityOf(pod)
	best, wanted := int32(-1), plugins.PreemptionCandidates(nodes)
	var least plugins.PreemptionCost
	for i, word := range wordsFrom(k.marks, from) {
		k.refresh(v, pod, r, i)
		word &= r.below(i, priority)
		// Unless the search can stop in this word, the candidates that its cheapest beats are only counted.
		if a == nil && word&r.cheapest[i] != 0 && bits.OnesCount64(word) < wanted {
			costlier := word & r.known[i] &^ r.cheapest[i]
			wanted -= bits.OnesCount64(costlier)
			word &^= costlier
		}
		for ; word != 0; word &= word - 1 {
			node := int32(i<<6 + bits.TrailingZeros64(word))
			cost := k.preemptionCost(v, pod, node, priority, a, r)
			if cost.Pods == 0 {
				continue
			}
			if best < 0 || cost.Less(&least) {
				best, least = node, cost
			}
			wanted--
			if wanted <= 0 && least.Violations == 0 {
				return best
			}
		}
	}
	return best
}

// markResolvable marks and counts the nodes where preemption might help. It cannot satisfy required
// affinity.
func (k *binder) markResolvable(v sim.View, pod int32, a *podTerms, r *dryRuns) (nodes int) {
	if domainOf(v, pod) < 0 && (a == nil || len(a.affinity) == 0) {
		copy(k.marks, r.resolvable)
	} else {
		j := v.JobOf(pod)
		for n, last := span(v, pod); n < last; n++ {
			setBit(k.marks, n, hasBit(r.resolvable, n) && (a == nil || k.satisfiesAffinity(j, n, a)))
		}
	}
	for i, missing := range hardware.InService(v).Missing() {
		k.marks[i] &^= missing
		nodes += bits.OnesCount64(k.marks[i])
	}
	return nodes
}

// preemptionOffset returns the first node to try: 0, or a random one with random ties.
func (k *binder) preemptionOffset(v sim.View, pod int32, nodes int) int {
	if !k.RandomTies {
		return 0
	}
	first, _ := v.PodsOf(v.JobOf(pod))
	id := rng.ID2(rng.ID2(v.Stable(v.JobOf(pod)), uint64(pod-first)), 0)
	return int(rng.Below(rng.Hash(v.Seed(), rng.Tie, id, uint64(v.Attempt(pod))), uint64(nodes)))
}

// selectVictimsOnNode is the dry run on one node with the pods below a priority, under terms that may be nil.
func (k *binder) selectVictimsOnNode(v sim.View, pod, node, priority int32, a *podTerms) (s plugins.Victims, ok bool) {
	k.victims.tried++
	pods := k.lowerPriorityPods(v, node, priority)
	if len(pods) == 0 {
		return s, false
	}
	k.markViolations(v, pods)
	t := &k.victims.trial
	*t = trial{Space: k.space(v, pod, node), k: k, v: v, pod: pod, node: node, terms: a}
	if a != nil {
		s, ok = plugins.Reprieve(k.withExtended(t, pod, node), pods)
		k.putBack(t, pods, &s, ok)
	} else {
		s, ok = plugins.Reprieve(k.withExtended(&t.Space, pod, node), pods)
	}
	s.Node = node
	return s, ok
}

// putBack restores the counters after a trial.
func (k *binder) putBack(t *trial, pods []plugins.Victim, s *plugins.Victims, ok bool) {
	off := s.Victims
	if !ok {
		off = pods
	}
	for i := range off {
		t.Return(&off[i])
	}
	k.preFilter(t.v, t.pod, t.terms)
}

// PrioritiesDiffer reports whether any pod of the trace could preempt another.
func PrioritiesDiffer(v sim.View) bool {
	for j := range int32(v.Jobs()) {
		if v.Template(j).PriorityOfPods() != v.Template(0).PriorityOfPods() {
			return true
		}
	}
	return false
}

// noteScheduled makes a pod a possible victim.
func (k *binder) noteScheduled(v sim.View, pod int32) {
	j := v.JobOf(pod)
	if !k.onNodes.Has(j) {
		k.scheduled.Insert(j, order.Key{Time: int64(v.Template(j).PriorityOfPods()), Seq: int64(j)})
	}
	*k.onNodes.Take(j)++
}

// noteGone counts a pod that has left its node, and forgets a job with its last pod.
func (k *binder) noteGone(j int32) {
	pods := k.onNodes.At(j)
	if *pods--; *pods > 0 {
		return
	}
	k.onNodes.Release(j)
	k.scheduled.Remove(j)
}

// markViolations marks the pods, sorted by descending priority, that would exceed a budget.
func (k *binder) markViolations(v sim.View, pods []plugins.Victim) {
	c := &k.victims
	if !c.hasBudgets() {
		return
	}
	c.remaining = append(c.remaining[:0], c.allowed...)
	for i := range pods {
		for _, b := range v.BudgetsOf(pods[i].Job) {
			c.remaining[b]--
			pods[i].Violates = pods[i].Violates || c.remaining[b] < 0
		}
	}
}
