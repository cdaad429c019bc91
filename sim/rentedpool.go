package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/topology"
)

// rentedPool lists the nodes of a pool by their state, so that a review visits only those that may change.
type rentedPool struct {
	*rental.Pool
	nodeRange
	milli int64 // GPUs of one node

	racks    []rentedRack
	absent   int                     // in all racks
	withRoom [rental.NumUses][]int32 // launched nodes without a notice, but for those that are full of working pods
	removals []removal               // by time; those that a node no longer has are left in
	bootedAt int64                   // of the last node

	counted  int // launched nodes that have no notice
	stock    int
	nextStep int // in Stock
	time     rental.Time

	// The plan sets these.
	toLaunch   []int32
	coming     []int32 // the nodes that boot or are to launch
	taken      int     // how many of them, from the first, have bookings
	shared     []int32 // those among the taken that may have room left
	short      bool    // a job lacks more nodes than the pool has for it
	awaitsRack bool    // such a job needs them in one rack, so later jobs must not use up the stock
}

// nodeRange is the nodes [first, last) of the cluster.
type nodeRange struct{ first, last int32 }

func (r nodeRange) has(node int32) bool { return r.first <= node && node < r.last }
func (r nodeRange) size() int64         { return int64(max(0, r.last-r.first)) }

func (r nodeRange) within(other nodeRange) nodeRange {
	return nodeRange{max(r.first, other.first), min(r.last, other.last)}
}

type rentedRack struct {
	nodeRange
	absent []int32 // nodes that can be launched, the next one last

	// A search for one rack sets these.
	room   int64 // pods that fit without a further launch, up to those that are wanted
	nodeAt int   // how far down the order of preference that room reaches
}

type removal struct {
	node int32
	at   int64
}

// newRentedPool returns a pool whose nodes are all absent. They follow one another in the cluster.
func newRentedPool(given *rental.Pool, c *topology.Cluster) rentedPool {
	p := rentedPool{Pool: given, absent: len(given.Nodes), stock: len(given.Nodes)}
	for i, node := range given.Nodes {
		if i == 0 || !slices.Equal(c.Nodes[node].Path, c.Nodes[node-1].Path) {
			p.racks = append(p.racks, rentedRack{nodeRange: nodeRange{first: node}})
		}
		rack := &p.racks[len(p.racks)-1]
		rack.last, rack.absent = node+1, append(rack.absent, node)
		p.nodeRange, p.milli = nodeRange{given.Nodes[0], node + 1}, c.Nodes[node].Allocatable[topology.GPU]
	}
	for i := range p.racks {
		slices.Reverse(p.racks[i].absent)
	}
	return p
}

// rackOf relies on all racks but the last being equal.
func (p *rentedPool) rackOf(node int32) *rentedRack {
	return &p.racks[int64(node-p.first)/p.racks[0].size()]
}

func (p *rentedPool) launchable() int {
	return max(0, min(p.absent, p.stock-p.counted-len(p.toLaunch)))
}

func (p *rentedPool) giveBack(node int32) {
	rack := p.rackOf(node)
	rack.absent = append(rack.absent, node)
	p.absent++
}

// planLaunch makes up to n absent nodes of a range the next coming ones, and returns their number. They lie in few
// racks, as a scheduler would choose them among owned ones: beside the node near, or else in the best fit.
func (p *rentedPool) planLaunch(in nodeRange, near int32, n int) (planned int) {
	for n = min(n, p.launchable()); planned < n; {
		rack := p.bestRack(in, near, n-planned)
		before := planned
		for i := len(rack.absent) - 1; i >= 0 && planned < n; i-- {
			if node := rack.absent[i]; in.has(node) {
				rack.absent = slices.Delete(rack.absent, i, i+1)
				p.toLaunch, p.coming = append(p.toLaunch, node), slices.Insert(p.coming, p.taken+planned, node)
				planned++
			}
		}
		if planned == before {
			break
		}
	}
	p.absent -= planned
	return planned
}

func (p *rentedPool) bestRack(in nodeRange, near int32, n int) *rentedRack {
	if in.has(near) && len(p.rackOf(near).absent) >= n {
		return p.rackOf(near)
	}
	best := p.rackOf(in.first)
	for i := 0; in == p.nodeRange && i < len(p.racks); i++ {
		has, had := len(p.racks[i].absent), len(best.absent)
		if had < n && has > had || n <= has && has < had {
			best = &p.racks[i]
		}
	}
	return best
}

// gatherComing moves up to n coming nodes of a range that have no bookings before the others, and returns their number.
func (p *rentedPool) gatherComing(in nodeRange, n int) (found int) {
	free := p.coming[p.taken:]
	if in == p.nodeRange {
		return min(n, len(free))
	}
	for i := 0; i < len(free) && found < n; i++ {
		if in.has(free[i]) {
			free[found], free[i] = free[i], free[found]
			found++
		}
	}
	return found
}

// poolMark is the state of a pool's plan before a booking.
type poolMark struct{ toLaunch, taken, shared int32 }

func (p *rentedPool) mark() poolMark {
	return poolMark{int32(len(p.toLaunch)), int32(p.taken), int32(len(p.shared))}
}

// undo takes back the last booking of coming nodes.
func (p *rentedPool) undo(m poolMark) {
	launched := p.toLaunch[m.toLaunch:]
	for _, node := range slices.Backward(launched) {
		p.giveBack(node)
	}
	p.toLaunch, p.taken, p.shared = p.toLaunch[:m.toLaunch], int(m.taken), p.shared[:m.shared]
	p.coming = slices.Delete(p.coming, p.taken, p.taken+len(launched))
}

// resetPlan drops the bookings, and any launch that was not carried out.
func (p *rentedPool) resetPlan() {
	p.undo(poolMark{})
	p.coming = append(p.coming[:0], p.withRoom[rental.Booting]...)
	p.short, p.awaitsRack = false, false
}
