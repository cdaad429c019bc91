package volcano

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// scoreRows is the number of pod shapes whose node scores are cached at a time.
const scoreRows = 64

type node struct {
	pods       []int32 // bound before this session
	used       topology.Resources
	bounds     voteBounds
	up         bool
	adjustment plugins.Demand // pipelined minus unscored pods
}

// nodeCache follows the engine's nodes, and sums them by HyperNode.
type nodeCache struct {
	nodes       []node
	allBounds   voteBounds
	position    int     // in the engine's log of changed nodes
	unsettled   []int32 // nodes whose future idle resources may differ from their idle ones
	isUnsettled []bool
	unscored    []int32 // see task.unscored

	hyperNodes      []hyperNode // by domain id, then the root
	root, firstHost int32

	rows        [scoreRows]scoreRow
	scored      []uint64 // by node: the rows whose score is current
	cursor      int      // the nodes in service that the next sample skips
	idle, later []candidate
}

type scoreRow struct {
	request topology.Resources
	scores  []float64 // by node
}

type candidate struct {
	node  int32
	score float64
}

func (s *scheduler) resetNodes() {
	n := len(s.v.Cluster().Nodes)
	s.nodeCache = nodeCache{nodes: make([]node, n), isUnsettled: make([]bool, n),
		scored: make([]uint64, n), position: -1}
	s.buildHyperNodes()
}

// syncNodes runs before the decisions of a session, when only terminating pods unsettle a node.
func (s *scheduler) syncNodes() {
	s.unsettled = slices.DeleteFunc(s.unsettled, func(n int32) bool {
		s.isUnsettled[n] = s.v.Releasing(n) != topology.Resources{}
		return !s.isUnsettled[n]
	})
	s.readChanges()
}

func (s *scheduler) readChanges() {
	batch.EachChanged(s.v, sim.Physical, &s.position, func(id int32) {
		n := &s.nodes[id]
		s.scored[id] = 0
		if used := s.v.Used(sim.Physical)[id]; used != n.used {
			s.addUsed(id, used.Minus(n.used))
			n.used = used
		}
		up := !s.v.Down(id) && !hardware.InService(s.v).IsMissing(id)
		if n.up != up {
			s.totals++
			more := s.v.Cluster().Nodes[id].Allocatable
			if n.up = !n.up; !n.up {
				more = more.Times(-1)
			}
			for h := range s.ancestors(id) {
				h.allocatable = h.allocatable.Plus(more)
			}
		}
	})
}

func (s *scheduler) addUsed(node int32, r topology.Resources) {
	for h := range s.ancestors(node) {
		h.used = h.used.Plus(r)
	}
}

func (s *scheduler) markUnsettled(node int32) {
	if !s.isUnsettled[node] {
		s.isUnsettled[node], s.unsettled = true, append(s.unsettled, node)
	}
}

// adjustScored changes the load that nodeorder sees beside the engine's pods.
func (s *scheduler) adjustScored(node, pod int32, sign int64) {
	a, d := &s.nodes[node].adjustment, plugins.NewDemand(*s.request(pod))
	a.Real, a.NonZero = a.Real.Plus(d.Real.Times(sign)), a.NonZero.Plus(d.NonZero.Times(sign))
	s.scored[node] = 0
	s.markUnsettled(node)
}

// roomAtMost is an upper bound of the pods of a PodSet that a HyperNode's future idle can take.
func (s *scheduler) roomAtMost(set, h int32) (room int64) {
	if h == s.root {
		room = s.v.Total(sim.Physical, s.v.Shape(set))
	} else {
		room = int64(s.v.Counts(sim.Physical, s.v.Shape(set))[h])
	}
	for _, n := range s.unsettled {
		if s.hyperNodes[h].has(n) {
			idle := s.v.FutureIdle(n)
			room += s.v.PodRequest(set).CountIn(&idle)
		}
	}
	return room
}

// selectNode returns the best node in a HyperNode and the status that the pod gets there, or -1.
// The nominated node goes first, then nodes with idle resources, then those with releasing ones.
func (s *scheduler) selectNode(pod, h, domain int32) (int32, status) {
	set, within := s.v.SetOf(pod), &s.hyperNodes[h]
	if n := s.v.NominatedNode(pod); !within.has(n) || !s.findFeasible(set, n, n+1) {
		if !s.findFeasible(set, within.first, within.last) {
			return -1, pending
		}
	}
	list, as := s.idle, held
	if len(list) == 0 {
		list, as = s.later, pipelined
	}
	s.scoreNodes(pod, domain, list)
	return s.bestNode(pod, list), as
}

// bestNode returns a node with the highest score. Volcano draws one. Unless ties are random, the first
// stands for all that have the same load. The default scores also tie between fuller and emptier
// nodes, and there the first would pack better than Volcano does, so the load is still drawn.
func (s *scheduler) bestNode(pod int32, list []candidate) int32 {
	best, loadsDiffer := list[0], false
	for _, c := range list {
		switch {
		case c.score > best.score:
			best, loadsDiffer = c, false
		case c.score == best.score:
			loadsDiffer = loadsDiffer || s.nodes[c.node].used != s.nodes[best.node].used
			best.node = min(best.node, c.node)
		}
	}
	if !loadsDiffer && !s.randomTies {
		return best.node
	}
	tied := slices.DeleteFunc(list, func(c candidate) bool { return c.score < best.score })
	chosen := s.drawNode(pod, tied)
	for _, c := range tied {
		if !s.randomTies && c.node < chosen && s.nodes[c.node].used == s.nodes[chosen].used {
			chosen = c.node
		}
	}
	return chosen
}

// drawNode picks a node regardless of the list's order. It uses indexes, so that names never matter.
func (s *scheduler) drawNode(pod int32, list []candidate) (node int32) {
	job := s.jobOf(pod).id
	first, _ := s.v.PodsOf(job)
	seed := rng.Hash(s.v.Seed(), rng.Tie, rng.ID2(uint64(job), uint64(pod-first)), uint64(s.v.Attempt(pod)))
	var highest uint64
	for _, c := range list {
		if draw := rng.ID2(seed, s.numberOf(c.node)); draw >= highest {
			node, highest = c.node, draw
		}
	}
	return node
}

// numberOf counts only the nodes in service, so that others change no draw. A spare gets a number after all.
func (s *scheduler) numberOf(node int32) uint64 {
	service := hardware.InService(s.v)
	if !service.Has(node) {
		return uint64(len(s.nodes)) + uint64(node)
	}
	return uint64(service.CountIn(0, node))
}

// findFeasible fills idle and later from a rotating sample of the nodes [first, last).
func (s *scheduler) findFeasible(set, first, last int32) bool {
	if first, last = batch.Span(s.v, set, first, last); first >= last {
		return false
	}
	from, to := s.terms.Span(set, first, last)
	idle, later, terms := s.idle[:0], s.later[:0], s.terms.CurrentFilter(set)
	room, enough := batch.Room(s.v, sim.Physical, set), sampleSize(s.v, first, last)
	n, left := s.sampleStart(first, last), last-first
	visit := func(n int32) {
		switch {
		case s.isUnsettled[n] && !s.v.FitsFutureIdle(set, n), !terms.Allows(n):
		case room[n] > 0:
			idle = append(idle, candidate{node: n})
		case s.isUnsettled[n]:
			later = append(later, candidate{node: n})
		}
	}
	if int(to-from) < enough { // the sample finds nothing elsewhere, and leaves the cursor
		n, left = from, to-from
	} else if int(left) == len(room) && s.v.Total(sim.Physical, s.v.Shape(set))+int64(len(s.unsettled)) < int64(enough) {
		s.eachWithRoom(set, visit) // the sample would go around the whole cluster
		left = 0
	}
	if left > 0 && terms == nil && len(s.unsettled) == 0 {
		s.idle, s.later = s.sampleIdle(room, first, last, enough), later
		return len(s.idle) > 0
	}
	for ; left > 0 && len(idle)+len(later) < enough; left-- {
		if room[n] > 0 || s.isUnsettled[n] {
			visit(n)
		}
		if n++; n == last {
			n = first
		}
	}
	if s.idle, s.later = idle, later; left > 0 {
		s.endSample(first, last, n)
	}
	return len(idle)+len(later) > 0
}

// sampleStart returns the node at which a sample of [first, last) begins.
func (s *scheduler) sampleStart(first, last int32) int32 {
	service := hardware.InService(s.v)
	if s.cursor == 0 || service.CountIn(first, last) == 0 {
		return first
	}
	return service.NthIn(first, last, s.cursor%service.CountIn(first, last))
}

// endSample moves the cursor to the first node that a sample did not need, unless it saw all nodes in service.
func (s *scheduler) endSample(first, last, next int32) {
	service := hardware.InService(s.v)
	nodes := max(1, service.CountIn(first, last))
	if at := service.CountIn(first, next) % nodes; at != s.cursor%nodes {
		s.cursor = at
	}
}

// sampleIdle is the sample where only room decides. It has no branch on the room of a node, which a
// processor cannot predict.
func (s *scheduler) sampleIdle(room []int32, first, last int32, enough int) []candidate {
	list, found := slices.Grow(s.idle[:0], enough)[:enough], 0
	start := s.sampleStart(first, last)
	for _, span := range [...][2]int32{{start, last}, {first, start}} {
		for i, pods := range room[span[0]:span[1]] {
			n := span[0] + int32(i)
			if found == len(list) {
				s.endSample(first, last, n)
				return list
			}
			list[found].node = n
			found += int(uint32(-pods) >> 31) // 1 if pods > 0
		}
	}
	return list[:found]
}

// eachWithRoom visits the nodes on which a pod fits now, and those on which it may fit later.
func (s *scheduler) eachWithRoom(set int32, visit func(node int32)) {
	c := s.v.Cluster()
	hosts := s.v.Index(sim.Physical).Ascend(s.v.Shape(set), c.HostLevel())
	for d, _ := hosts.Next(); d >= 0; d, _ = hosts.Next() {
		if n := d - c.HostDomain(0); !s.isUnsettled[n] {
			visit(n)
		}
	}
	for _, n := range s.unsettled {
		visit(n)
	}
}

// sampleSize returns how many suitable nodes among [first, last) end a search. It follows from those in service.
func sampleSize(v sim.View, first, last int32) int {
	inService := hardware.InService(v).CountIn(first, last)
	if size := plugins.SampleSize(inService); size < inService {
		return size
	}
	return int(last - first)
}
