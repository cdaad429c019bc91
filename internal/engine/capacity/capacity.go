package capacity

import (
	"math"

	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/topology"
)

// Shape is a dense index of a registered pod shape.
type Shape int32

// Index counts pods over one array of free resources, which its owner changes in place
// and reports with Touch.
type Index struct {
	cluster *topology.Cluster
	free    []topology.Resources
	parent  []int32 // by domain
	rank    []int32 // by domain: its place among its level's names
	byRank  []int32 // by start of the level + rank: the domain
	most    int64   // cap on a host's count, so that sums do not overflow
	shapes  []shape
	log     []int32       // nodes changed, oldest first
	gpus    []devices.Set // free of each GPU, per node, where pods share GPUs; else nil
	base    int           // position of log[0] in the history of all changes
	spare   []counts      // of shapes that were aged out
}

type shape struct {
	request topology.Resources
	ask     devices.Ask
	models  uint64                 // accepted GPU models as a bit set; 0 accepts all
	barred  []bool                 // nodes that pods of the shape may not go to; nil: none
	limit   func(node int32) int64 // nil: only request limits the count
	counts
	total int64
	seen  int // log position up to which counts are valid; -1: none
}

// counts is empty for a shape that was dropped.
type counts struct {
	of     []int32  // by domain
	levels []bucket // by level
}

// New makes an index over the free resources of the cluster's nodes. A node that takes
// no pods has nothing free.
func New(c *topology.Cluster, free []topology.Resources) *Index {
	n := len(c.Domains)
	x := &Index{cluster: c, free: free, log: make([]int32, 0, 2*len(free)+16), most: math.MaxInt32 / int64(len(free)),
		parent: make([]int32, n), rank: make([]int32, n), byRank: make([]int32, n)}
	for i := range c.Domains {
		d := &c.Domains[i]
		x.parent[i], x.rank[i] = d.Parent, d.NameRank
		x.byRank[c.LevelStart[d.Level]+d.NameRank] = int32(i)
	}
	return x
}

// Over returns an index of the same shapes over other free resources and GPUs, which may be nil.
func (x *Index) Over(free []topology.Resources, gpus []devices.Set) *Index {
	y := New(x.cluster, free)
	y.gpus = gpus
	for _, s := range x.shapes {
		s.counts, s.seen = counts{}, -1
		y.shapes = append(y.shapes, s)
	}
	return y
}

// Register adds a shape. models is a bit set of accepted GPU models, 0 for all.
func (x *Index) Register(request topology.Resources, models uint64) Shape {
	return x.RegisterBarred(request, models, nil)
}

// RegisterBarred adds a shape that does not fit on the nodes marked in barred.
func (x *Index) RegisterBarred(request topology.Resources, models uint64, barred []bool) Shape {
	ask, _ := devices.NewAsk(request[topology.GPU])
	x.shapes = append(x.shapes, shape{request: request, ask: ask, models: models, barred: barred, seen: -1})
	return Shape(len(x.shapes) - 1)
}

// Limit caps the pods of a new shape on each node. The owner reports changes with Touch. If sliced,
// the limit replaces the count by device of ShareGPUs.
func (x *Index) Limit(s Shape, sliced bool, limit func(node int32) int64) {
	x.shapes[s].limit = limit
	if sliced {
		x.shapes[s].ask = devices.Ask{}
	}
}

// ShareGPUs makes the index count pods by what is free of each GPU, not by the sum of a
// node. The owner changes the sets in place, with the resources that Touch reports.
func (x *Index) ShareGPUs(gpus []devices.Set) { x.gpus = gpus }

// Touch says that a node's free resources changed.
func (x *Index) Touch(node int32) {
	if len(x.log) == cap(x.log) {
		x.forget()
	}
	x.log = append(x.log, node)
}

// Since returns the nodes touched since a log position, with repeats, and the current position. ok
// is false if the log no longer reaches back.
func (x *Index) Since(moment int) (nodes []int32, now int, ok bool) {
	now = x.base + len(x.log)
	if moment < x.base {
		return nil, now, false
	}
	return x.log[moment-x.base:], now, true
}

// forget drops the older half of the log, and the counts of shapes that have not replayed it.
func (x *Index) forget() {
	half := len(x.log) / 2
	x.base += half
	x.log = append(x.log[:0], x.log[half:]...)
	for i := range x.shapes {
		if s := &x.shapes[i]; s.of != nil && s.seen < x.base {
			x.spare = append(x.spare, s.counts)
			s.counts, s.seen = counts{}, -1
		}
	}
}

// Total returns how many pods of the shape fit over all hosts.
func (x *Index) Total(s Shape) int64 {
	return x.sync(s).total
}

// Counts returns the pods that fit, by domain id. The slice is valid until the next change.
func (x *Index) Counts(s Shape) []int32 {
	return x.sync(s).of
}

// sync brings a shape up to date.
func (x *Index) sync(s Shape) *shape {
	sh := &x.shapes[s]
	end := x.base + len(x.log)
	switch {
	case sh.seen == end:
	case sh.seen < x.base || end-sh.seen > len(x.free):
		x.rebuild(sh)
	default:
		x.update(sh, x.log[sh.seen-x.base:])
	}
	sh.seen = end
	return sh
}

// ordered is sync for a search of one level.
func (x *Index) ordered(s Shape, level int32) *shape {
	sh := x.sync(s)
	if b := &sh.levels[level]; !b.asked {
		first, last := x.cluster.DomainsAt(level)
		b.init(last - first)
		for d := first; d < last; d++ {
			b.insert(x.rank[d], sh.of[d])
		}
	}
	return sh
}

// rebuild recounts a shape from the hosts up.
func (x *Index) rebuild(sh *shape) {
	x.provide(sh)
	clear(sh.of)
	sh.total = 0
	for node := range x.free {
		n := x.fit(sh, int32(node))
		sh.of[x.cluster.HostDomain(int32(node))] = n
		sh.total += int64(n)
	}
	for level := x.cluster.HostLevel(); level >= 0; level-- {
		sh.levels[level].reset()
		first, last := x.cluster.DomainsAt(level)
		for d := first; d < last && level > 0; d++ {
			sh.of[x.parent[d]] += sh.of[d]
		}
	}
}

// provide gives a shape its arrays, of an aged-out shape if there are any.
func (x *Index) provide(sh *shape) {
	switch n := len(x.spare); {
	case sh.of != nil:
	case n > 0:
		sh.counts = x.spare[n-1]
		x.spare = x.spare[:n-1]
	default:
		sh.of = make([]int32, len(x.parent))
		sh.levels = make([]bucket, len(x.cluster.Levels))
	}
}

// update recounts nodes. The nodes of a gang mostly share a parent, which then changes once.
func (x *Index) update(sh *shape, nodes []int32) {
	host, leaves := x.cluster.HostDomain(0), &sh.levels[len(sh.levels)-1]
	parent, sum := int32(-1), int32(0)
	for i, node := range nodes {
		if i > 0 && nodes[i-1] == node {
			continue
		}
		d := host + node
		delta := x.fit(sh, node) - sh.of[d]
		if delta == 0 {
			continue
		}
		if x.add(sh, leaves, d, delta); x.parent[d] != parent {
			x.propagate(sh, parent, sum)
			parent, sum = x.parent[d], 0
		}
		sum += delta
	}
	x.propagate(sh, parent, sum)
}

// propagate adds to the counts from the parent of some hosts upwards.
func (x *Index) propagate(sh *shape, d, delta int32) {
	sh.total += int64(delta)
	for level := len(sh.levels) - 2; d >= 0; level, d = level-1, x.parent[d] {
		x.add(sh, &sh.levels[level], d, delta)
	}
}

func (x *Index) add(sh *shape, b *bucket, d, delta int32) {
	if sh.of[d] += delta; b.words > 0 {
		b.remove(x.rank[d], sh.of[d]-delta)
		b.insert(x.rank[d], sh.of[d])
	}
}

// fit is the number of pods that fit on a node: at least one of the request's resources
// is always bounded, as every pod asks for one of the node's pod slots.
func (x *Index) fit(sh *shape, node int32) int32 {
	if sh.models != 0 {
		if m := x.cluster.Nodes[node].Model; m < 0 || sh.models>>m&1 == 0 {
			return 0
		}
	}
	if sh.barred != nil && sh.barred[node] {
		return 0
	}
	count := sh.request.CountIn(&x.free[node])
	if x.gpus != nil && count > 0 && sh.ask.Count > 0 {
		count = min(count, x.gpus[node].CountOf(sh.ask))
	}
	if sh.limit != nil {
		count = min(count, sh.limit(node))
	}
	return int32(min(count, x.most))
}
