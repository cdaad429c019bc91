package admission

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim/quota"
)

// Obstacles nominates a pending workload in all flavors, without effect. If it cannot be admitted, the result has the
// quota that it lacks, and the rule that spares a workload with a lower priority or with borrowed quota. Otherwise it has
// the first of some heads that reserves what the workload needs. name returns that of a workload,
// and hasRoom says whether the nodes of a flavor have room for this one. The method is for gangplan's own commands.
func (k *Scheduler) Obstacles(w int32, heads []int32, name func(int32) string, hasRoom func(flavor int32) bool) (found []obstacle.Obstacle) {
	e := k.nominateAnew(w)
	if e.Mode != NoFit && !e.Blocked() {
		return k.reservingHead(e, heads, name)
	}

	short := k.shortages(e, hasRoom)
	if len(short) == 0 && !e.LacksPlace() {
		return []obstacle.Obstacle{k.noFlavor(e)}
	}
	binds := k.Tree.Root(k.Work[w].Queue)
	if len(short) > 0 {
		var limit obstacle.Obstacle
		limit, binds = k.bindingLimit(k.Work[w].Queue, short[0])
		limit.Limit.FlavorIsFull = !hasRoom(k.Tree.Flavor(short[0].FR))
		found = append(found, limit)
	}

	lacking := lists.Filter(short, func(it quota.Item) bool { return it.Amount <= k.Tree.Potential(k.Work[w].Queue, it.FR) })
	if len(short) == 0 && e.Mode != NoFit { // it lacks only a topology assignment
		lacking = e.Usage
	}
	for _, it := range lacking {
		if holder, rule := k.sparedHolder(e, it, binds); holder != order.None {
			rule.Holder, rule.LowerPriority = name(holder), k.Work[holder].Priority < k.Work[w].Priority
			return append(found, rule)
		}
	}
	return found
}

// nominateAnew ignores the flavors that a workload has tried, and keeps them for its next cycle.
func (k *Scheduler) nominateAnew(w int32) *Entry {
	last := &k.Work[w].last
	defer func(valid bool) { last.valid = valid }(last.valid)
	last.valid = false
	e := &Entry{Workload: w}
	k.Nominate(w, &e.Assignment)
	return e
}

func (k *Scheduler) reservingHead(e *Entry, heads []int32, name func(int32) string) []obstacle.Obstacle {
	root := k.Tree.Root(k.Work[e.Workload].Queue)
	for _, head := range heads {
		q := k.Work[head].Queue
		sharesQuotaOrNodes := k.Tree.Root(q) == root || k.Room != nil
		if !sharesQuotaOrNodes || !k.reservesIfBlocked(q) {
			continue
		}
		other := k.nominateAnew(head)
		competes := slices.ContainsFunc(other.Usage, func(it quota.Item) bool { return e.used(it.FR) > 0 })
		if other.Blocked() && competes {
			return []obstacle.Obstacle{{Rule: obstacle.HeadReserves, Object: k.object(q), Field: reclaimField, Holder: name(head),
				Value: policyNames[k.Tree.Queue(q).Preemption.Reclaim], Change: k.setPolicy(q, reclaimField, quota.Any)}}
		}
	}
	return nil
}

// shortages returns the amounts for which a nomination has found too little quota: GPUs first, and then a flavor
// whose nodes have room, or else the one that lacks least.
func (k *Scheduler) shortages(e *Entry, hasRoom func(flavor int32) bool) (short []quota.Item) {
	q := k.Work[e.Workload].Queue
	for _, r := range e.Reasons {
		switch r.Kind {
		case OverCapacity:
			short = append(short, quota.Item{FR: r.FR, Amount: r.Prior + r.Amount})
		case Lacking:
			short = append(short, quota.Item{FR: r.FR, Amount: r.Amount + k.Tree.Available(q, r.FR)})
		}
	}
	lacks := func(it quota.Item) int64 {
		if !hasRoom(k.Tree.Flavor(it.FR)) {
			return math.MaxInt64
		}
		return it.Amount - k.Tree.Available(q, it.FR)
	}
	slices.SortStableFunc(short, func(a, b quota.Item) int {
		return cmp.Or(cmp.Compare(k.Tree.Resource(a.FR), k.Tree.Resource(b.FR)), cmp.Compare(lacks(a), lacks(b)))
	})
	return short
}

func (k *Scheduler) noFlavor(e *Entry) obstacle.Obstacle {
	refusals := map[Refusal]string{Untolerated: "it does not tolerate a taint", NoAffinity: "its node selector does not match",
		Undeclared: "it requests a resource that they do not cover"}
	why := "they have no flavor"
	if len(e.Reasons) > 0 {
		why = refusals[e.Reasons[0].Kind]
	}
	return obstacle.Obstacle{Rule: obstacle.NoFlavor, Object: k.object(k.Work[e.Workload].Queue), Field: "resourceGroups", Value: why}
}

// sparedHolder returns a workload below a node of the tree that holds what an entry lacks, and has a lower priority or
// borrows, with the first rule that spares it. It prefers one that borrows or is in the entry's queue.
func (k *Scheduler) sparedHolder(e *Entry, lacking quota.Item, below int32) (int32, obstacle.Obstacle) {
	s, me := &k.search, &k.Work[e.Workload]
	if !k.listed { // classifyAncestors ranks the queues by these lists
		k.listAll()
	}
	// Whether the workload would borrow depends on all that it requests, and not only on what it lacks.
	others := lists.Filter(e.Usage, func(it quota.Item) bool { return it.FR != lacking.FR })
	s.begin(e.Workload, append([]quota.Item{lacking}, others...), []quota.FR{lacking.FR}, false)
	s.classifyAncestors()
	defer s.clearAncestors()

	isExposed := func(w int32) bool { return k.Work[w].Queue == me.Queue || k.Tree.Exceeds(k.Work[w].Queue, s.contested) }
	var holders []int32
	for w := range int32(len(k.Work)) {
		other := &k.Work[w]
		borrows := other.Queue != me.Queue && isExposed(w)
		if other.reserved && k.uses(w, s.contested) && k.isBelow(other.Queue, below) && (borrows || other.Priority < me.Priority) {
			holders = append(holders, w)
		}
	}
	slices.SortStableFunc(holders, func(a, b int32) int { return cmp.Compare(k.Work[a].Priority, k.Work[b].Priority) })
	holders = append(lists.Filter(holders, isExposed), lists.Filter(holders, func(w int32) bool { return !isExposed(w) })...)

	for _, holder := range holders {
		if rule, isSpared := s.spares(e, holder); isSpared {
			return holder, rule
		}
	}
	if len(holders) == 0 {
		return order.None, obstacle.Obstacle{}
	}
	return holders[0], obstacle.Obstacle{Rule: s.shortfall(e, lacking)}
}

// shortfall tests whether an entry lacks quota even without all workloads that no rule spares.
func (s *search) shortfall(e *Entry, lacking quota.Item) obstacle.Rule {
	k := s.k
	var victims []*Workload
	for w := range int32(len(k.Work)) {
		other := &k.Work[w]
		if !other.reserved || !k.uses(w, s.contested) || k.Tree.Root(other.Queue) != k.Tree.Root(s.queue) {
			continue
		}
		if _, isSpared := s.spares(e, w); !isSpared {
			victims = append(victims, other)
		}
	}

	mark := k.Tree.Mark()
	defer k.Tree.Undo(mark)
	for _, victim := range victims {
		k.Tree.FreeAll(victim.Queue, victim.holds)
	}
	if k.Tree.Available(s.queue, lacking.FR) < lacking.Amount {
		return obstacle.TooFewVictims
	}
	return obstacle.Unexplained
}

func (k *Scheduler) isBelow(node, ancestor int32) bool {
	for node != quota.None && node != ancestor {
		node = k.Tree.Parent(node)
	}
	return node == ancestor
}

// spares applies the tests of a search to one workload, in their order.
func (s *search) spares(e *Entry, holder int32) (rule obstacle.Obstacle, isSpared bool) {
	k, queue := s.k, s.k.Work[holder].Queue
	if policy := k.policyFor(&s.preemptor, queue); !k.allowed(&s.preemptor, policy, holder) {
		field, needed := reclaimField, quota.LowerPriority
		if queue == s.queue {
			field = withinField
		}
		if !k.allowed(&s.preemptor, needed, holder) {
			needed = quota.Any
		}
		rule = obstacle.Obstacle{Rule: obstacle.Forbidden, Object: k.object(s.queue), Field: field, Value: policyNames[policy],
			Change: k.setPolicy(s.queue, field, needed)}
		if policy != quota.Never {
			rule.Rule = obstacle.HolderPriority
		}
		return rule, true
	}

	searchesNowhere := e.Mode == NoFit && !k.mayPreemptWhileBorrowing(s.queue) && !(k.Rules.BorrowerPreemptsOwn && queue == s.queue)
	reclaimsWhileBorrowing := queue != s.queue && !k.Rules.FairSharing && s.class[s.ceiling(queue)] == sameCohort && !s.whileBorrowing(holder)
	if searchesNowhere || reclaimsWhileBorrowing {
		return s.wouldBorrow(holder), true
	}
	if queue == s.queue {
		return rule, false
	}

	ceiling := s.ceiling(queue)
	if node := s.firstWithinQuota(queue, ceiling); node != ceiling {
		return s.holderWithin(node), true
	}
	if k.Rules.FairSharing && !k.fair.allows(holder) {
		weight := strconv.FormatFloat(float64(k.Tree.Weight(s.queue))/1000, 'f', -1, 64)
		return obstacle.Obstacle{Rule: obstacle.FairShare, Object: k.object(s.queue), Field: "preemptionStrategies", Value: weight}, true
	}
	return rule, false
}

// allows reports whether a strategy lets the preemptor take a workload of another queue as its first victim.
func (f *fairSearch) allows(victim int32) bool {
	f.begin()
	defer f.forget()
	mark := f.tree.Mark()
	defer f.tree.Undo(mark)
	f.tree.UseAll(f.queue, f.usage)

	mine, other := f.almostLCAs(f.k.Work[victim].Queue)
	share, old := f.tree.Share(mine), f.tree.Share(other)
	isFair := func(strategy Strategy) bool { return f.fair(strategy, &share, &old, victim, other) }
	return f.staysWithin(mine) || slices.ContainsFunc(f.k.Rules.strategies(), isFair)
}
