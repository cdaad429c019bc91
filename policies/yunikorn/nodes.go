package yunikorn

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

type node struct {
	order        float64 // lower goes first
	rank         int32   // by name
	reservedBy   *group
	vacatedIn    *queue // the leaf that lists it as vacated, or nil
	triggered    bool   // the reserving ask has preempted, which it does only once
	preempting   bool   // its victims make enough room, so it already counts against every max
	pods         []int32
	placeholders []*group // one entry for each
}

// nodeCache follows the engine's nodes.
type nodeCache struct {
	nodes    []node
	searches int     // calls of candidateNodes, for tests of growth
	found    []int32 // of candidateNodes
	position int     // in the engine's log of changed nodes

	// The sums over the nodes that are up, and each node's part of them.
	capacity, free     topology.Resources
	capacityOf, freeOf []topology.Resources

	unreserved *plugins.Groups[nodeLoad] // of ranks, so that a search visits equal nodes once
	byName     []int32
	changedIn  []int64 // per block of nodes: the last cycle in which an unreserved one changed
}

type nodeLoad struct{ capacity, free topology.Resources }

func (b *binder) resetNodes() {
	nodes := b.v.Cluster().Nodes
	b.nodeCache = nodeCache{nodes: make([]node, len(nodes)), position: -1, changedIn: make([]int64, len(nodes)/blockSize+1),
		capacityOf: make([]topology.Resources, len(nodes)), freeOf: make([]topology.Resources, len(nodes))}
	byName := make([]int32, len(nodes))
	for n := range byName {
		byName[n] = int32(n)
	}
	slices.SortStableFunc(byName, func(x, y int32) int {
		return cmp.Compare(nodes[x].Name, nodes[y].Name)
	})
	b.byName, b.unreserved = byName, plugins.NewGroups[nodeLoad](len(nodes))
	for rank, n := range byName {
		b.nodes[n].rank = int32(rank)
	}
}

func (b *binder) syncNodes() {
	batch.EachChanged(b.v, sim.Physical, &b.position, func(n int32) {
		b.settled = false
		var capacity topology.Resources
		if !b.v.Down(n) && !hardware.InService(b.v).IsMissing(n) {
			capacity = b.v.Cluster().Nodes[n].Allocatable
		}
		free := capacity.Minus(b.v.Used(sim.Physical)[n])
		b.capacity, b.capacityOf[n] = b.capacity.Plus(capacity).Minus(b.capacityOf[n]), capacity
		b.free, b.freeOf[n] = b.free.Plus(free).Minus(b.freeOf[n]), free
		b.nodes[n].order = b.orderOf(&free, &capacity)
		b.classify(n)
		if g := b.nodes[n].reservedBy; g != nil && b.v.Unschedulable(n) {
			b.unreserve(n)
			b.update(g.app)
		}
	})
}

// orderOf returns a node's weighted usage, or under binpacking its complement.
func (c *config) orderOf(free, capacity *topology.Resources) float64 {
	var usage, weights float64
	for r, w := range c.weights {
		if w > 0 && capacity[r] > 0 {
			usage += float64(w * (1 - float64(free[r])/float64(capacity[r])))
			weights += w
		}
	}
	if usage /= cmp.Or(weights, 1); c.binpacking {
		return 1 - usage
	}
	return usage
}

func (n *node) before(o *node) bool {
	return n.order < o.order || n.order == o.order && n.rank < o.rank
}

func (b *binder) span(g *group) (first, last int32) {
	return batch.Span(b.v, g.set, 0, int32(len(b.nodes)))
}

// classify follows a change of a node's resources or reservation.
func (b *binder) classify(n int32) {
	nd := &b.nodes[n]
	if q := nd.vacatedIn; q != nil {
		q.vacated, nd.vacatedIn = batch.Remove(q.vacated, n), nil
	}
	if nd.reservedBy == nil {
		b.changedIn[n/blockSize] = b.cycle
		b.unreserved.File(nd.rank, nodeLoad{b.capacityOf[n], b.freeOf[n]})
		return
	}
	b.unreserved.Drop(nd.rank)
	g := nd.reservedBy
	if q := g.app.queue; g.request.FitsIn(&b.freeOf[n]) && (!g.ownTerms || b.terms.Filter(g.set).Allows(n)) {
		q.vacated, nd.vacatedIn = append(q.vacated, n), q
	}
}

// firstFit returns the first unreserved node on which an ask fits, or -1.
func (b *binder) firstFit(g *group) int32 {
	best := int32(-1)
	for _, n := range b.candidateNodes(g, sim.Physical) {
		if best < 0 || b.nodes[n].before(&b.nodes[best]) {
			best = n
		}
	}
	return best
}

// nodeToReserve returns the unreserved node with the least surplus over an ask, or -1. YuniKorn
// does not measure the shortfall, so it prefers full nodes.
func (b *binder) nodeToReserve(g *group) int32 {
	best, least := int32(-1), math.Inf(1)
	for _, n := range b.candidateNodes(g, sim.Empty) {
		var surplus float64
		for r, free := range b.freeOf[n] {
			if free > g.request[r] {
				surplus += float64(free-g.request[r]) / float64(free)
			}
		}
		if surplus < least || surplus == least && b.nodes[n].before(&b.nodes[best]) {
			best, least = n, surplus
		}
	}
	return best
}

func (b *binder) reserve(g *group, n int32) {
	b.nodes[n].reservedBy, g.reserved = g, append(g.reserved, n)
	b.classify(n)
	b.tx.Reserve(b.interval(g, n))
}

func (b *binder) interval(g *group, n int32) sim.Interval {
	return sim.Interval{Job: g.app.job, Set: g.set, Node: n, Pods: 1, From: b.v.Now(), To: sim.Never}
}

// unreserve ends one reservation. The engine can only drop all of a job, so the rest are renewed.
func (b *binder) unreserve(n int32) {
	g := b.nodes[n].reservedBy
	b.nodes[n].reservedBy, g.reserved = nil, batch.Remove(g.reserved, n)
	b.nodes[n].triggered, b.nodes[n].preempting = false, false
	b.classify(n)
	b.tx.Unreserve(g.app.job)
	for i := range g.app.groups {
		for _, kept := range g.app.groups[i].reserved {
			b.tx.Reserve(b.interval(&g.app.groups[i], kept))
		}
	}
}
