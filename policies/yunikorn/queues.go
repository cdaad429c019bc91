package yunikorn

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

type queue struct {
	queueSpec
	parent   *queue
	children []*queue
	position int   // among its siblings
	scope    int32 // the position of the root's child that it is, or is below

	// ceiling is the max beyond which an application is rejected. A default quota only stands for the nodes
	// in service, and YuniKorn rejects nothing for a lack of nodes, so it counts at its largest.
	ceiling clauses.Limits

	usage   topology.Resources // pods, placeholders, and asks whose victims are terminating
	awaited topology.Resources // the last of these
	pending topology.Resources // asks

	// The order of the current cycle.
	sorted   []*queue // children with asks
	isSorted bool     // it is in that list of its parent
	priority int64
	share    float64

	// Leaves only.
	classes        [numLists][]*class // that have task groups in the list
	classOf        map[classKey]*class
	vacated        []int32 // reserved nodes that have the resources for their ask, and suit its own terms
	victimPriority int64   // the highest that the current preemptor may evict here
}

type tree struct {
	root   *queue
	byPath map[string]*queue // those of the parameter queues
	leaves []*queue          // by queue of the scenario
}

func (q *queue) addChild(spec queueSpec) *queue {
	child := &queue{queueSpec: spec, parent: q, position: len(q.children), classOf: map[classKey]*class{}}
	child.scope = q.scope
	if q.parent == nil {
		child.scope = int32(len(q.children))
	}
	q.children = append(q.children, child)
	return child
}

// buildTree places each queue of a scenario at the configured leaf of its name. The others, and
// their cohorts, are derived from their quota. growth may be nil.
func (c *config) buildTree(quotas *quota.Tree, growth *hardware.LimitGrowth) tree {
	root := &queue{}
	t := tree{root: root, byPath: map[string]*queue{"root": root}}
	for _, spec := range c.queueSpecs {
		spec.dropZeroLimits()
		t.at(spec.path).queueSpec = spec.scaled(growth)
	}
	derived := map[int32]*queue{-1: root}
	for n := range int32(quotas.Len()) {
		leaf := t.find(quotas.Name(n), c.queueSpecs)
		if leaf == nil {
			leaf = c.derive(quotas, n, derived)
		}
		for i := range c.adjustments {
			if c.adjustments[i].path == "root."+quotas.Name(n) {
				leaf.adjust(new(c.adjustments[i].scaled(growth)))
			}
		}
		t.leaves = append(t.leaves, leaf)
	}
	root.inherit(&queueSpec{preemptionDelay: c.preemptionDelay})
	return t
}

// syncQuota derives the limits of the queues again after the scenario's quota has changed.
func (b *binder) syncQuota() {
	for i, fresh := range b.buildTree(b.v.Quota().Unused(), hardware.SpecOf(b.v).LimitGrowth).leaves {
		for q := b.leaves[i]; q != nil; q, fresh = q.parent, fresh.parent {
			q.guaranteed, q.max = fresh.guaranteed, fresh.max
			if hardware.InService(b.v).QuotaEvents {
				q.ceiling = fresh.max
			}
		}
	}
	b.dropSuspendedLimits()
	b.changes.NoteAll()
	b.settled = false
}

// SuspendLimits lets a restored moment place the jobs that already run beyond the max of their queues.
func (b *binder) SuspendLimits(until int64) { b.limitsFrom = until }

func (b *binder) dropSuspendedLimits() {
	if b.v.Now() >= b.limitsFrom {
		return
	}
	for _, leaf := range b.leaves {
		for q := leaf; q != nil; q = q.parent {
			q.max, q.ceiling = clauses.Limits{}, clauses.Limits{}
		}
	}
}

// at returns the queue of a path, and creates it and its parents if necessary.
func (t *tree) at(path string) *queue {
	if t.byPath[path] == nil {
		t.byPath[path] = t.at(path[:strings.LastIndex(path, ".")]).addChild(queueSpec{path: path})
	}
	return t.byPath[path]
}

// find returns the configured leaf with the shortest path that ends in a name, or nil.
func (t *tree) find(name string, specs []queueSpec) (leaf *queue) {
	for i := range specs {
		q := t.byPath[specs[i].path]
		if q != t.root && q.children == nil && strings.HasSuffix("."+q.path, "."+name) &&
			(leaf == nil || len(q.path) < len(leaf.path)) {
			leaf = q
		}
	}
	return leaf
}

// derive maps a queue or cohort. Fences keep preemption within a cohort, and prevent it in queues
// that do not reclaim.
func (c *config) derive(quotas *quota.Tree, n int32, derived map[int32]*queue) *queue {
	if derived[n] == nil {
		q := batch.QuotaOf(quotas, n)
		spec := queueSpec{path: "root." + quotas.Name(n), guaranteed: q.Nominal}
		if c.quotaLimits {
			spec.max = q.Max
		}
		if quotas.Parent(n) < 0 || int(n) < quotas.Len() &&
			quotas.Queue(n).Preemption.Reclaim == quota.Never {
			spec.preemptionPolicy = "fence"
		}
		derived[n] = c.derive(quotas, quotas.Parent(n), derived).addChild(spec)
	}
	return derived[n]
}

func (q *queue) inherit(parent *queueSpec) {
	q.ceiling = q.max
	q.sort, q.preemptionDelay = cmp.Or(q.sort, parent.sort), cmp.Or(q.preemptionDelay,
		parent.preemptionDelay)
	if q.preemptionPolicy == "" && parent.preemptionPolicy == "disabled" {
		q.preemptionPolicy = "disabled"
	}
	for _, child := range q.children {
		child.inherit(&q.queueSpec)
	}
}

func (q *queue) add(usage, pending topology.Resources) {
	for ; q != nil; q = q.parent {
		q.usage, q.pending = q.usage.Plus(usage), q.pending.Plus(pending)
	}
}

// limiting returns the lowest queue from q upwards whose max a request would exceed, or nil.
func (q *queue) limiting(request *topology.Resources) *queue {
	for q != nil && !batch.Exceeds(&q.usage, request, &q.max) {
		q = q.parent
	}
	return q
}

// Headroom returns what a queue of the scenario can still get under every ceiling on its path.
// A rented pool launches no nodes beyond it.
func (b *binder) Headroom(queue int32) (left topology.Resources) {
	for r := range left {
		left[r] = math.MaxInt64
		for q := b.leaves[queue]; q != nil; q = q.parent {
			if limit := q.ceiling[r]; limit.Set {
				left[r] = min(left[r], limit.N-q.usage[r])
			}
		}
	}
	return left
}

// offset returns a priority within the queue as its parent sees it.
func (q *queue) offset(priority int64) int64 {
	if q.priorityFence {
		return q.priorityOffset
	}
	return q.priorityOffset + priority
}

// sortQueues orders the queues with asks below q. limit is the nearest max above q.
func sortQueues(q *queue, limit topology.Resources) {
	q.share = 0
	for r, used := range q.usage {
		if q.max[r].Set {
			limit[r] = q.max[r].N
		}
		whole := limit[r]
		if q.guaranteed[r].Set {
			whole = q.guaranteed[r].N
		}
		if used > 0 { // any use of a zero guarantee is a full share
			q.share = max(q.share, float64(used)/float64(cmp.Or(whole, used)))
		}
	}
	highest := int64(math.MinInt64 / 2)
	for list := range q.classes {
		for _, c := range q.classes[list] {
			highest = max(highest, c.groups[list].First().app.priority)
		}
	}

	// The order of the last cycle nearly holds, which spares the sort most comparisons.
	for _, child := range q.children {
		hasAsks := child.pending[topology.Pods] > 0
		if hasAsks {
			sortQueues(child, limit)
			highest = max(highest, child.priority)
		}
		if hasAsks && !child.isSorted {
			q.sorted = append(q.sorted, child)
		}
		child.isSorted = hasAsks
	}
	q.priority = q.offset(highest)
	q.sorted = slices.DeleteFunc(q.sorted, func(child *queue) bool { return !child.isSorted })
	slices.SortStableFunc(q.sorted, compareQueues)
}

func compareQueues(a, b *queue) int {
	if order := cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(a.share, b.share)); order != 0 {
		return order
	}
	return cmp.Or(slices.Compare(b.pending[:], a.pending[:]), a.position-b.position)
}

// anyLeaf calls try with the sorted leaves, depth first, until it succeeds.
func (q *queue) anyLeaf(try func(leaf *queue) bool) bool {
	for _, child := range q.sorted {
		if child.anyLeaf(try) {
			return true
		}
	}
	return q.children == nil && try(q)
}
