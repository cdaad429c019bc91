package podgroup

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// launchers are the pending pods of a group that need no GPU and find room without a preemption. They
// fit almost anywhere, so a search for their victims would visit the whole cluster. The search for the
// workers alone gives the same answer, unless a launcher can take a worker's place.
type launchers struct {
	pods    int
	request topology.Resources // of all together
}

// splitLaunchers divides the result of unconstrainedSets into the launchers and the other PodSets.
func (b *binder) splitLaunchers(v sim.View, sets []int32, pending int) (l launchers, workers []int32) {
	if len(sets) == 1 {
		return l, sets
	}
	for _, set := range sets {
		request := v.PodRequest(set)
		needsNoDevice := request[topology.GPU] == 0 && v.Extended(set) == nil
		if !needsNoDevice || !b.fitsOnNodes(v, set, pending) {
			workers = append(workers, set)
			continue
		}
		pods, _ := b.members(v, set)
		l.pods += int(pods)
		l.request = l.request.Plus(request.Times(int64(pods)))
	}
	return l, workers
}

// fitsOnNodes reports whether a pod of a PodSet fits on a number of nodes now. If that is the number
// of the group's pods, the others cannot fill them all.
func (b *binder) fitsOnNodes(v sim.View, set int32, nodes int) bool {
	for node := int32(0); nodes > 0 && int(node) < len(v.Cluster().Nodes); node++ {
		if b.placer.Fits(v, v.FirstPod(set), node) {
			nodes--
		}
	}
	return nodes == 0
}

// fitBeside reports whether the launchers cannot take the place of a worker on a node, whichever of
// its pods are evicted.
func (b *binder) fitBeside(v sim.View, l launchers, workers, node int32) bool {
	return l.pods == 0 || b.placer.AlwaysLeaves(v, v.FirstPod(workers), node, l.request)
}

// fitBesideOnFreeNodes is fitBeside for all nodes that have room for a worker now.
func (b *binder) fitBesideOnFreeNodes(v sim.View, l launchers, workers int32) bool {
	if l.pods == 0 {
		return true
	}
	first, end := v.Cluster().DomainsAt(v.Cluster().HostLevel())
	for node, room := range v.Counts(sim.Physical, v.Shape(workers))[first:end] {
		if room > 0 && !b.fitBeside(v, l, workers, int32(node)) {
			return false
		}
	}
	return true
}
