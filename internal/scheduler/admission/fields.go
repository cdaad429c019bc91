package admission

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim/quota"
)

// This file finds the field of a ClusterQueue or Cohort behind an obstacle, and the change of it that is worth a trial.

const (
	withinField  = "withinClusterQueue"
	reclaimField = "reclaimWithinCohort"
	nominalField = "nominalQuota"
)

var policyNames = [...]string{quota.Never: "Never", quota.LowerPriority: "LowerPriority",
	quota.LowerOrNewerEqual: "LowerOrNewerEqualPriority", quota.Any: "Any"}

func (k *Scheduler) object(node int32) string {
	if int(node) < k.Tree.Len() {
		return "ClusterQueue " + k.Tree.Name(node)
	}
	return "Cohort " + k.Tree.Name(node)
}

func (k *Scheduler) limit(fr quota.FR, most, used, request int64) *obstacle.Limit {
	l := obstacle.NewLimit(k.Tree.Resource(fr), k.Tree.Extended(), most, used, request)
	l.FlavorIndex = k.Tree.Flavor(fr)
	return l
}

func (k *Scheduler) amount(fr quota.FR, n int64) string {
	l := obstacle.NewLimit(k.Tree.Resource(fr), k.Tree.Extended(), n, 0, 0)
	return l.Amount(l.Most)
}

// bindingLimit follows a request that a queue lacks up the tree, as Tree.Available does. It returns the limit that the
// request exceeds first, and the node that has it.
func (k *Scheduler) bindingLimit(q int32, it quota.Item) (obstacle.Obstacle, int32) {
	t, fr := k.Tree, it.FR
	lacks := it.Amount - t.Available(q, fr)
	node, rest := q, it.Amount
	for ; t.Parent(node) != quota.None; node = t.Parent(node) {
		borrowing := t.BorrowingLimit(node, fr)
		most, used := t.Subtree(node, fr)+borrowing.N, t.Usage(node, fr)
		if borrowing.Set && used+rest > most {
			raised := used + rest - t.Subtree(node, fr)
			change := k.setQuota(node, fr, "borrowingLimit", k.amount(fr, raised), func(own *quota.Quota) { own.Borrowing = quota.Max(raised) })
			limit := k.limit(fr, most+it.Amount-rest, used, it.Amount)
			limit.QuotaNode = node
			return obstacle.Obstacle{Rule: obstacle.AtLimit, Object: k.object(node), Field: "nominalQuota plus borrowingLimit",
				Limit: limit, Change: change}, node
		}
		rest -= t.LocalAvailable(node, fr)
	}

	used := t.Usage(q, fr)
	leftToQueue := k.limit(fr, used+t.Available(q, fr), used, it.Amount)
	leftToQueue.QuotaNode = q
	if lender, kept, withheld := k.largestWithholder(q, fr); withheld >= lacks {
		lends := t.Subtree(lender, fr) - t.Usage(lender, fr) - t.LocalAvailable(lender, fr)
		raised := lends + min(lacks, kept)
		leftToQueue.WithheldByOthers = k.limit(fr, withheld-kept, 0, 0).Most
		change := k.setQuota(lender, fr, "lendingLimit", k.amount(fr, raised), func(own *quota.Quota) { own.Lending = quota.Max(raised) })
		return obstacle.Obstacle{Rule: obstacle.Withheld, Object: k.object(lender), Field: "lendingLimit", Value: k.amount(fr, lends),
			Limit: leftToQueue, Change: change}, node
	}

	raised := t.Nominal(q, fr) + t.Usage(node, fr) + rest - t.Subtree(node, fr)
	o := obstacle.Obstacle{Rule: obstacle.AtLimit, Object: k.object(node), Field: nominalField,
		Limit:  k.limit(fr, t.Subtree(node, fr), t.Usage(node, fr), rest),
		Change: k.setQuota(q, fr, nominalField, k.amount(fr, raised), func(own *quota.Quota) { own.Nominal = raised })}
	o.Limit.QuotaNode = node
	switch {
	case node == q:
	case k.lendsAll(node, fr):
		o.Field = "its total nominalQuota"
	default: // the amounts of the cohort leave out what its members keep, and match nothing that a user sees
		o.Object, o.Field, o.Limit = k.object(q), "nominalQuota plus what is lent to it", leftToQueue
	}
	return o, node
}

// lendsAll reports whether no lendingLimit keeps quota from a root.
func (k *Scheduler) lendsAll(root int32, fr quota.FR) bool {
	var total int64
	for node := range int32(k.Tree.Nodes()) {
		if k.Tree.Root(node) == root {
			total += k.Tree.Nominal(node, fr)
		}
	}
	return total == k.Tree.Subtree(root, fr)
}

// largestWithholder returns the node of a queue's tree, off its own path, that keeps the most unused quota from it, with
// that amount and the sum over all such nodes. What is kept below a cohort that withholds quota itself counts as that
// cohort's, since no more would get past its lendingLimit.
func (k *Scheduler) largestWithholder(q int32, fr quota.FR) (largest int32, most, withheld int64) {
	t := k.Tree
	kept := make([]int64, t.Nodes())
	for node := range int32(t.Nodes()) {
		if t.Root(node) != t.Root(q) || k.isBelow(q, node) {
			continue
		}
		outermost := node
		for above := t.Parent(node); !k.isBelow(q, above); above = t.Parent(above) {
			if t.LocalAvailable(above, fr) > 0 {
				outermost = above
			}
		}

		unused := t.LocalAvailable(node, fr)
		withheld += unused
		kept[outermost] += unused
		if kept[outermost] > most {
			largest, most = outermost, kept[outermost]
		}
	}
	return largest, most, withheld
}

// holderWithin suggests to move the quota that the preemptor lacks from a node that does not borrow.
func (s *search) holderWithin(node int32) obstacle.Obstacle {
	k, t, it := s.k, s.k.Tree, s.usage[0]
	o := obstacle.Obstacle{Rule: obstacle.HolderWithin, Object: k.object(node), Field: nominalField,
		Limit: k.limit(it.FR, t.Subtree(node, it.FR), t.Usage(node, it.FR), 0)}

	moved := t.Usage(s.queue, it.FR) + it.Amount - t.Nominal(s.queue, it.FR)
	theirs, mine := t.Nominal(node, it.FR)-moved, t.Nominal(s.queue, it.FR)+moved
	if moved <= 0 || theirs < 0 || k.limitsLending(node) { // Kueue refuses a lendingLimit above the nominalQuota
		return o
	}
	take := k.setQuota(node, it.FR, nominalField, "", func(own *quota.Quota) { own.Nominal = theirs })
	give := k.setQuota(s.queue, it.FR, nominalField, "", func(own *quota.Quota) { own.Nominal = mine })
	o.Change = &obstacle.Change{Object: give.Object, Field: nominalField,
		Value: k.amount(it.FR, theirs) + " for " + take.Object + " and " + k.amount(it.FR, mine),
		Apply: func(setup *obstacle.Setup) {
			take.Apply(setup)
			give.Apply(setup)
		}}
	return o
}

// limitsLending is also true for a cohort, whose limits the tree does not show.
func (k *Scheduler) limitsLending(node int32) bool {
	hasLimit := func(f quota.FlavorQuota) bool {
		return slices.ContainsFunc(f.Quota[:], func(q quota.Quota) bool { return q.Lending.Set })
	}
	return int(node) >= k.Tree.Len() || slices.ContainsFunc(k.Tree.Groups(node), func(g quota.Group) bool { return slices.ContainsFunc(g.Flavors, hasLimit) })
}

func (s *search) wouldBorrow(holder int32) obstacle.Obstacle {
	const field = "borrowWithinCohort"
	k, q := s.k, s.queue
	o := obstacle.Obstacle{Rule: obstacle.WouldBorrow, Object: k.object(q), Field: field, Value: "Never"}
	switch p := &k.Tree.Queue(q).Preemption; {
	case p.WhileBorrow && p.Threshold.Set:
		o.Value = "LowerPriority, with maxPriorityThreshold: " + strconv.FormatInt(p.Threshold.N, 10)
	case p.WhileBorrow:
		o.Value = "LowerPriority"
	case p.Reclaim != quota.Never: // Kueue's webhook refuses borrowWithinCohort otherwise
		o.Change = &obstacle.Change{Object: o.Object, Field: field, Value: "LowerPriority",
			Apply: func(setup *obstacle.Setup) { setup.Queues[q].Preemption.WhileBorrow = true }}
	}

	// If it would borrow only another resource than the one that it lacks, the answer must name that one.
	borrows := func(it quota.Item) bool { return k.Tree.Usage(q, it.FR)+it.Amount > k.Tree.Nominal(q, it.FR) }
	i := slices.IndexFunc(s.usage, borrows)
	if i <= 0 {
		return o
	}
	fr, used := s.usage[i].FR, k.Tree.Usage(q, s.usage[i].FR)
	o.Limit = k.limit(fr, k.Tree.Nominal(q, fr), used, s.usage[i].Amount)
	if k.Work[holder].Priority >= k.Work[s.w].Priority { // no value of borrowWithinCohort reaches such a holder
		raised := used + s.usage[i].Amount
		o.Change = k.setQuota(q, fr, nominalField, k.amount(fr, raised), func(own *quota.Quota) { own.Nominal = raised })
	}
	return o
}

func (k *Scheduler) setPolicy(q int32, field string, to quota.Policy) *obstacle.Change {
	return &obstacle.Change{Object: k.object(q), Field: field, Value: policyNames[to], Apply: func(s *obstacle.Setup) {
		if p := &s.Queues[q].Preemption; field == withinField {
			p.Within = to
		} else {
			p.Reclaim = to
		}
	}}
}

// setQuota returns the change that edits a node's quota of a flavor-resource. It has no effect on a node without any.
func (k *Scheduler) setQuota(node int32, fr quota.FR, field, value string, edit func(*quota.Quota)) *obstacle.Change {
	t := k.Tree
	isQueue, name := int(node) < t.Len(), t.Name(node)
	flavor, resource, extended := t.Flavor(fr), t.Resource(fr), t.Extended()

	editGroup := func(g *quota.Group) {
		f := slices.IndexFunc(g.Flavors, func(fq quota.FlavorQuota) bool { return fq.Flavor == flavor })
		if f >= 0 && resource < quota.Resources && g.Covers[resource] {
			edit(&g.Flavors[f].Quota[resource])
		}
		for _, x := range g.Extended {
			if f >= 0 && resource >= quota.Resources && x.Name == extended[resource-quota.Resources] {
				edit(&x.Quota[f])
			}
		}
	}
	return &obstacle.Change{Object: k.object(node), Field: field, Value: value, Apply: func(s *obstacle.Setup) {
		var groups []quota.Group
		if isQueue {
			groups = s.Queues[node].Groups
		} else if c := slices.IndexFunc(s.Cohorts, func(c quota.Cohort) bool { return c.Name == name }); c >= 0 {
			groups = s.Cohorts[c].Groups
		}
		for i := range groups {
			editGroup(&groups[i])
		}
	}}
}
