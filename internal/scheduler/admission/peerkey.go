package admission

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/scheduler/classkey"
	"github.com/gangplan/gangplan/sim/quota"
)

// AddPeerKey adds all that a nomination reads about a head and its queue, unless it asks the topology or makes a
// search that isOwnSearch reports. It returns false if the head can have no peers. The key holds until the quotas
// or the admitted workloads of the queue change.
func (k *Scheduler) AddPeerKey(key *classkey.Key, w int32) bool {
	if !k.mayHavePeers(w) {
		return false
	}
	wl := &k.Work[w]
	set, spec := &wl.Sets[0], k.Tree.Queue(wl.Queue)
	preemption, fungibility := &spec.Preemption, &spec.Fungibility
	key.Add(int64(k.Tree.Parent(wl.Queue)), int64(wl.Priority), int64(set.Count), int64(set.Tainted), int64(set.Mismatched))
	key.Add(set.Request[:]...)
	key.Add(int64(preemption.Within), int64(preemption.Reclaim), preemption.Threshold.N)
	key.AddFlags(preemption.WhileBorrow, preemption.Threshold.Set,
		fungibility.BorrowTriesNext, fungibility.PreemptStops, fungibility.LevelFirst)
	if k.Rules.FairSharing {
		addShare(key, k.Tree, wl.Queue)
	}
	groups := k.Tree.Groups(wl.Queue)
	key.Add(int64(len(groups)))
	for g := range groups {
		if !addGroup(key, k.Tree, wl.Queue, &groups[g], set) {
			return false
		}
	}
	return true
}

// addShare adds what decides a queue's share with any request.
func addShare(key *classkey.Key, t *quota.Tree, q int32) {
	key.Add(t.Weight(q))
	for fr := range quota.FR(t.FRs()) {
		key.Add(t.Usage(q, fr) - t.Subtree(q, fr))
	}
}

// addGroup adds how a resource group covers a PodSet. It returns false if a borrowing limit refuses
// the PodSet, which may then fit once its queue has lost victims.
func addGroup(key *classkey.Key, t *quota.Tree, q int32, g *quota.Group, set *PodSet) bool {
	key.AddFlags(g.Covers[:]...)
	key.Add(int64(len(g.Flavors)))
	for i := range g.Flavors {
		flavor := g.Flavors[i].Flavor
		key.Add(int64(flavor))
		for r, covered := range g.Covers {
			if !covered || set.Request[r] == 0 {
				continue
			}
			fr, amount := quota.Of(flavor, r), set.Request[r]*int64(set.Count)
			limit := t.BorrowingLimit(q, fr)
			if limit.Set && t.Usage(q, fr)+amount > t.Subtree(q, fr)+limit.N {
				return false
			}
			key.Add(t.LocalAvailable(q, fr))
			key.AddFlags(t.BorrowsWith(q, fr, amount), amount <= t.Nominal(q, fr), amount <= t.Potential(q, fr))
		}
	}
	return true
}

// mayHavePeers reports whether a key can describe a head. Under fair sharing, nested cohorts change
// the order of the entries during a cycle.
func (k *Scheduler) mayHavePeers(w int32) bool {
	wl := &k.Work[w]
	if k.Tree.Parent(wl.Queue) == quota.None || len(wl.Sets) != 1 || wl.Sets[0].Extended != nil {
		return false
	}
	if k.Rules.FairSharing && k.Tree.Height(k.Tree.Root(wl.Queue)) > 1 {
		return false
	}
	return k.reducible(w) == 0 && !k.mayHaveOwnVictims(w)
}

// mayHaveOwnVictims reports whether a workload's priority lets it preempt within its queue.
func (k *Scheduler) mayHaveOwnVictims(w int32) bool {
	q := k.Work[w].Queue
	policy := k.Tree.Queue(q).Preemption.Within
	if policy == quota.Never {
		return false
	}
	if !k.listed {
		k.listAll()
	}
	ceiling := k.ceilingOf(&preemptor{w: w}, policy)
	for _, lowest := range [...]int32{k.live[q].First(), k.evicted[q].First()} {
		if lowest != order.None && int64(k.Work[lowest].Priority) <= ceiling {
			return true
		}
	}
	return false
}

// isOwnSearch reports whether the search for a peer may end differently for the others, because it
// may take victims in their queues. A classical preemptor that must borrow takes none in its own cohort
// without borrowWithinCohort. Fair sharing takes none from peers that borrow nothing, or if the
// request raises the share that they all have.
func (s *search) isOwnSearch() bool {
	t := s.k.Tree
	policy := &t.Queue(s.queue).Preemption
	if policy.Reclaim == quota.LowerOrNewerEqual {
		return true
	}
	if !s.k.Rules.FairSharing {
		return policy.WhileBorrow || s.ownFits()
	}
	theirs, mine := t.Share(s.queue), t.ShareWith(s.queue, s.usage)
	return theirs.Borrowing && mine.Compare(&theirs) <= 0
}
