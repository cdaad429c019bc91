package kueue

import (
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
)

// snapshot implements admission.Topology on the engine's state.
type snapshot struct {
	*liveJobs
	placer *placer
	tx     *sim.Tx
	found  [][]domainAssignment // per queue: the topology assignment of its head
	shared []*sharedFit         // per queue: if not nil, it stands for found
	taken  []takenHead          // heads whose assignments are reserved for this cycle
	gone   int                  // workloads whose removal is simulated

	// While pods exit, a cycle can defer dozens of heads without any search. So the plane gets the reservations, and loses the
	// exiting pods, only when something reads it. See settle.
	reserved       int // of taken, those that the plane has
	hidesExits     bool
	exitsAreHidden bool // in the plane

	several bool     // the cycle has more than one head
	free    fitCache // valid for one cycle
	exited  fitCache // the same without the exiting pods
	empty   fitCache // valid until a node changes
	seen    int      // position in the log of the Vacant plane
}

type takenHead struct {
	workload   int32
	assignment *admission.Assignment
}

// fitCache holds the searches of a plane, which equal jobs share.
type fitCache struct {
	version int64 // fits of earlier versions are outdated
	byClass []*sharedFit
}

// sharedFit is the result of a search for an equivalence class of jobs.
type sharedFit struct {
	version int64
	granted []grantedSet
	first   int32 // the first PodSet of the job that it was found for
	failed  int32
	found   []domainAssignment
	next    *sharedFit // of the same class, with other counts or flavors
}

type grantedSet struct {
	count   int32
	flavors uint64
}

// begin prepares for the nominations of one head or several.
func (r *snapshot) begin(tx *sim.Tx, several bool) {
	r.tx, r.several = tx, several
	r.free.version++
	r.exited.version++
	if _, now, _ := tx.Changes(sim.Vacant, -1); now != r.seen {
		r.empty.version, r.seen = r.empty.version+1, now
	}
}

func (r *snapshot) Fits(w int32, a *admission.Assignment) int32 {
	if !r.several || r.gone > 0 || len(r.taken) > 0 || r.work[w].outsideTAS {
		return r.find(sim.Assigned, w, a)
	}
	if r.hidesExits {
		return r.findShared(&r.exited, sim.Assigned, w, a)
	}
	return r.findShared(&r.free, sim.Assigned, w, a)
}

// FitsEmpty searches the nodes that are up, ignoring their usage.
func (r *snapshot) FitsEmpty(w int32, a *admission.Assignment) int32 {
	return r.findShared(&r.empty, sim.Vacant, w, a)
}

// findShared is find, unless the cache has the result.
func (r *snapshot) findShared(c *fitCache, plane sim.Plane, w int32, a *admission.Assignment) int32 {
	if r.placer.hooks != nil { // the hook may choose another domain for an equal job, or at another time
		return r.find(plane, w, a)
	}
	wl := &r.work[w]
	for len(c.byClass) <= int(wl.class) {
		c.byClass = append(c.byClass, nil)
	}
	at := &c.byClass[wl.class]
	for ; *at != nil && (*at).version == c.version; at = &(*at).next {
		if fit := *at; fit.answers(a) {
			r.shared[wl.queue] = fit
			return fit.failed
		}
	}
	if *at == nil {
		*at = new(sharedFit)
	}
	fit := *at
	fit.version, fit.failed = c.version, r.find(plane, w, a)
	_, r.seen, _ = r.tx.Changes(sim.Vacant, -1) // the search itself changes and restores nodes
	fit.first, _ = r.tx.SetsOf(wl.job)
	fit.found, fit.granted = append(fit.found[:0], r.found[wl.queue]...), fit.granted[:0]
	for i := range a.Sets {
		fit.granted = append(fit.granted, grantedSet{a.Sets[i].Count, a.Sets[i].Flavors()})
	}
	return fit.failed
}

func (f *sharedFit) answers(a *admission.Assignment) bool {
	for i, g := range f.granted {
		if i == len(a.Sets) || g.count != a.Sets[i].Count || g.flavors != a.Sets[i].Flavors() {
			return false
		}
	}
	return len(f.granted) == len(a.Sets)
}

func (r *snapshot) find(plane sim.Plane, w int32, a *admission.Assignment) (failed int32) {
	r.settle()
	j, q, mark := r.work[w].job, r.work[w].queue, r.tx.Savepoint()
	grant(r.tx, a, j)
	r.found[q], failed = r.placer.findAssignment(r.tx, plane, j, r.found[q])
	r.shared[q] = nil
	r.tx.Rollback(mark)
	return failed
}

// domainsOf returns the topology assignment of a head.
func (r *snapshot) domainsOf(w int32) []domainAssignment {
	q := r.work[w].queue
	if fit := r.shared[q]; fit != nil {
		r.found[q], r.shared[q] = append(r.found[q][:0], fit.found...), nil
		first, _ := r.tx.SetsOf(r.work[w].job)
		for i := range r.found[q] {
			r.found[q][i].set += first - fit.first
		}
	}
	return r.found[q]
}

// setAside keeps the topology assignment of a queue's head from being overwritten until restore is called.
func (r *snapshot) setAside(q int32) (restore func()) {
	found, shared := r.found[q], r.shared[q]
	r.found[q] = nil
	return func() { r.found[q], r.shared[q] = found, shared }
}

// Share gives a head the topology assignment of an equal one.
func (r *snapshot) Share(from, to int32) {
	q := r.work[to].queue
	r.found[q], r.shared[q] = append(r.found[q][:0], r.domainsOf(from)...), nil
	theirs, _ := r.tx.SetsOf(r.work[from].job)
	first, _ := r.tx.SetsOf(r.work[to].job)
	for i := range r.found[q] {
		r.found[q][i].set += first - theirs
	}
}

func (r *snapshot) Monotone(w int32) bool { return r.placer.monotone(r.tx.View, r.work[w].job) }

func (r *snapshot) StillFits(w int32) bool {
	r.settle()
	return r.placer.stillFits(r.tx, r.domainsOf(w))
}

func (r *snapshot) HasExitingPods() bool { return r.tx.ExitingPods() > 0 }

func (r *snapshot) HideExitingPods(hide bool) {
	r.hidesExits = hide
	if !hide && r.exitsAreHidden {
		r.tx.SimulateExits(false)
		r.exitsAreHidden = false
	}
}

func (r *snapshot) Leave(w int32) {
	r.gone++
	r.tx.SimulateRemoval(r.work[w].job, true)
}

func (r *snapshot) Return(w int32) {
	r.gone--
	r.tx.SimulateRemoval(r.work[w].job, false)
}

func (r *snapshot) Take(w int32, a *admission.Assignment) { r.taken = append(r.taken, takenHead{w, a}) }

// settle brings the Assigned plane up to date with Take and HideExitingPods.
func (r *snapshot) settle() {
	if r.hidesExits && !r.exitsAreHidden {
		r.tx.SimulateExits(true)
		r.exitsAreHidden = true
	}
	for ; r.reserved < len(r.taken); r.reserved++ {
		r.reserve(r.taken[r.reserved].workload, r.taken[r.reserved].assignment)
	}
}

func (r *snapshot) reserve(w int32, a *admission.Assignment) {
	list := r.domainsOf(w)
	first, _ := r.tx.SetsOf(r.work[w].job)
	for i := range list {
		list[i].times = 1
		if r.placer.preset.TakesPerResource {
			list[i].times = resources(&a.Sets[list[i].set-first])
		}
	}
	simulateUsage(r.tx, sim.Assigned, list, 1, true)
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
	for _, head := range r.taken[:r.reserved] {
		simulateUsage(r.tx, sim.Assigned, r.domainsOf(head.workload), -1, true)
	}
	r.taken, r.reserved = r.taken[:0], 0
}
