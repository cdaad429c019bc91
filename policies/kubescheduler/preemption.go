package kubescheduler

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/rng"
	"github.com/gangplan/gangplan/policies/plugins"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// tryPreempt mirrors DefaultPreemption. It reports whether it preempted and whether the pod awaits
// victims. It ignores gangs, so it may break one for a pod whose own gang can never start.
func (k *binder) tryPreempt(tx *sim.Tx, pod int32) (made, waits bool) {
	lowest, priority := k.scheduled.First(), k.classes[k.waiting.Class(pod)].priority
	if lowest == order.None || tx.Template(lowest).PriorityOfPods() >= priority || tx.Template(tx.JobOf(pod)).NoPreempt {
		return false, false
	}
	if k.awaitsVictims(tx.View, pod) {
		return false, true
	}
	best := k.bestVictims(tx.View, pod)
	if best == nil {
		return false, false
	}
	k.nominate(tx, pod, best.Node)
	for i := range best.Victims {
		if !best.Victims[i].Leaving {
			tx.Preempt(best.Victims[i].Pod)
		}
	}
	return true, true
}

// awaitsVictims reports whether preempted pods of lower priority remain on the nominated node.
func (k *binder) awaitsVictims(v sim.View, pod int32) (waits bool) {
	n := v.NominatedNode(pod)
	if n < 0 || !k.fleet.Resolvable(k.request(v, pod), n) {
		return false
	}
	v.EachTerminating(func(l *sim.TerminatingPod) {
		waits = waits || l.Node == n && l.Preempted && v.Template(l.Job).PriorityOfPods() < k.priorityOf(pod)
	})
	return waits
}

// nominate sets a pod's nominated node and clears lower-priority nominations of that node.
func (k *binder) nominate(tx *sim.Tx, pod, node int32) {
	if !slices.Contains(k.nominees, pod) {
		k.nominees = append(k.nominees, pod)
	}
	tx.Nominate(pod, node)
	for _, p := range k.nominees {
		if p != pod && tx.NominatedNode(p) == node && k.priorityOf(p) < k.priorityOf(pod) {
			tx.Nominate(p, -1)
			if k.waiting.Contains(p) {
				k.reclass(tx.View, p)
			}
		}
	}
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

// bestVictims returns the cheapest preemption, or nil. It stops at enough candidate nodes, provided
// that one of them violates no disruption budget.
func (k *binder) bestVictims(v sim.View, pod int32) (best *plugins.Victims) {
	lower := k.lowerPriorityPods(v, pod)
	if len(lower) == 0 {
		return nil
	}
	nodes := k.resolvable(v, pod)
	k.allowBudgets(v)
	found, clean := 0, 0
	for i, offset := 0, k.preemptionOffset(v, pod, len(nodes)); i < len(nodes); i++ {
		s, ok := k.selectVictimsOnNode(v, pod, nodes[(offset+i)%len(nodes)], lower)
		if !ok || len(s.Victims) == 0 {
			continue
		}
		if best == nil || s.Cheaper(best) {
			best = &s
		}
		if found++; s.Violations == 0 {
			clean++
		}
		if clean > 0 && found >= plugins.PreemptionCandidates(len(nodes)) {
			break
		}
	}
	return best
}

// resolvable lists the nodes where preemption might help. It cannot satisfy required affinity.
func (k *binder) resolvable(v sim.View, pod int32) (nodes []int32) {
	a, w := k.termsOf(v, pod), k.request(v, pod)
	first, last := span(v, pod)
	for n := first; n < last; n++ {
		if !v.Unschedulable(n) && k.fleet.Resolvable(w, n) && (a == nil || k.satisfiesAffinity(v.JobOf(pod), n, a)) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// preemptionOffset returns the first node to try: 0, or a random one with random ties.
func (k *binder) preemptionOffset(v sim.View, pod int32, nodes int) int {
	if !k.randomTies || nodes == 0 {
		return 0
	}
	first, _ := v.PodsOf(v.JobOf(pod))
	id := rng.ID2(rng.ID2(v.Stable(v.JobOf(pod)), uint64(pod-first)), 0)
	return int(rng.Below(rng.Hash(v.Seed(), rng.Tie, id, uint64(v.Attempt(pod))), uint64(nodes)))
}

// selectVictimsOnNode picks a node's victims from lower, which is sorted by node.
func (k *binder) selectVictimsOnNode(v sim.View, pod, node int32, lower []plugins.Victim) (s plugins.Victims, ok bool) {
	byNode := func(x plugins.Victim, n int32) int { return int(x.Node - n) }
	from, there := slices.BinarySearchFunc(lower, node, byNode)
	if !there {
		return s, false
	}
	to, _ := slices.BinarySearchFunc(lower, node+1, byNode)
	pods := lower[from:to]
	slices.SortStableFunc(pods, plugins.MoreImportant)
	k.markViolations(v, pods)
	space := k.space(v, pod, node)
	if a := k.termsOf(v, pod); a != nil {
		t := &trial{Space: space, k: k, v: v, pod: pod, node: node, terms: a}
		s, ok = plugins.Reprieve(k.withExtended(t, pod, node), pods)
		k.putBack(t, pods, &s, ok)
	} else {
		s, ok = plugins.Reprieve(k.withExtended(&space, pod, node), pods)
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

// prioritiesDiffer reports whether any pod of the trace could preempt another.
func prioritiesDiffer(v sim.View) bool {
	for j := range int32(v.Jobs()) {
		if v.Template(j).PriorityOfPods() != v.Template(0).PriorityOfPods() {
			return true
		}
	}
	return false
}

// noteScheduled makes a pod a possible victim.
func (k *binder) noteScheduled(v sim.View, pod int32) {
	*k.started.Take(pod) = v.Now()
	j := v.JobOf(pod)
	if !k.onNodes.Has(j) {
		k.scheduled.Insert(j, order.Key{Time: int64(v.Template(j).PriorityOfPods()), Seq: int64(j)})
	}
	*k.onNodes.Take(j)++
}

// noteGone counts a pod that has left its node, and forgets a job with its last pod.
func (k *binder) noteGone(v sim.View, j int32) {
	pods := k.onNodes.At(j)
	if *pods--; *pods > 0 {
		return
	}
	k.onNodes.Release(j)
	k.scheduled.Remove(j)
	for p, last := v.PodsOf(j); p < last; p++ {
		k.started.Release(p)
	}
}

// lowerPriorityPods lists the bound and terminating pods of lower priority, by node.
func (k *binder) lowerPriorityPods(v sim.View, pod int32) (lower []plugins.Victim) {
	priority := v.Template(v.JobOf(pod)).PriorityOfPods()
	for j := k.scheduled.First(); j != order.None && v.Template(j).PriorityOfPods() < priority; j = k.scheduled.Next(j) {
		first, last := v.PodsOf(j)
		for p := first; p < last; p++ {
			if s := v.PodState(p); s != sim.PodStarting && s != sim.PodReady {
				continue
			}
			lower = append(lower, plugins.Victim{Pod: p, Job: j, Node: v.NodeOf(p), Priority: v.Template(j).PriorityOfPods(), Started: *k.started.At(p),
				Request: *v.PodRequest(v.SetOf(p)), GPUs: v.GPUsOf(p), Milli: v.Ask(v.SetOf(p)).Milli})
		}
	}
	v.EachTerminating(func(l *sim.TerminatingPod) {
		if p := v.Template(l.Job).PriorityOfPods(); p < priority {
			lower = append(lower, plugins.Victim{Pod: l.Pod, Job: l.Job, Node: l.Node, Priority: p, Started: *k.started.At(l.Pod), Leaving: true,
				Request: l.Request, GPUs: l.GPUs, Milli: l.Milli})
		}
	})
	slices.SortStableFunc(lower, func(a, b plugins.Victim) int {
		return int(cmp.Or(a.Node-b.Node, a.Pod-b.Pod))
	})
	return lower
}

// allowBudgets computes the disruptions that each budget allows.
func (k *binder) allowBudgets(v sim.View) {
	budgets := v.Budgets()
	k.allowed = k.allowed[:0]
	for b := range budgets {
		var expected, ready int32
		for _, j := range v.Active() {
			if !covers(&budgets[b], v.Template(j)) {
				continue
			}
			first, last := v.PodsOf(j)
			expected += last - first
			for p := first; p < last; p++ {
				if v.PodState(p) == sim.PodReady {
					ready++
				}
			}
		}
		k.allowed = append(k.allowed, budgets[b].Allowed(expected, ready))
	}
}

// covers reports whether a budget selects a job's pods. In kube-scheduler an empty selector matches
// no pod, and a pod without labels matches no budget.
func covers(b *workloads.Budget, j *workloads.Job) bool {
	return len(b.Of.Match) > 0 && len(j.Labels) > 0 && b.Namespace == j.Namespace && topology.MatchAll(b.Of.Match, j.Labels)
}

// markViolations marks the pods, sorted by descending priority, that would exceed a budget.
func (k *binder) markViolations(v sim.View, pods []plugins.Victim) {
	budgets := v.Budgets()
	if len(budgets) == 0 {
		return
	}
	k.remaining = append(k.remaining[:0], k.allowed...)
	for i := range pods {
		pods[i].Violates = false
		for b := range budgets {
			if covers(&budgets[b], v.Template(pods[i].Job)) {
				k.remaining[b]--
				pods[i].Violates = pods[i].Violates || k.remaining[b] < 0
			}
		}
	}
}
