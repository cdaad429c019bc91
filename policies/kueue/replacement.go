package kueue

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/sim"
)

// replacer replaces a failed node of a topology assignment, as Kueue does since 0.14. The new nodes
// satisfy the original request, without preemption. A second failure before the replacement evicts
// the job. With failFast, one failed attempt evicts the job without a backoff.
type replacer struct {
	failFast  bool
	evictOnly bool                 // no attempt at all
	waits     bool                 // failFast spares a job that has a replacement once the evicted jobs have released their nodes
	lost      []sim.Signal         // of nodes that failed since the last cycle
	pending   []pendingReplacement // in order of failure
	jobs      []int32              // scratch
}

// pendingReplacement is a job with a failed node.
type pendingReplacement struct {
	job, node int32
	tryAt     int64
	wait      int64 // before the attempt after this
	second    bool  // another node failed
}

// Kueue retries its second pass after a second, doubling up to half a minute.
const (
	firstRetry = int64(1e9)
	lastRetry  = int64(30e9)
)

func (f *replacer) reset(sim.View) { f.lost, f.pending = f.lost[:0], f.pending[:0] }

// cycle records new node failures, handles one due replacement and reports whether it did.
func (f *replacer) cycle(tx *sim.Tx, p *placer, live *liveJobs, scheduler *admission.Scheduler) bool {
	for _, s := range f.lost {
		f.find(tx.View, live, s.Place, s.Job)
	}
	f.lost = f.lost[:0]
	for i := range f.pending {
		b := f.pending[i]
		switch {
		case tx.State(b.job) != sim.Admitted || !uses(tx.View, b.job, b.node):
			f.pending = slices.Delete(f.pending, i, i+1)
			return true
		case b.second:
			f.evict(tx, i)
			return true
		case b.tryAt <= tx.Now():
			f.try(tx, p, live, scheduler, i)
			return true
		}
	}
	return false
}

// find marks the admitted jobs that are assigned to a node, or only job if it is not -1. Kueue
// reacts to a job's failed pods at once, and to a lost node in its second pass.
func (f *replacer) find(v sim.View, live *liveJobs, node, job int32) {
	wait, jobs := int64(0), append(f.jobs[:0], job)
	if job < 0 {
		wait, jobs = v.Timing().SecondPass, jobs[:0]
		for w := range live.work {
			jobs = append(jobs, live.work[w].job)
		}
	}
	f.jobs = slices.DeleteFunc(jobs, func(j int32) bool { return v.State(j) != sim.Admitted || !uses(v, j, node) })
	slices.Sort(f.jobs)
	for _, j := range slices.Compact(f.jobs) {
		i := slices.IndexFunc(f.pending, func(b pendingReplacement) bool { return b.job == j })
		if i < 0 {
			f.pending = append(f.pending, pendingReplacement{job: j, node: node, tryAt: v.Now() + wait, wait: firstRetry})
		} else if f.pending[i].node != node {
			f.pending[i].second = true
		}
	}
}

// uses reports whether a job has a pod assigned to a node.
func uses(v sim.View, j, node int32) bool {
	first, last := v.PodsOf(j)
	for p := first; p < last; p++ {
		if v.Assigned(p) && v.Pin(p) == node {
			return true
		}
	}
	return false
}

func (f *replacer) try(tx *sim.Tx, p *placer, live *liveJobs, scheduler *admission.Scheduler, i int) {
	b := &f.pending[i]
	// A node that is back is its own replacement.
	if !tx.Down(b.node) || !f.evictOnly && p.replace(tx, b.job, b.node) {
		f.pending = slices.Delete(f.pending, i, i+1)
		return
	}
	if f.failFast && !f.awaitsEvictions(tx, p, live, scheduler, b) {
		f.evict(tx, i)
		return
	}
	b.tryAt = tx.Now() + b.wait
	b.wait = min(2*b.wait, lastRetry)
}

// awaitsEvictions reports whether a job has a replacement once the evicted jobs have released their nodes. Kueue waits for them
// only if a recovery timeout ends the wait.
func (f *replacer) awaitsEvictions(tx *sim.Tx, p *placer, live *liveJobs, scheduler *admission.Scheduler, b *pendingReplacement) bool {
	if !f.waits || f.evictOnly || tx.PodsReady().RecoveryTimeout <= 0 {
		return false
	}
	f.jobs = f.jobs[:0]
	for w := range scheduler.Work {
		if scheduler.Work[w].Evicted {
			f.jobs = append(f.jobs, live.work[w].job)
			tx.SimulateRemoval(live.work[w].job, true)
		}
	}
	fits := len(f.jobs) > 0
	for s, last := tx.SetsOf(b.job); s < last && fits; s++ {
		missing := p.keep(tx.View, s, b.node)
		fits = missing == 0 || p.findReplacement(tx, b.job, s, b.node, missing)
	}
	for _, j := range f.jobs {
		tx.SimulateRemoval(j, false)
	}
	return fits
}

func (f *replacer) evict(tx *sim.Tx, i int) {
	job := f.pending[i].job
	f.pending = slices.Delete(f.pending, i, i+1)
	tx.Evict(job, sim.CauseNode)
	tx.Commit()
}

func (f *replacer) nextTry() int64 {
	at := int64(sim.Never)
	for i := range f.pending {
		at = min(at, f.pending[i].tryAt)
	}
	return at
}

// replace reassigns the pods of a failed node, PodSet by PodSet. A failure does not undo earlier
// PodSets, because the job is then evicted or retried.
func (p *placer) replace(tx *sim.Tx, j, node int32) bool {
	first, last := tx.SetsOf(j)
	for s := first; s < last; s++ {
		missing := p.keep(tx.View, s, node)
		if missing == 0 {
			continue
		}
		if !p.findReplacement(tx, j, s, node, missing) {
			return false
		}
		p.moveTo(tx, s, node)
	}
	return true
}

// keep lists a PodSet's slots on other nodes, by name, and counts its pods on the failed node.
func (p *placer) keep(v sim.View, s, node int32) (missing int32) {
	p.kept = p.kept[:0]
	for pod := v.FirstPod(s); pod < v.FirstPod(s)+v.Count(s); pod++ {
		pin, n := v.Pin(pod), len(p.kept)
		switch {
		case !v.Assigned(pod):
		case pin == node:
			missing++
		case n > 0 && p.kept[n-1].Leaf == pin:
			p.kept[n-1].Count++
		default:
			p.kept = append(p.kept, tas.Slot{Leaf: pin, Count: 1})
		}
	}
	domains, base := v.Cluster().Domains, v.Cluster().HostDomain(0)
	slices.SortStableFunc(p.kept, func(a, b tas.Slot) int {
		return int(domains[base+a.Leaf].NameRank - domains[base+b.Leaf].NameRank)
	})
	return missing
}

// stale reports whether the kept slots include another failed node.
func (p *placer) stale(v sim.View) bool {
	return slices.ContainsFunc(p.kept, func(s tas.Slot) bool { return v.Down(s.Leaf) })
}

func (p *placer) findReplacement(tx *sim.Tx, j, s, failed, missing int32) bool {
	r, err := p.request(tx.View, j, s)
	if err != nil || tx.PinnedNode(s) >= 0 || p.stale(tx.View) {
		return false
	}
	n, err := p.search.Replacement(&r, p.kept, missing)
	if err != nil {
		return false
	}
	if node := groupNode(tx.View, j, s, failed); p.keepsGroup && len(p.kept) == 0 && node >= 0 {
		p.search.KeepNear(&n, node)
	}
	p.leaves.Pods = tx.Counts(sim.Assigned, tx.Shape(s))[tx.Cluster().HostDomain(0):]
	return p.search.Place(&n, &p.leaves)
}

// groupNode returns a node, other than the failed one, that has a pod of a PodSet's group, or -1.
func groupNode(v sim.View, j, s, failed int32) int32 {
	first, last := v.SetsOf(j)
	sets := v.Template(j).PodSets
	for o, group := first, sets[s-first].Topology.Group; o < last && group != ""; o++ {
		for pod := v.FirstPod(o); pod < v.FirstPod(o)+v.Count(o) && sets[o-first].Topology.Group == group; pod++ {
			if v.Assigned(pod) && v.Pin(pod) != failed {
				return v.Pin(pod)
			}
		}
	}
	return -1
}

// moveTo gives the pods of a failed node the slots found, in the order of their ranks.
func (p *placer) moveTo(tx *sim.Tx, s, node int32) {
	pod := tx.FirstPod(s)
	for _, slot := range p.search.Slots {
		for range slot.Count {
			for tx.Pin(pod) != node || !tx.Assigned(pod) {
				pod++
			}
			tx.Reassign(pod, slot.Leaf)
		}
	}
}
