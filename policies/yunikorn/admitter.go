package yunikorn

import (
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// admitter accepts every application at once, or rejects it. A rejected job stays queued.
type admitter struct {
	binder *binder
	queued []int32
}

func (a *admitter) Reset(sim.View)  { a.queued = nil }
func (a *admitter) NextWake() int64 { return sim.Never }

func (a *admitter) Signals(signals []sim.Signal) {
	for _, s := range signals {
		if s.Kind == sim.JobQueued {
			a.queued = append(a.queued, s.Job)
		}
	}
}

func (a *admitter) Cycle(tx *sim.Tx) (admitted bool) {
	for _, j := range a.queued {
		if tx.State(j) == sim.Queued && a.binder.rejection(j) == "" {
			tx.AdmitFree(j)
			tx.Commit()
			admitted = true
		}
	}
	a.queued = a.queued[:0]
	return admitted
}

func (a *admitter) Why(sim.View, int32) sim.Reason { return sim.ReasonLatency }

func (a *admitter) CanEver(v sim.View, job int32) bool {
	return a.binder.rejection(job) == "" &&
		!a.binder.exceedsMax(job, v.BarrierPods)
}

// minMember returns the placeholders of a PodSet. Unless its job says otherwise, they are the pods
// that it needs at once, and a single pod is no gang.
func (b *binder) minMember(set int32) int32 {
	if b.shim != nil {
		return b.shim.MinMember(set)
	}
	if b.style == "none" || b.v.Count(set) == 0 {
		return 0
	}
	job := b.v.JobOf(b.v.FirstPod(set))
	first, _ := b.v.SetsOf(job)
	own, given := ownPlaceholders(b.v.Template(job), int(set-first))
	if given {
		return min(own, b.v.Count(set))
	}
	if b.v.Request(job)[topology.Pods] == 1 {
		return 0
	}
	return b.v.BarrierPods(set)
}

// rejection returns the setting of its queue that refuses a gang, "sort" or "max", or else "".
func (b *binder) rejection(job int32) string {
	for set, last := b.v.SetsOf(job); set < last; set++ {
		if b.leaves[b.v.Queue(job)].sort == "fair" && b.minMember(set) > 0 {
			return "sort"
		}
	}
	if b.exceedsMax(job, b.minMember) {
		return "max"
	}
	return ""
}

func (b *binder) exceedsMax(job int32, pods func(set int32) int32) bool {
	var total topology.Resources
	for set, last := b.v.SetsOf(job); set < last; set++ {
		total = total.Plus(b.v.PodRequest(set).Times(int64(pods(set))))
	}
	for q := b.leaves[b.v.Queue(job)]; q != nil; q = q.parent {
		if batch.Exceeds(&topology.Resources{}, &total, &q.ceiling) {
			return true
		}
	}
	return false
}

func (a *admitter) Explain(tx *sim.Tx, jobs []int32, say func(job int32, message string)) {
	for _, j := range jobs {
		if why := a.Diagnose(tx.View, j); why != "" {
			say(j, why)
		}
	}
}

// Diagnose gives the cause of a rejection for the engine's verdict.
func (a *admitter) Diagnose(v sim.View, job int32) string {
	switch a.binder.rejection(job) {
	case "sort":
		return "rejected: a queue that sorts fair cannot run gangs"
	case "max":
		return "rejected: the placeholders exceed the max of a queue"
	}
	if v.NeverFits(job) && a.binder.exceedsMax(job, v.BarrierPods) {
		return "the pods that it needs at once exceed the max of a queue"
	}
	return ""
}
