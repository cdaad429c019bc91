package admission

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/sim/order"
	"github.com/gangplan/gangplan/sim/quota"
)

// A request that cannot borrow and exceeds its queue's free quota needs victims in that queue.
// Kueue still removes all other candidates first and then restores them in reverse. With a thousand
// queues this dominates the cycle and is the same for every head. For flat cohorts the order is
// therefore computed once, and heads search its prefix sums.

// victimOrder lists the candidates of other queues, until each queue stops borrowing.
type victimOrder struct {
	contested []quota.FR
	asked     []quota.FR // the columns of sums
	policy    quota.Policy
	limit     int32         // of priorities, where the policy has one
	part      [2]victimList // the evicted, the live
}

// victimList holds workloads and the prefix sums of what their removal frees in the cohort.
type victimList struct {
	workloads []int32
	sums      []int64
	local     []bool // the workload frees quota that a lending limit keeps from the cohort
}

// orderCache is valid while its cohort is unchanged, and for one cycle, as LocalQueue usage decays.
type orderCache struct {
	root    int32
	version int64
	list    []victimOrder
	own     []Target // victims in the preemptor's queue
	// keptLocal says that a victim frees local quota. The sums of earlier ones then no longer hold.
	keptLocal bool
}

func (p *orderCache) forget() { p.list = p.list[:0] }

// canUseCache reports whether the attempt without borrowing can use a victimOrder.
func (s *search) canUseCache() bool {
	flat := s.k.Tree.Height(s.root) == 1 && s.class[s.root] != unrelated
	if !flat || s.ownFits() || s.k.Tree.Exceeds(s.queue, s.contested) {
		return false
	}
	return !s.withTopology || s.k.Monotone != nil && s.k.Monotone(s.w)
}

// attemptByQuota finds the victims that quota alone needs. A full search checks a monotone topology
// only with supersets of them removed, so it has the same result if they make room there too.
func (s *search) attemptByQuota() (found, sure bool) {
	withTopology := s.withTopology
	s.withTopology = false
	found, sure = s.attemptCached()
	s.withTopology = withTopology
	if found && sure && withTopology {
		s.k.leaveAll(s.targets, s.k.Room.Leave)
		sure = s.k.Room.Fits(s.w, s.assignment) < 0
		s.returnAll()
	}
	return found, sure
}

// ownFits reports whether the request fits the preemptor's queue without borrowing.
func (s *search) ownFits() bool {
	for _, it := range s.usage {
		if s.k.Tree.BorrowsWith(s.queue, it.FR, it.Amount) {
			return false
		}
	}
	return true
}

// attemptCached is not sure if the queue's evicted workloads suffice for it but not for the cohort.
func (s *search) attemptCached() (found, sure bool) {
	p := s.cachedOrder()
	mark := s.k.Tree.Mark()
	defer s.k.Tree.Undo(mark)
	s.orders.own, s.orders.keptLocal = s.orders.own[:0], false
	s.move(p, &p.part[0], 0, len(p.part[0].workloads), s.k.Tree.Free)
	if s.takeOwn(evictedRank) {
		s.giveBack(p, len(s.orders.own), false)
		return true, !s.orders.keptLocal
	}
	if s.ownFits() {
		return false, false
	}
	gone := len(s.orders.own)
	s.move(p, &p.part[1], 0, len(p.part[1].workloads), s.k.Tree.Free)
	if !s.takeOwn(liveRank) {
		return false, true
	}
	s.giveBack(p, gone, true)
	return true, !s.orders.keptLocal
}

// takeOwn removes candidates of the preemptor's queue until the request fits.
func (s *search) takeOwn(kind rank) bool {
	c := s.k.start(&s.preemptor, s.queue, s.k.listOf(kind, s.queue))
	for ; c.item != order.None; s.k.step(&s.preemptor, &c) {
		s.orders.own = append(s.orders.own, Target{c.item, InClusterQueue})
		if s.leave(c.item); s.fits(false) {
			return true
		}
	}
	return false
}

// giveBack restores unneeded targets in reverse order of removal, like fillBack.
func (s *search) giveBack(p *victimOrder, gone int, live bool) {
	last := len(s.orders.own) - 1
	s.targets = append(s.targets[:0], s.orders.own[last])
	if live {
		s.giveBackOwn(gone, last)
		s.giveBackOthers(p, &p.part[1])
	}
	s.giveBackOwn(0, min(gone, last))
	s.giveBackOthers(p, &p.part[0])
}

func (s *search) giveBackOwn(from, to int) {
	for i := to - 1; i >= from; i-- {
		t := s.orders.own[i]
		if s.restore(t.Workload); s.fits(false) {
			s.dropBefore(1)
		} else {
			s.leave(t.Workload)
			s.keepBefore(t)
		}
	}
}

// giveBackOthers bisects for each run of restorable workloads and keeps the one before it.
func (s *search) giveBackOthers(p *victimOrder, f *victimList) {
	hier := s.class[s.root] == hierarchical
	for to := len(f.workloads); to > 0; {
		from := sort.Search(to, func(from int) bool { return s.fitsBack(p, f, from, to) })
		s.move(p, f, from, to, s.k.Tree.Use)
		s.dropBefore(to - from)
		if to = from - 1; to >= 0 {
			victim := f.workloads[to]
			s.orders.keptLocal = s.orders.keptLocal || f.local[to]
			s.keepBefore(Target{victim, s.causeOf(victim, &source{queue: s.k.Work[victim].Queue, hier: hier})})
		}
	}
}

func (s *search) fitsBack(p *victimOrder, f *victimList, from, to int) bool {
	mark := s.k.Tree.Mark()
	s.move(p, f, from, to, s.k.Tree.Use)
	fits := s.fits(false)
	s.k.Tree.Undo(mark)
	return fits
}

// move applies the usage of a range of victims to the cohort.
func (s *search) move(p *victimOrder, f *victimList, from, to int, by func(int32, quota.FR, int64)) {
	n := len(p.asked)
	for i, fr := range p.asked {
		by(s.root, fr, f.sums[to*n+i]-f.sums[from*n+i])
	}
}

// dropBefore rotates the targets as n swap-removals in front of them would.
func (s *search) dropBefore(n int) {
	if n %= len(s.targets); n > 0 {
		slices.Reverse(s.targets)
		slices.Reverse(s.targets[:n])
		slices.Reverse(s.targets[n:])
	}
}

func (s *search) keepBefore(t Target) { s.targets = slices.Insert(s.targets, 0, t) }

// cachedOrder returns the victim order of this search, and computes it if needed.
func (s *search) cachedOrder() *victimOrder {
	all := &s.orders
	if now := s.k.ranks.version[s.root]; all.root != s.root || all.version != now {
		all.root, all.version, all.list = s.root, now, all.list[:0]
	}
	for i := range all.list {
		if p := &all.list[i]; s.matches(p) {
			return p
		}
	}
	n := len(all.list)
	all.list = slices.Grow(all.list, 1)[:n+1]
	p := &all.list[n]
	p.contested, p.asked = append(p.contested[:0], s.contested...), p.asked[:0]
	for _, it := range s.usage {
		p.asked = append(p.asked, it.FR)
	}
	p.policy, p.limit = s.k.Tree.Queue(s.queue).Preemption.Reclaim, s.k.Work[s.w].Priority
	s.gather(p)
	return p
}

func (s *search) matches(p *victimOrder) bool {
	policy := s.k.Tree.Queue(s.queue).Preemption.Reclaim
	if policy != p.policy || policy != quota.Any && s.k.Work[s.w].Priority != p.limit || !slices.Equal(s.contested, p.contested) || len(s.usage) != len(p.asked) {
		return false
	}
	for i := range s.usage {
		if s.usage[i].FR != p.asked[i] {
			return false
		}
	}
	return true
}

// gather computes a victim order.
func (s *search) gather(p *victimOrder) {
	mark := s.k.Tree.Mark()
	for i, kind := range [...]rank{evictedRank, liveRank} {
		f := &p.part[i]
		f.workloads, f.sums, f.local = f.workloads[:0], f.sums[:0], f.local[:0]
		for range p.asked {
			f.sums = append(f.sums, 0)
		}
		st := s.streamOf(kind, s.class[s.root])
		s.rewind(st)
		for src := s.top(st); src != nil; src = s.top(st) {
			item := src.item
			if !s.exceeds(src.queue, src.ceiling) {
				st.drop()
				continue
			}
			s.k.advance(st, &s.preemptor)
			s.addVictim(f, item, p.asked)
		}
	}
	s.k.Tree.Undo(mark)
}

// addVictim removes a workload from the tree and lists it.
func (s *search) addVictim(f *victimList, w int32, asked []quota.FR) {
	for _, fr := range asked {
		f.sums = append(f.sums, f.sums[len(f.sums)-len(asked)]+s.k.Tree.Usage(s.root, fr))
	}
	s.leave(w)
	local := false
	for i, fr := range asked {
		f.sums[len(f.sums)-len(asked)+i] -= s.k.Tree.Usage(s.root, fr)
		local = local || s.k.Tree.LocalAvailable(s.k.Work[w].Queue, fr) > 0
	}
	f.workloads, f.local = append(f.workloads, w), append(f.local, local)
}

func (s *search) streamOf(kind rank, class relation) *stream {
	for i := range s.streams {
		if st := &s.streams[i]; st.kind == kind && st.class == class {
			return st
		}
	}
	return nil
}
