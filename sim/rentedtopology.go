package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// placeByTopology serves a required level, and slices that each need a rack. Like the other methods, it returns the
// number of pods for which it finds no room.
func (s *roomSearch) placeByTopology(pods int64) (left int64) {
	c, request := s.e.cfg.Cluster, &s.e.spec(s.set).Topology
	if level := c.Level(request.Level); request.Mode == workloads.TopologyRequired && level >= 0 {
		return s.placeInOneDomain(level, pods)
	}
	if size := s.rackSlice(); size > 0 {
		return inSlices(pods, size, func(pods int64) int64 { return s.placeInOneDomain(c.HostLevel()-1, pods) })
	}
	return s.placeAnywhere(pods)
}

// rackSlice returns the size of the slices that must each lie in one rack, or 0.
func (s *roomSearch) rackSlice() int64 {
	c := s.e.cfg.Cluster
	for _, slice := range s.e.spec(s.set).Topology.Slices {
		if slice.Size > 0 && c.HostLevel() > 0 && c.Level(slice.Level) == c.HostLevel()-1 {
			return int64(slice.Size)
		}
	}
	return 0
}

func inSlices(pods, size int64, place func(pods int64) int64) (left int64) {
	for ; pods > 0; pods -= size {
		left += place(min(pods, size))
	}
	return left
}

// placeInOneDomain tries the owned domains of a level, and then the pools. Above its racks, a pool is one domain.
func (s *roomSearch) placeInOneDomain(level int32, all int64) int64 {
	e, p := s.e, &s.e.rented.plan
	first, last := e.cfg.Cluster.DomainsAt(level)
	var pods int64
	for shape := range e.shapesOf(s.set) {
		pods = min(all, max(pods, int64(slices.Max(e.tx.Counts(Empty, shape)[first:last]))))
	}
	switch {
	case pods == 0, pods < all-s.optional: // the job waits all the same, so its policy ignores the request
		return s.placeAnywhere(all)
	case level == e.cfg.Cluster.HostLevel():
		s.together = pods
		return all - pods + s.placeAnywhere(pods)
	}
	before := len(p.bookings)
	for shape := range e.shapesOf(s.set) {
		counts := e.tx.Counts(Physical, shape)
		for d := first; d < last; d++ {
			if int64(counts[d]) >= pods && s.onOwned(shape, d, d+1, pods) == 0 {
				return all - pods
			}
			p.unbook(before)
		}
	}
	for i := range e.rented.pools {
		if left := s.inPool(&e.rented.pools[i], level, pods); left == 0 || left < pods && !s.whole {
			return all - pods + left
		}
		p.unbook(before)
	}
	return all
}

func (s *roomSearch) inPool(pool *rentedPool, level int32, pods int64) int64 {
	switch {
	case pool.size() == 0 || pool.size()*s.podsPerNode(pool.first) < pods:
		return pods
	case level == s.e.cfg.Cluster.HostLevel()-1:
		return s.inOneRack(pool, pods)
	case s.rackSlice() > 0:
		return inSlices(pods, s.rackSlice(), func(pods int64) int64 { return s.inOneRack(pool, pods) })
	}
	return s.onRented(pool.nodeRange, pods)
}

// inOneRack books the rack of a pool that can take the most of the pods. Among those it prefers the fewest launches,
// then nodes that have booted, and then the best fit. So a job finds the same rack again in the next plan.
func (s *roomSearch) inOneRack(pool *rentedPool, pods int64) int64 {
	p, each := &s.e.rented.plan, s.podsPerNode(pool.first)
	if pool.racks[0].size()*each < pods {
		return pods
	}
	p.needsRack = true
	for i := range pool.racks {
		pool.racks[i].room, pool.racks[i].nodeAt = 0, 0
	}
	at := 0
	for _, nodes := range [...][]int32{p.openFrom(s.e, s.e.sets[s.set].request[topology.GPU]), pool.shared, pool.coming[pool.taken:]} {
		for _, node := range nodes {
			if at++; !pool.has(node) || pool.rackOf(node).room == pods {
				continue
			}
			if rack, room := pool.rackOf(node), s.unbooked(node, s.roomOnRented(node)); room > 0 {
				rack.room, rack.nodeAt = min(pods, rack.room+room), at
			}
		}
	}
	launchable := 0
	if s.mayLaunch(pool) {
		launchable = pool.launchable()
	}
	reach := func(r *rentedRack) int64 { return min(pods, r.room+each*int64(min(len(r.absent), launchable))) }
	best := &pool.racks[0]
	for i := range pool.racks {
		r := &pool.racks[i]
		order := cmp.Or(cmp.Compare(reach(best), reach(r)), cmp.Compare(best.room, r.room), r.nodeAt-best.nodeAt, len(r.absent)-len(best.absent))
		if order < 0 && r.size()*each >= pods {
			best = r
		}
	}
	return s.onRented(best.nodeRange, pods)
}
