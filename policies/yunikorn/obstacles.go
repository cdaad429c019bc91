package yunikorn

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

const policyField, guaranteeField = "preemption.policy", "resources.guaranteed"

// usualDelay is YuniKorn's default preemption.delay, which is too short to count as an obstacle.
const usualDelay = 30 * time.Second

// Obstacles names the setting for which an application is rejected.
func (a *admitter) Obstacles(v sim.View, job int32) []obstacle.Obstacle {
	leaf := a.binder.leaves[v.Queue(job)]
	switch a.binder.rejection(job) {
	case "sort":
		return []obstacle.Obstacle{{Rule: obstacle.Closed, Object: leaf.object(), Field: "application.sort.policy", Value: "fair, which rejects gangs"}}
	case "max":
		if request := v.Request(job); leaf.limiting(&request) != nil {
			return []obstacle.Obstacle{leaf.limiting(&request).atMax(request)}
		}
	}
	return nil
}

// Obstacles names the max that holds a job's first ask, and the first rule that spares a holder with a lower priority or
// beyond its guarantee.
func (b *binder) Obstacles(v sim.View, job int32) (found []obstacle.Obstacle) {
	groups := b.groupsOf(job)
	i := slices.IndexFunc(groups, func(g group) bool { return g.asks > 0 })
	if i < 0 || !b.settled || b.awaitsVictims(&groups[i]) {
		return nil
	}
	ask := &groups[i]

	scope, request := b.root, ask.request.Times(int64(ask.asks))
	if limiting := ask.app.queue.limiting(&request); limiting != nil {
		scope, found = limiting, append(found, limiting.atMax(request))
	} else if b.whyUnplaced(ask) == sim.ReasonOrder {
		return b.reservedNode(ask)
	}

	holder := b.holderFor(ask, scope)
	if holder == nil {
		return found
	}
	if rule, isSpared := b.spares(ask, holder); isSpared {
		found = append(found, holders.Spared(v, holder.job, job, rule))
	}
	return found
}

func (q *queue) object() string { return "Queue " + q.path }

func (q *queue) atMax(request topology.Resources) obstacle.Obstacle {
	r, _ := holders.Lacking(request, func(alone *topology.Resources) bool { return !batch.Exceeds(&q.usage, alone, &q.max) })
	o := obstacle.Obstacle{Rule: obstacle.AtLimit, Object: q.object(), Field: "resources.max",
		Limit: obstacle.NewLimit(int(r), nil, q.max[r].N, q.usage[r], request[r])}
	o.Change = holders.SetAmount(&o, q.path, "max", r, q.usage[r]+request[r])
	return o
}

func (b *binder) reservedNode(ask *group) []obstacle.Obstacle {
	for n := range int32(len(b.nodes)) {
		if by := b.nodes[n].reservedBy; by != nil && by.app != ask.app && b.v.Fitting(sim.Physical, ask.set, n) > 0 {
			return []obstacle.Obstacle{{Rule: obstacle.NodeReserved, Holder: b.v.Job(by.app.job).ID}}
		}
	}
	return nil
}

// holderFor returns an application below a queue that an ask might preempt, or nil. One in another queue comes first.
func (b *binder) holderFor(ask *group, scope *queue) *application {
	leaf := ask.app.queue
	apps := lists.Map(holders.Of(b.v, ask.set), func(job int32) *application { return *b.apps.At(job) })
	apps = lists.Filter(apps, func(a *application) bool { return a != nil && scope.contains(a.queue) })
	isLower := func(a *application) bool { return a.priority < ask.app.priority }
	anyGuarantee := func(q *queue) bool { return q.remaining(q).applies() }

	for _, qualifies := range []func(a *application) bool{
		func(a *application) bool {
			return a.queue != leaf && a.queue.canYield(ask) && (isLower(a) || anyGuarantee(leaf) || anyGuarantee(a.queue))
		},
		func(a *application) bool { return a.queue != leaf && isLower(a) },
		isLower,
	} {
		if i := slices.IndexFunc(apps, qualifies); i >= 0 {
			return apps[i]
		}
	}
	return nil
}

// spares applies the tests of preempt to one holder, in their order. It returns false while the ask has an attempt to come.
func (b *binder) spares(ask *group, holder *application) (rule obstacle.Obstacle, isSpared bool) {
	leaf := ask.app.queue
	fence := leaf
	for !fence.isFence() {
		fence = fence.parent
	}
	b.markVictimQueues(ask)

	switch {
	case b.v.Template(ask.app.job).NoPreempt:
		return holders.NeverPreempts(), true
	case holder.queue == leaf:
		return obstacle.Obstacle{Rule: obstacle.SameQueue}, true
	case !b.preemption:
		return obstacle.Obstacle{Rule: obstacle.Forbidden, Object: "the partition", Field: "preemption.enabled", Value: "false"}, true
	case !leaf.canPreempt() && leaf.preemptionPolicy != "fence":
		return leaf.lacksGuarantee(ask, obstacle.NoGuarantee), true
	case !b.withinGuarantee(ask):
		return leaf.lacksGuarantee(ask, obstacle.BeyondShare), true
	case !fence.contains(holder.queue) && fence.preemptionPolicy == "fence":
		return fence.withPolicy(obstacle.Fenced), true
	case !fence.contains(holder.queue):
		return obstacle.Obstacle{Rule: obstacle.Fenced, Object: fence.object(), Field: "resources.max", Value: "used up"}, true
	case holder.queue.preemptionPolicy == "disabled":
		return holder.queue.firstDisabled().withPolicy(obstacle.Forbidden), true
	case !holder.queue.canYield(ask):
		return holder.queue.withinOwnGuarantee(ask), true
	case holder.priority > holder.queue.victimPriority && holder.priority > ask.app.priority:
		return obstacle.Obstacle{Rule: obstacle.HigherPriority, Value: strconv.FormatInt(holder.priority, 10)}, true
	case holder.priority > holder.queue.victimPriority:
		return outranks(holder.queue, leaf), true
	case ask.firstAttempt > b.v.Now() && b.preemptionDelayOf(ask.app) > int64(usualDelay):
		return leaf.delayed(), true
	}
	hasTried := max(ask.firstAttempt, ask.nextAttempt) <= b.v.Now()
	return obstacle.Obstacle{Rule: b.sizeRule(ask, holder)}, hasTried
}

// sizeRule applies the tests of transfer and finalVictims to the pods of a holder. It returns Unexplained if they pass.
func (b *binder) sizeRule(ask *group, holder *application) obstacle.Rule {
	leaf := ask.app.queue
	for set, last := b.v.SetsOf(holder.job); set < last; set++ {
		pod := b.v.PodRequest(set)
		twoPods := pod.Times(2)
		isTooSmall := isBelow(pod, ask.request) && !ask.request.FitsIn(&twoPods)
		isTooLarge := !leaf.remaining(leaf).covers(pod)
		if !isTooSmall && !isTooLarge {
			return obstacle.Unexplained
		}
	}
	return obstacle.WrongSize
}

// outranks names the property that puts the priorities in a holder's queue above those in the queue of an ask. Only the
// queues below their common ancestor count.
func outranks(holder, asker *queue) obstacle.Obstacle {
	for _, side := range []struct {
		own, other *queue
		sign       int64
	}{{holder, asker, 1}, {asker, holder, -1}} {
		for q := side.own; !q.contains(side.other); q = q.parent {
			switch {
			case side.sign*q.priorityOffset > 0:
				return q.withOffset()
			case q.priorityFence:
				return obstacle.Obstacle{Rule: obstacle.HolderPriority, Object: q.object(), Field: "priority.policy", Value: "fence"}
			}
		}
	}
	return holder.withOffset()
}

func (q *queue) withOffset() obstacle.Obstacle {
	return obstacle.Obstacle{Rule: obstacle.HolderPriority, Object: q.object(), Field: "priority.offset", Value: strconv.FormatInt(q.priorityOffset, 10)}
}

func (q *queue) delayed() obstacle.Obstacle {
	const field = "preemption.delay"
	change := &obstacle.Change{Object: q.object(), Field: field, Value: usualDelay.String(),
		Apply: holders.EditQueue(q.path, func(entry *clauses.Clause) { entry.Set(field, usualDelay.String()) })}
	value := strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(time.Duration(q.preemptionDelay).String())
	return obstacle.Obstacle{Rule: obstacle.Delayed, Object: q.object(), Field: field, Value: value, Change: change}
}

// guaranteeing returns the lowest queue from q upwards that guarantees a resource of an ask, and that resource. Without
// one, it returns q and the ask's first resource.
func (q *queue) guaranteeing(ask *group) (*queue, topology.Resource) {
	for at := q; at != nil; at = at.parent {
		for r := range topology.NumResources {
			if ask.request[r] > 0 && at.guaranteed[r].Set {
				return at, r
			}
		}
	}
	return q, topology.Resource(slices.IndexFunc(ask.request[:], func(n int64) bool { return n > 0 }))
}

func (q *queue) lacksGuarantee(ask *group, rule obstacle.Rule) obstacle.Obstacle {
	at, r := q.guaranteeing(ask)
	if lacking, lacks := holders.Lacking(*ask.request, q.remaining(q).covers); lacks {
		r = lacking
	}
	need := ask.request[r] * int64(ask.asks)
	o := obstacle.Obstacle{Rule: rule, Object: at.object(), Field: guaranteeField}
	if rule == obstacle.BeyondShare {
		o.Limit = obstacle.NewLimit(int(r), nil, at.guaranteed[r].N, at.usage[r], need)
	}
	if enough := at.usage[r] + need; at.mayGuarantee(r, enough) {
		o.Change = holders.SetAmount(&o, at.path, "guaranteed", r, enough)
	}
	return o
}

// mayGuarantee reports whether YuniKorn would accept a larger guarantee: it must fit every max on the path, and together
// with those of the siblings the guarantee of an ancestor.
func (q *queue) mayGuarantee(r topology.Resource, amount int64) bool {
	more := amount - q.guaranteedInAll(r)
	for at := q; at != nil; at = at.parent {
		var promised int64
		for _, child := range at.children {
			promised += child.guaranteedInAll(r)
		}
		if at == q {
			promised = amount - more
		}
		exceedsGuarantee := at != q && at.guaranteed[r].Set && promised+more > at.guaranteed[r].N
		if exceedsGuarantee || at.max[r].Set && promised+more > at.max[r].N {
			return false
		}
	}
	return true
}

// guaranteedInAll returns a queue's own guarantee, or else the sum of those below it.
func (q *queue) guaranteedInAll(r topology.Resource) int64 {
	if q.guaranteed[r].Set {
		return q.guaranteed[r].N
	}
	return lists.Sum(lists.Map(q.children, func(child *queue) int64 { return child.guaranteedInAll(r) }))
}

func (q *queue) withinOwnGuarantee(ask *group) obstacle.Obstacle {
	at, r := q.guaranteeing(ask)
	return obstacle.Obstacle{Rule: obstacle.HolderWithin, Object: at.object(), Field: guaranteeField,
		Limit: obstacle.NewLimit(int(r), nil, at.guaranteed[r].N, at.usage[r], 0)}
}

// firstDisabled returns the queue from which q inherits that policy.
func (q *queue) firstDisabled() *queue {
	for q.parent != nil && q.parent.preemptionPolicy == "disabled" {
		q = q.parent
	}
	return q
}

func (q *queue) withPolicy(rule obstacle.Rule) obstacle.Obstacle {
	change := &obstacle.Change{Object: q.object(), Field: policyField, Value: "default",
		Apply: holders.EditQueue(q.path, func(entry *clauses.Clause) { entry.Set(policyField, "default") })}
	return obstacle.Obstacle{Rule: rule, Object: q.object(), Field: policyField, Value: q.preemptionPolicy, Change: change}
}
