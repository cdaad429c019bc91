package backfill

import (
	"encoding/binary"
	"slices"

	"github.com/gangplan/gangplan/internal/slots"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/capacity"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// class holds pending jobs that differ only in age: if one cannot start, none can.
type class struct {
	id         int32 // from 1; only while it has jobs
	key        string
	jobs       []int32 // ascending
	tenant     int32
	length     int64
	sets       []podSet // in the order of placement
	failedIn   int64    // the admitter's epoch at its last failed attempt
	ownCharges bool     // a job needed other quota than its requests
}

type podSet struct {
	index    int32 // within the job
	shape    capacity.Shape
	request  topology.Resources
	extended topology.Vector
	count    int32
	pinned   int32 // node, or -1
	required int32 // level, or -1
	compact  bool  // it seeks the smallest domain
}

// cursor is a job of a class with its rank.
type cursor struct {
	rank
	class *class
}

// pendingQueue holds the pending jobs by class.
type pendingQueue struct {
	priorities
	heads   []cursor            // the first job of each class, in order
	classOf slots.Table[*class] // by job; nil unless it is pending
	classes map[string]*class
	byID    []*class // at id-1
	freeIDs []int32
	key     []byte
}

// podSets appends a job's PodSets in the order of placement: pinned ones, then the largest pods.
func (o *options) podSets(v sim.View, j int32, sets []podSet) []podSet {
	first, end := v.SetsOf(j)
	for set := first; set < end; set++ {
		t := &v.Template(j).PodSets[set-first].Topology
		s := podSet{index: set - first, shape: v.Shape(set), request: *v.PodRequest(set), count: v.Count(set),
			extended: v.Extended(set), pinned: v.PinnedNode(set), required: -1, compact: o.topology || t.Mode == workloads.TopologyPreferred}
		if t.Mode == workloads.TopologyRequired {
			s.required, s.compact = v.Cluster().Level(t.Level), true
		}
		sets = append(sets, s)
	}
	slices.SortStableFunc(sets, func(a, b podSet) int {
		if a.pinned != b.pinned {
			return int(b.pinned - a.pinned)
		}
		return slices.Compare(b.request[:], a.request[:])
	})
	return sets
}

func (q *pendingQueue) push(v sim.View, j int32, length int64, sets []podSet) {
	tenant := q.tenant(v, j)
	q.key = binary.AppendVarint(q.key[:0], length)
	q.addKey(tenant, v.Queue(j), v.Template(j).Priority)
	for i := range sets {
		s := &sets[i]
		q.addKey(s.index, int32(s.shape), s.count, s.pinned, s.required, int32(v.Template(j).PodSets[s.index].Topology.Mode))
	}
	c := q.classes[string(q.key)]
	if c == nil {
		c = &class{key: string(q.key), tenant: tenant, length: length, sets: slices.Clone(sets)}
		q.classes[c.key] = c
	}
	if len(c.jobs) == 0 {
		q.giveID(c)
	}
	at, _ := slices.BinarySearch(c.jobs, j)
	c.jobs, *q.classOf.Take(j) = slices.Insert(c.jobs, at, j), c
	for i := range sets {
		c.ownCharges = c.ownCharges || v.Template(j).PodSets[i].Charge != nil
	}
	if at == 0 {
		q.headChanged(v, c)
	}
}

func (q *pendingQueue) giveID(c *class) {
	if last := len(q.freeIDs) - 1; last >= 0 {
		c.id, q.freeIDs = q.freeIDs[last], q.freeIDs[:last]
		q.byID[c.id-1] = c
	} else {
		q.byID = append(q.byID, c)
		c.id = int32(len(q.byID))
	}
}

func (q *pendingQueue) addKey(values ...int32) {
	for _, n := range values {
		q.key = binary.AppendVarint(q.key, int64(n))
	}
}

func (q *pendingQueue) remove(v sim.View, j int32) {
	c := *q.classOf.At(j)
	q.classOf.Release(j)
	if c.jobs = batch.Remove(c.jobs, j); len(c.jobs) == 0 {
		q.freeIDs = append(q.freeIDs, c.id)
	}
	q.headChanged(v, c)
}

// spareClasses is the number of classes without jobs that are kept for reuse.
const spareClasses = 4096

// dropEmptyClasses bounds the memory of a trace in which most jobs request a time of their own.
func (q *pendingQueue) dropEmptyClasses() {
	if len(q.classes) > 2*len(q.heads)+spareClasses {
		clear(q.classes)
		for _, h := range q.heads {
			q.classes[h.class.key] = h.class
		}
	}
}

func (q *pendingQueue) headChanged(v sim.View, c *class) {
	q.heads = slices.DeleteFunc(q.heads, func(h cursor) bool { return h.class == c })
	q.heads = q.insertNext(v, q.heads, c, -1)
}

// insertNext inserts the job that follows j in a class, if any, into a list in order of rank.
func (q *pendingQueue) insertNext(v sim.View, list []cursor, c *class, j int32) []cursor {
	i, _ := slices.BinarySearch(c.jobs, j+1)
	if i == len(c.jobs) {
		return list
	}
	next := cursor{q.rank(v, c.jobs[i], c.tenant), c}
	at, _ := slices.BinarySearchFunc(list, next, byRank)
	return slices.Insert(list, at, next)
}

func byRank(a, b cursor) int { return a.compare(b.rank) }

// reorder applies a new round of priorities if one is due.
func (q *pendingQueue) reorder(v sim.View) {
	if q.update(v.Now()) {
		for i, h := range q.heads {
			q.heads[i].rank = q.rank(v, h.job, h.class.tenant)
		}
		slices.SortStableFunc(q.heads, byRank)
	}
}
