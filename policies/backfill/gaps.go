package backfill

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// gapIndex lists the gaps that the plan leaves for one shape of pod. A gap is a longest period in
// which a node has room for a k-th pod, so the gaps that contain a job's time add up to its room.
// A plan with many reservations has far fewer distinct gaps than parts. The index knows no extended
// resources and no pinned nodes; for pods with those its counts are upper bounds.
type gapIndex struct {
	shape   capacity.Shape
	anyNode bool // it has no shape, and so no node filters
	request topology.Resources
	edits   int64 // of the timelines, as far as the index follows them

	gaps   []gap       // distinct, by from and then by to
	byNode [][]nodeGap // by to, and then the shortest first

	empty    int // gaps without nodes; a reservation that is made again brings most of them back
	unused   []*gapNodes
	searches int64
	open     []layer // buffers
	found    []layer
	joined   []nodeGap
}

// period is the times [from, to). A gap that has begun may have any from in the past.
type period struct{ from, to int64 }

// layer is room for some pods during a period.
type layer struct {
	period
	pods int32
}

// gap is a period with the nodes that have it as a gap.
type gap struct {
	period
	*gapNodes
}

type gapNodes struct {
	nodes []int32
	pods  int64

	// The pods for which the gap would be longer without the reservation that a search tries to move.
	extended, extendedIn int64
}

// nodeGap is a gap as its node lists it.
type nodeGap struct {
	layer
	shared   *gapNodes
	position int32 // in shared.nodes
}

// holds reports whether a job fits into the period if it starts as early as it can, and not before
// a time.
func (p period) holds(notBefore, length int64) bool {
	return slurmcore.After(max(p.from, notBefore), length) <= p.to
}

// reaches reports whether the period begins before a time and lasts until then.
func (p period) reaches(t int64) bool { return p.from < t && t <= p.to }

// follow brings the index up to date.
func (x *gapIndex) follow(v sim.View, t *timelines) {
	for node := range t.editedAfter(x.edits) {
		x.replace(node, x.layersOf(v, node, t.steps[node]))
	}
	x.edits = t.edits
	if x.empty > 16+len(x.gaps)/8 {
		x.dropEmptyGaps()
	}
}

// layersOf returns the gaps of a node from now on. The next call overwrites the result.
func (x *gapIndex) layersOf(v sim.View, node int32, steps []step) []layer {
	if v.Unschedulable(node) {
		return nil
	}
	x.open, x.found = x.open[:0], x.found[:0]
	free := v.Free(sim.Empty)[node]
	var most int64 // on the empty node
	if x.anyNode {
		most = x.request.CountIn(&free)
	} else {
		most = int64(v.Index(sim.Empty).On(x.shape, node))
	}
	var from int64
	var room int32
	now := v.Now()
	for i := range steps {
		if steps[i].at > now {
			room = x.changeRoom(from, room, int32(min(most, x.request.CountIn(&free))))
			from = steps[i].at
		}
		for r := range free {
			free[r] -= steps[i].rise[r]
		}
	}
	room = x.changeRoom(from, room, int32(most))
	x.changeRoom(sim.Never, room, 0)
	return x.found
}

// changeRoom begins a gap if a node's room grows at a time, and ends the latest gaps if it shrinks.
// It returns the new room.
func (x *gapIndex) changeRoom(at int64, room, next int32) int32 {
	if next > room {
		x.open = append(x.open, layer{period{from: at}, next - room})
	}
	for room > next {
		last := &x.open[len(x.open)-1]
		pods := min(last.pods, room-next)
		x.found = append(x.found, layer{period{last.from, at}, pods})
		room -= pods
		last.pods -= pods
		if last.pods == 0 {
			x.open = x.open[:len(x.open)-1]
		}
	}
	return next
}

// replace gives a node other gaps. Those before and after the edited time stay as they are.
func (x *gapIndex) replace(node int32, layers []layer) {
	gaps := x.byNode[node]
	first, end := 0, len(gaps)
	for first < end && len(layers) > 0 && gaps[first].layer == layers[0] {
		first, layers = first+1, layers[1:]
	}
	for first < end && len(layers) > 0 && gaps[end-1].layer == layers[len(layers)-1] {
		end, layers = end-1, layers[:len(layers)-1]
	}
	for i := first; i < end; i++ {
		x.leave(&gaps[i])
	}
	x.joined = x.joined[:0]
	for _, l := range layers {
		shared, position := x.join(node, l)
		x.joined = append(x.joined, nodeGap{l, shared, position})
	}
	x.byNode[node] = slices.Replace(gaps, first, end, x.joined...)
}

// find returns the position that a period has, or would have, in the list of gaps.
func (x *gapIndex) find(p period) int {
	low, high := 0, len(x.gaps)
	for low < high {
		middle := (low + high) / 2
		if g := &x.gaps[middle]; g.from < p.from || g.from == p.from && g.to < p.to {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}

// join adds a node to a gap, and returns its position among the nodes of that gap.
func (x *gapIndex) join(node int32, l layer) (shared *gapNodes, position int32) {
	i := x.find(l.period)
	if i == len(x.gaps) || x.gaps[i].period != l.period {
		if len(x.unused) == 0 {
			x.unused = append(x.unused, &gapNodes{})
		}
		last := len(x.unused) - 1
		x.gaps, x.unused = slices.Insert(x.gaps, i, gap{l.period, x.unused[last]}), x.unused[:last]
		x.empty++
	}
	shared = x.gaps[i].gapNodes
	if len(shared.nodes) == 0 {
		x.empty--
	}
	shared.nodes = append(shared.nodes, node)
	shared.pods += int64(l.pods)
	return shared, int32(len(shared.nodes) - 1)
}

func (x *gapIndex) leave(g *nodeGap) {
	shared, last := g.shared, len(g.shared.nodes)-1
	moved := shared.nodes[last]
	for i := range x.byNode[moved] {
		if other := &x.byNode[moved][i]; other.shared == shared {
			other.position = g.position
		}
	}
	shared.nodes[g.position] = moved
	shared.nodes = shared.nodes[:last]
	shared.pods -= int64(g.pods)
	if last == 0 {
		x.empty++
	}
}

func (x *gapIndex) dropEmptyGaps() {
	x.gaps = slices.DeleteFunc(x.gaps, func(g gap) bool {
		if g.pods == 0 {
			x.unused = append(x.unused, g.gapNodes)
		}
		return g.pods == 0
	})
	x.empty = 0
}

// firstFit returns the first start within a period at which the gaps hold some pods for a time, or
// sim.Never. If own is not nil, the starts end where that reservation begins, and the result is a
// lower bound for the plan without it.
func (x *gapIndex) firstFit(pods int32, length int64, starts period, own *allocation) int64 {
	x.searches++
	extendedTo := int64(sim.Never)
	if own != nil {
		x.markExtended(own)
		extendedTo = own.from
	}
	// total counts the gaps that are endless or extended, and those in open, some of which may have
	// become too short.
	open, total := x.open[:0], int64(0)
	for i := 0; i < len(x.gaps) && x.gaps[i].from < starts.to; i++ {
		g := &x.gaps[i]
		start := max(g.from, starts.from)
		end := slurmcore.After(start, length)
		if g.to < min(end, extendedTo) {
			continue
		}
		var lasting int64
		if g.to == sim.Never {
			lasting = g.pods
		} else if g.extendedIn == x.searches {
			lasting = min(g.extended, g.pods)
		}
		total += lasting
		if g.to >= end && g.pods > lasting {
			counted := min(g.pods-lasting, int64(pods))
			open = append(open, layer{g.period, int32(counted)})
			total += counted
		}
		if total < int64(pods) {
			continue
		}
		kept := open[:0]
		for _, l := range open {
			if l.to >= end {
				kept = append(kept, l)
			} else {
				total -= int64(l.pods)
			}
		}
		open = kept
		if total >= int64(pods) {
			x.open = open
			return start
		}
	}
	x.open = open
	return sim.Never
}

// leadsInto reports whether a gap reaches a reservation on one of its own nodes.
func (x *gapIndex) leadsInto(own *allocation) bool {
	for _, pt := range own.parts {
		gaps := x.byNode[pt.node]
		for i := range gaps {
			if gaps[i].reaches(own.from) {
				return true
			}
		}
	}
	return false
}

// markExtended marks the gaps that reach a reservation on its own nodes.
func (x *gapIndex) markExtended(own *allocation) {
	for _, pt := range own.parts {
		gaps := x.byNode[pt.node]
		for i := range gaps {
			g := &gaps[i]
			if !g.reaches(own.from) {
				continue
			}
			if g.shared.extendedIn != x.searches {
				g.shared.extended, g.shared.extendedIn = 0, x.searches
			}
			g.shared.extended += int64(g.pods)
		}
	}
}

// roomOn returns a node's room for a time from a start on, and the first room that it has for as
// long between now and then.
func (x *gapIndex) roomOn(node int32, now, start, length int64) (room int32, first firstRoom) {
	first.at = sim.Never
	for i := range x.byNode[node] {
		g := &x.byNode[node][i]
		if g.from > start || !g.holds(now, length) {
			continue
		}
		if g.holds(start, length) {
			room += g.pods
		}
		at := max(g.from, now)
		if at < first.at {
			first = firstRoom{at: at}
		}
		if at == first.at {
			first.pods += g.pods
		}
	}
	return room, first
}
