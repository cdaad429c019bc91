package kueue

import (
	"github.com/gangplan/gangplan/policies/admission"
	"github.com/gangplan/gangplan/sim"
)

// snapshot implements admission.Topology on the engine's state.
type snapshot struct {
	placer *placer
	tx     *sim.Tx
	found  [][]domainAssignment // per queue: the topology assignment of its head
	taken  []int32              // heads whose assignments are reserved for this cycle
}

func (r *snapshot) Fits(j int32, a *admission.Assignment) int32 { return r.find(sim.Assigned, j, a) }

// FitsEmpty searches the nodes that are up, ignoring their usage.
func (r *snapshot) FitsEmpty(j int32, a *admission.Assignment) int32 { return r.find(sim.Vacant, j, a) }

func (r *snapshot) find(plane sim.Plane, j int32, a *admission.Assignment) (failed int32) {
	q, mark := r.tx.Queue(j), r.tx.Savepoint()
	grant(r.tx, a, j)
	r.found[q], failed = r.placer.findAssignment(r.tx, plane, j, r.found[q])
	r.tx.Rollback(mark)
	return failed
}

func (r *snapshot) StillFits(j int32) bool {
	return r.placer.stillFits(r.tx.View, r.found[r.tx.Queue(j)])
}

func (r *snapshot) Leave(j int32)  { r.tx.SimulateRemoval(j, true) }
func (r *snapshot) Return(j int32) { r.tx.SimulateRemoval(j, false) }

func (r *snapshot) Take(j int32, a *admission.Assignment) {
	list := r.found[r.tx.Queue(j)]
	first, _ := r.tx.SetsOf(j)
	for i := range list {
		list[i].times = 1
		if r.placer.preset.TakesPerResource {
			list[i].times = resources(&a.Sets[list[i].set-first])
		}
	}
	simulateUsage(r.tx, sim.Assigned, list, 1)
	r.taken = append(r.taken, j)
}

// resources counts the resources for which a PodSet has a flavor.
func resources(s *admission.SetAssignment) (n int32) {
	for _, f := range s.Flavor {
		if f >= 0 {
			n++
		}
	}
	return n
}

func (r *snapshot) Clear() {
	for _, j := range r.taken {
		simulateUsage(r.tx, sim.Assigned, r.found[r.tx.Queue(j)], -1)
	}
	r.taken = r.taken[:0]
}

// assign commits a job's topology assignment.
func (r *snapshot) assign(j int32) { assign(r.tx, r.found[r.tx.Queue(j)]) }
