package sim

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// This file keeps the pools from launching nodes that no quota lets a job use.

// queuePlan is what the earlier jobs of the plan leave of a queue.
type queuePlan struct {
	known    bool
	quota    int64              // milli-GPU, or Never if the quota grows with the nodes
	limited  bool               // by a limitingBinder
	headroom topology.Resources // under its limits
	blocked  bool               // an earlier job cannot start
}

func (q *queuePlan) charge(e *Engine, j int32) {
	q.quota = max(0, q.quota-e.jobs[j].quotaToReserve())
	if q.limited {
		_, all := e.unplaced(j)
		q.headroom = q.headroom.Minus(all)
	}
}

func (q *queuePlan) lacksHeadroom(e *Engine, j int32) bool {
	if !q.limited {
		return false
	}
	fewest, _ := e.unplaced(j)
	return !fewest.FitsIn(&q.headroom)
}

// allows returns how many further pods of a job fit the quota.
func (q *queuePlan) allows(jb *job, request *topology.Resources) int64 {
	pods := int64(Never)
	if milli := request[topology.GPU]; milli > 0 && jb.quotaToReserve() > 0 {
		pods = q.quota / milli
	}
	if q.limited {
		pods = min(pods, request.CountIn(&q.headroom))
	}
	return max(0, pods)
}

// limitingBinder is a Binder that enforces quotas itself, on jobs that were admitted without any.
type limitingBinder interface {
	// Headroom returns what a queue could still get if all rented nodes were there.
	Headroom(queue int32) topology.Resources
}

// partialAdmitter is an Admitter that does not need room for all pods of a job.
type partialAdmitter interface {
	FewestPods(v View, set int32) int32
}

// quotaToReserve returns the milli-GPU that the admission of a job will take from its queue.
func (jb *job) quotaToReserve() int64 {
	if jb.state == Admitted || jb.charged {
		return 0
	}
	return jb.request[topology.GPU]
}

// unplaced returns the requests of the pods of a job that have no node: of those that it needs, and of all.
func (e *Engine) unplaced(j int32) (fewest, all topology.Resources) {
	for set, end := e.tx.SetsOf(j); set < end; set++ {
		st := &e.sets[set]
		placed := st.bound + st.done + e.tx.Placeholders(set)
		fewest = fewest.Plus(st.request.Times(int64(max(0, e.fewestPods(set)-placed))))
		all = all.Plus(st.request.Times(int64(max(0, st.count-placed))))
	}
	return fewest, all
}

// fewestUnplacedGPUs returns the milli-GPU of the first result of unplaced. Each plan asks that of the whole backlog, so it leaves out
// the other resources.
func (e *Engine) fewestUnplacedGPUs(j int32) (milli int64) {
	for set, end := e.tx.SetsOf(j); set < end; set++ {
		st := &e.sets[set]
		placed := st.bound + st.done + e.tx.Placeholders(set)
		milli += st.request[topology.GPU] * int64(max(0, e.fewestPods(set)-placed))
	}
	return milli
}

// fewestPods returns how many pods of a PodSet must have room. Before the admission, that is up to the policy.
func (e *Engine) fewestPods(set int32) int32 {
	st := &e.sets[set]
	if e.jobs[st.job].state == Admitted {
		return st.min
	}
	if a, ok := e.policy.Admitter.(partialAdmitter); ok {
		return a.FewestPods(e.tx.View, set)
	}
	return st.count
}

func (p *rentalPlan) queueOf(e *Engine, q int32) *queuePlan {
	queue := &p.queues[q]
	if queue.known {
		return queue
	}
	queue.known, queue.quota = true, Never
	isStated := !e.hasDefaultQuota(q)
	if isStated {
		queue.quota = e.availableGPUs(q)
	}
	// With events, a Binder takes its limits from the quotas of the moment, and so from the present nodes.
	if b, ok := e.policy.Binder.(limitingBinder); ok && (isStated || !e.service.QuotaEvents) {
		queue.limited, queue.headroom = true, b.Headroom(q)
		p.outdated = true // the Binder updates its usage without a signal
	}
	return queue
}

// bookIdleReservations leaves no room on the nodes that a Binder has reserved for jobs that lack headroom. The pools
// launch nothing for these jobs, so the reservations can last for ever.
func (p *rentalPlan) bookIdleReservations(e *Engine) {
	p.reserved = false
	if _, limits := e.policy.Binder.(limitingBinder); !limits {
		return
	}
	for _, j := range slices.Sorted(maps.Keys(e.reservations.byJob)) {
		if !p.queueOf(e, e.jobs[j].queue).lacksHeadroom(e, j) {
			continue
		}
		p.reserved = true
		for _, r := range e.reservations.byJob[j] {
			p.claim(r.Node).booked = e.cfg.Cluster.Nodes[r.Node].Allocatable
		}
	}
}

// availableGPUs sums the unused quota of a queue over its flavors, in milli-GPU. A quota without GPUs limits none.
func (e *Engine) availableGPUs(q int32) (milli int64) {
	if !e.quota.Lists(q, int(topology.GPU)) {
		return Never
	}
	for flavor := range int32(e.quota.Flavors()) {
		milli += e.quota.Available(q, e.quota.Of(flavor, int(topology.GPU)))
	}
	return max(0, milli)
}

// quotaGrowsWithNodes reports whether a job that is refused for its quota would get more with more nodes.
func (e *Engine) quotaGrowsWithNodes(j int32) bool {
	if isVolcano := e.policy.PodsAtOnce != nil; isVolcano { // it gives a queue at most its share of the nodes that exist
		return true
	}
	q := e.jobs[j].queue
	_, limitsInBinder := e.policy.Binder.(limitingBinder)
	_, want := e.lacks(j)
	hitsSlurmLimit := e.cfg.Slurm != nil && !limitsInBinder && want <= e.availableGPUs(q)
	return e.hasDefaultQuota(q) && !hitsSlurmLimit
}
