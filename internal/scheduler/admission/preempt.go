package admission

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// Classical preemption removes candidates until the workload fits, then restores unneeded ones.

// relation is a candidate's position relative to the preemptor.
type relation uint8

const (
	unrelated    relation = iota // in another cohort tree, or not preemptible
	hierarchical                 // the preemptor has the hierarchical advantage over it
	sameCohort                   // elsewhere in the cohort
	own                          // in the preemptor's queue
	numRelations
)

// sequence is the order of the streams.
var sequence = [...]stream{
	{kind: evictedRank, class: hierarchical}, {kind: evictedRank, class: sameCohort}, {kind: evictedRank, class: own},
	{kind: liveRank, class: hierarchical}, {kind: liveRank, class: sameCohort}, {kind: liveRank, class: own},
}

// search is the state of one search for victims.
type search struct {
	k *Scheduler
	preemptor
	streams [len(sequence)]stream
	root    int32
	targets []Target
	rest    []quota.Item // of the request, on the way up

	class    []relation         // per ancestor: the relation of queues with that lowest common ancestor
	hasClass [numRelations]bool // of those nodes

	surplus      []surplus
	several      []quota.FR
	onlyOne      [1]quota.FR
	oneUsage     [1]quota.Item
	withTopology bool // the topology must fit too
	assignment   *Assignment
}

func (s *search) reset(k *Scheduler) {
	s.k, s.streams, s.class = k, sequence, make([]relation, k.Tree.Nodes())
	for i := range s.streams {
		s.streams[i].heap.before = s.streams[i].before
	}
}

// simulate mirrors the preemption oracle: the mode and borrowing level for one flavor-resource.
func (k *Scheduler) simulate(w int32, fr quota.FR, v int64) granularMode {
	s := &k.search
	q := k.Work[w].Queue
	s.onlyOne[0], s.oneUsage[0] = fr, quota.Item{FR: fr, Amount: v}
	s.begin(w, s.oneUsage[:], s.onlyOne[:], false)
	if !k.find() {
		level, _ := k.Tree.BorrowLevel(q, fr, v)
		return granularMode{modeNoCandidates, level}
	}
	mark := k.Tree.Mark()
	way := modeReclaim
	for _, t := range s.targets {
		k.Tree.FreeAll(k.Work[t.Workload].Queue, k.Work[t.Workload].holds)
		if k.Work[t.Workload].Queue == q {
			way = modePreempt
		}
	}
	level, _ := k.Tree.BorrowLevel(q, fr, v)
	k.Tree.Undo(mark)
	return granularMode{way, level}
}

// findTargets searches the victims of an assignment that needs some. They are in
// a.Targets.
func (k *Scheduler) findTargets(w int32, a *Assignment) bool {
	s := &k.search
	if k.Room == nil && s.answers(w, a) {
		a.Targets = append(a.Targets[:0], s.targets...)
		return len(a.Targets) > 0
	}
	s.begin(w, a.Usage, s.several[:0], k.Room != nil)
	s.assignment = a
	for i := range a.Sets {
		for r, f := range a.Sets[i].Flavor {
			if f >= 0 && a.Sets[i].Mode[r] == Preempt {
				s.contest(quota.Of(int32(f), r))
			}
		}
		x := &a.Sets[i].extended
		for r, mode := range x.mode[:x.n] {
			if mode == Preempt {
				s.contest(k.Tree.Of(int32(x.flavor[r]), k.Work[w].Sets[i].extended()[r].Resource))
			}
		}
	}
	if !k.find() {
		return false
	}
	a.Targets = append(a.Targets[:0], s.targets...)
	return true
}

// answers reports whether the last simulation covered the whole assignment and can be reused.
// It holds only without a Topology: a search that the topology alone asks for may contest nothing.
func (s *search) answers(w int32, a *Assignment) bool {
	return len(a.Usage) == 1 && len(s.usage) == 1 && s.w == w && s.usage[0] == a.Usage[0] && s.contested[0] == a.Usage[0].FR && len(a.Sets) == 1
}

func (s *search) begin(w int32, usage []quota.Item, contested []quota.FR, room bool) {
	s.w, s.queue, s.usage, s.contested, s.withTopology = w, s.k.Work[w].Queue, usage, contested, room
	s.targets, s.surplus = s.targets[:0], s.surplus[:0]
}

func (s *search) contest(fr quota.FR) {
	if !slices.Contains(s.contested, fr) {
		s.contested = append(s.contested, fr)
		s.several = s.contested
	}
}

func (k *Scheduler) find() bool {
	if !k.search.mayHaveVictims() {
		return false
	}
	k.depends.complete = false
	if k.costs.of != nil {
		k.sortVictims()
	}
	if k.peers.searching && k.search.isOwnSearch() {
		k.peers.ownSearch = true
	}
	if k.Rules.FairSharing {
		return k.fair.run()
	}
	return k.search.run()
}

// mayHaveVictims returns false if the search fails whatever runs in other queues. Saved nominations
// rely on it to read only the queue's own workloads and the borrowing levels of the request.
func (s *search) mayHaveVictims() bool {
	k, p := s.k, &s.k.Tree.Queue(s.queue).Preemption
	reclaims := p.Reclaim != quota.Never && k.Tree.Parent(s.queue) != quota.None
	if !reclaims && p.Within == quota.Never {
		return false
	}
	if !k.listed {
		k.listAll()
	}
	return reclaims && (k.mayPreemptWhileBorrowing(s.queue) || !s.borrowsFromRoot()) ||
		k.start(&s.preemptor, s.queue, &k.live[s.queue]).item != order.None ||
		k.start(&s.preemptor, s.queue, &k.evicted[s.queue]).item != order.None
}

// borrowsFromRoot reports whether no smaller subtree than the whole covers some of the request.
func (s *search) borrowsFromRoot() bool {
	for _, it := range s.usage {
		if _, below := s.k.Tree.BorrowLevel(s.queue, it.FR, it.Amount); !below {
			return true
		}
	}
	return false
}

// run tries with and without borrowing, in Kueue's order, until an attempt succeeds.
func (s *search) run() bool {
	s.classifyAncestors()
	defer s.clearAncestors()
	switch whileBorrow := s.k.Tree.Queue(s.queue).Preemption.WhileBorrow; {
	case whileBorrow, s.k.Rules.AtNominal && !s.underNominal():
		return s.attempt(true) || s.attempt(false)
	case !s.underNominal(), !s.has(hierarchical) && !s.has(sameCohort):
		return s.attempt(true)
	case !s.has(hierarchical):
		return s.attempt(false) || s.attempt(true)
	}
	return s.attempt(true) || s.attempt(false)
}

// underNominal reports whether the queue is below nominal quota on all contested resources.
func (s *search) underNominal() bool {
	for _, fr := range s.contested {
		if s.k.Tree.Usage(s.queue, fr) >= s.k.Tree.Nominal(s.queue, fr) {
			return false
		}
	}
	return true
}

// classifyAncestors sets the relation of each cohort above the preemptor. Once a subtree's quota
// covers the request, the preemptor has the hierarchical advantage over all queues outside it.
func (s *search) classifyAncestors() {
	t := s.k.Tree
	s.root = t.Root(s.queue)
	s.k.ranks.refresh(s.root)
	s.hasClass = [numRelations]bool{own: true}
	if t.Queue(s.queue).Preemption.Reclaim == quota.Never || t.Parent(s.queue) == quota.None {
		return
	}
	s.rest = append(s.rest[:0], s.usage...)
	class := sameCohort
	for node := s.queue; ; {
		if t.Covers(node, s.rest) {
			class = hierarchical
		}
		if node = t.Parent(node); node == quota.None {
			return
		}
		s.class[node] = class
		s.hasClass[class] = true
	}
}

func (s *search) clearAncestors() {
	for node := s.k.Tree.Parent(s.queue); node != quota.None; node = s.k.Tree.Parent(node) {
		s.class[node] = unrelated
	}
}

// ceiling returns the lowest common ancestor of the preemptor and another queue.
func (s *search) ceiling(q int32) int32 {
	node := s.k.Tree.Parent(q)
	for s.class[node] == unrelated {
		node = s.k.Tree.Parent(node)
	}
	return node
}

// has reports whether a relation has candidates in subtrees that borrow a contested resource.
func (s *search) has(class relation) bool {
	if !s.hasClass[class] {
		return false
	}
	for _, kind := range [...]rank{evictedRank, liveRank} {
		for _, q := range s.k.ranks.queues(kind, s.root) {
			if q == s.queue {
				continue
			}
			ceiling := s.ceiling(q)
			if s.class[ceiling] != class || !s.exceeds(q, ceiling) {
				continue
			}
			if c := s.k.start(&s.preemptor, q, s.k.listOf(kind, q)); c.item != order.None {
				return true
			}
		}
	}
	return false
}

// exceeds reports whether node is the preemptor's queue, or borrows at every level below ceiling.
func (s *search) exceeds(node, ceiling int32) bool {
	return node == s.queue || s.firstWithinQuota(node, ceiling) == ceiling
}

// firstWithinQuota returns the lowest node from a queue upwards that does not borrow, or else ceiling.
func (s *search) firstWithinQuota(node, ceiling int32) int32 {
	for node != ceiling && s.k.Tree.Exceeds(node, s.contested) {
		node = s.k.Tree.Parent(node)
	}
	return node
}

// attempt searches with or without borrowing.
func (s *search) attempt(borrow bool) bool {
	switch {
	case s.exceedsOwnLimit(borrow):
		return false
	case !borrow && s.mayHaveSurplus():
		return s.attemptWithSurplus()
	}
	return s.takeAndFillBack(borrow, nil)
}

// takeAndFillBack removes candidates until the request fits, then puts back those it can. If others
// counts the candidates of other queues, it leaves their surplus in place.
func (s *search) takeAndFillBack(borrow bool, others *byState) bool {
	s.targets, s.surplus = s.targets[:0], s.surplus[:0]
	mark := s.k.Tree.Mark()
	found := s.takeUntilFits(borrow, others)
	if found {
		s.fillBack(borrow)
	}
	s.k.Tree.Undo(mark)
	s.returnAll()
	if !found {
		s.targets = s.targets[:0]
	}
	return found
}

func (s *search) takeUntilFits(borrow bool, others *byState) bool {
	onlyWithout := borrow && !s.k.Tree.Queue(s.queue).Preemption.WhileBorrow
	for c := range s.streams {
		stream := &s.streams[c]
		if onlyWithout && stream.class == sameCohort {
			continue
		}
		s.rewind(stream)
		first := len(s.targets)
		for src := s.top(stream); src != nil; src = s.top(stream) {
			if others != nil && stream.class != own && s.cohortHasRoom() {
				taken := len(s.targets) - first
				s.surplus = append(s.surplus, surplus{at: len(s.targets), count: others[stream.kind] - taken})
				break
			}
			item := src.item
			cause := s.causeOf(item, src)
			without := borrow && stream.class == sameCohort && cause == InCohortReclamation
			if !s.exceeds(src.queue, src.ceiling) || without && !src.byUsage {
				stream.heap.drop() // no later candidate qualifies: usage only falls, priorities only rise
				continue
			}
			if s.k.advance(stream, &s.preemptor); without {
				continue
			}
			s.remove(item, cause)
			if s.fits(borrow) {
				return true
			}
		}
	}
	return false
}

// exceedsOwnLimit reports whether the request exceeds its queue's limit even without candidates.
func (s *search) exceedsOwnLimit(borrow bool) bool {
	for _, it := range s.usage {
		limit := quota.Max(0)
		if borrow && s.k.Tree.Parent(s.queue) != quota.None {
			limit = s.k.Tree.BorrowingLimit(s.queue, it.FR)
		}
		if !limit.Set || borrow && it.Amount == 0 {
			continue // a zero request fits even beyond the limit
		}
		most := s.k.Tree.Subtree(s.queue, it.FR) + limit.N
		if over := s.k.Tree.Usage(s.queue, it.FR) + it.Amount - most; it.Amount > most || over > 0 && !s.ownHold(it.FR, over) {
			return true
		}
	}
	return false
}

// ownHold reports whether the candidates in the preemptor's queue hold at least v.
func (s *search) ownHold(fr quota.FR, v int64) bool {
	for _, kind := range [...]rank{evictedRank, liveRank} {
		for c := s.k.start(&s.preemptor, s.queue, s.k.listOf(kind, s.queue)); c.item != order.None; s.k.step(&s.preemptor, &c) {
			for _, it := range s.k.Work[c.item].holds {
				if it.FR == fr {
					v -= it.Amount
				}
			}
			if v <= 0 {
				return true
			}
		}
	}
	return false
}

// causeOf classifies a candidate.
func (s *search) causeOf(item int32, src *source) Cause {
	switch {
	case src.queue == s.queue:
		return InClusterQueue
	case !src.hier && s.whileBorrowing(item):
		return InCohortReclaimWhileBorrowing
	}
	return InCohortReclamation
}

// whileBorrowing reports whether a candidate may be taken although the preemptor borrows.
func (s *search) whileBorrowing(item int32) bool {
	p := &s.k.Tree.Queue(s.queue).Preemption
	prio := s.k.Work[item].Priority
	return p.WhileBorrow && prio < s.k.Work[s.w].Priority && (!p.Threshold.Set || int64(prio) <= p.Threshold.N)
}

func (s *search) remove(item int32, cause Cause) {
	s.k.candidates++
	s.targets = append(s.targets, Target{item, cause})
	s.leave(item)
}

func (s *search) leave(item int32) {
	s.k.Tree.FreeAll(s.k.Work[item].Queue, s.k.Work[item].holds)
	if s.withTopology {
		s.k.Room.Leave(item)
	}
}

func (s *search) restore(item int32) {
	s.k.Tree.UseAll(s.k.Work[item].Queue, s.k.Work[item].holds)
	if s.withTopology {
		s.k.Room.Return(item)
	}
}

// returnAll restores the targets in the topology. The tree has its own undo log.
func (s *search) returnAll() {
	if !s.withTopology {
		return
	}
	for i := len(s.targets) - 1; i >= 0; i-- {
		s.k.Room.Return(s.targets[i].Workload)
	}
}

// fits reports whether the request fits now, without borrowing if it must.
func (s *search) fits(borrow bool) bool {
	for _, it := range s.usage {
		if !borrow && s.k.Tree.BorrowsWith(s.queue, it.FR, it.Amount) {
			return false
		}
		if it.Amount > s.k.Tree.Available(s.queue, it.FR) {
			return false
		}
	}
	return !s.withTopology || s.k.Room.Fits(s.w, s.assignment) < 0
}

// unlist drops a target. The last of the list takes its place.
func (s *search) unlist(i int) {
	last := len(s.targets) - 1
	s.targets[i] = s.targets[last]
	s.targets = s.targets[:last]
}

// fillBack restores unneeded targets in reverse. Its swap-removal determines the victim order.
func (s *search) fillBack(borrow bool) {
	for i := len(s.targets) - 2; i >= 0; i-- {
		s.restoreSurplus(i + 1)
		item := s.targets[i].Workload
		s.restore(item)
		if s.fits(borrow) {
			s.unlist(i)
		} else {
			s.leave(item)
		}
	}
	s.restoreSurplus(0)
}
