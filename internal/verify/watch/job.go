package watch

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
)

// submitted returns the creation time in Unix nanoseconds.
func (u *jobGroup) submitted(c *clock) (at int64) {
	for _, list := range [][]*object{u.jobs, u.workloads, u.pods} {
		for _, t := range list {
			if x := c.at(t, t.created); at == 0 || x < at {
				at = x
			}
		}
		if at != 0 {
			break
		}
	}
	return at
}

// record converts the objects' changes to a Job.
func (u *jobGroup) record(c *clock, id string) Job {
	j := Job{Name: id, Submit: u.submitted(c) - c.zero, WorkloadCreated: Never}
	for _, t := range u.workloads {
		if at := c.at(t, t.created) - c.zero; j.WorkloadCreated == Never || at < j.WorkloadCreated {
			j.WorkloadCreated = at
		}
		for i := range t.changes {
			j.fromWorkload(&t.changes[i], c.at(t, t.changes[i].moment)-c.zero, c.zero)
		}
	}
	for _, t := range u.jobs {
		for i := range t.changes {
			j.fromJob(t.changes[i].kind, c.at(t, t.changes[i].moment)-c.zero)
		}
	}
	u.fromPods(&j, c)
	if len(u.workloads) == 0 {
		j.Finished = j.JobComplete
	}
	j.State = u.state(&j)
	return j
}

func (j *Job) fromWorkload(x *change, at, zero int64) {
	switch x.kind {
	case admitted, moved:
		j.addAssignment(x, at)
	case cleared:
		j.Cleared = append(j.Cleared, at)
	case evicted:
		j.Evictions = append(j.Evictions, Eviction{at, x.reason})
	case requeued:
		r := Requeue{At: at, Until: Never, Count: int32(x.queue.count)}
		if x.queue.until != 0 {
			r.Until = x.queue.until - zero
		}
		j.Requeues = append(j.Requeues, r)
	case deactivated:
		j.Deactivated = append(j.Deactivated, at)
	case finished:
		j.Finished = append(j.Finished, at)
	}
}

// addAssignment records an admission or a changed topology assignment.
func (j *Job) addAssignment(x *change, at int64) {
	a, placed := Assignment{At: at}, false
	var counts []int32
	for _, set := range x.assignments {
		var slots []Slot
		for _, h := range set.Hosts {
			slots = append(slots, Slot{h.Name, h.Pods})
		}
		counts, a.Slots = append(counts, set.Pods), append(a.Slots, slots)
		placed = placed || slots != nil
	}
	if placed {
		j.Assignments = append(j.Assignments, a)
	}
	if x.kind == admitted {
		j.Admissions = append(j.Admissions, Admission{at, counts})
	}
}

func (j *Job) fromJob(kind changeKind, at int64) {
	switch kind {
	case suspended:
		j.Suspended = append(j.Suspended, at)
	case unsuspended:
		j.Unsuspended = append(j.Unsuspended, at)
	case complete:
		j.JobComplete = append(j.JobComplete, at)
	}
}

// podDelta is a change in a job's pod counts.
type podDelta struct {
	at                 int64
	order              int // event sequence number, which breaks ties
	bound, ready, done int32
}

// podHistory turns the states of one pod into deltas.
type podHistory struct {
	bound, ready bool
	order        int // sequence number of the next delta
	deltas       []podDelta
}

// set records the pod's state from a time on.
func (l *podHistory) set(at int64, bound, ready bool, done int32) {
	change := func(was, is bool) int32 { return int32(stats.OneIf(is) - stats.OneIf(was)) }
	x := podDelta{at, l.order, change(l.bound, bound), change(l.ready, ready), done}
	if l.bound, l.ready = bound, ready; x != (podDelta{at: at, order: l.order}) {
		l.deltas = append(l.deltas, x)
	}
}

func (u *jobGroup) fromPods(j *Job, c *clock) {
	var deltas []podDelta
	for _, t := range u.pods {
		deltas = append(deltas, j.fromPod(t, c)...)
	}
	byTime := func(a, b PodEvent) int { return cmp.Compare(a.At, b.At) }
	slices.SortStableFunc(j.Created, byTime)
	slices.SortStableFunc(j.Bound, byTime)
	slices.SortStableFunc(deltas, func(a, b podDelta) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.order, b.order)) })
	have := int32(0)
	for _, x := range deltas {
		if have += x.bound; x.bound != 0 {
			j.Steps = append(j.Steps, Step{x.at, have})
		}
	}
	u.barriers(j, deltas)
}

// fromPod records a pod's creation and binding and returns its deltas.
func (j *Job) fromPod(t *object, c *clock) []podDelta {
	var l podHistory
	j.Created = append(j.Created, PodEvent{At: c.at(t, t.created) - c.zero, Rank: t.Pod.Rank})
	for _, x := range t.changes {
		at := c.at(t, x.moment) - c.zero
		l.order = x.order
		switch x.kind {
		case bound:
			j.Bound = append(j.Bound, PodEvent{at, t.Pod.Rank, x.node})
			l.set(at, true, l.ready, 0)
		case ready:
			l.set(at, l.bound, true, 0)
		case unready:
			l.set(at, l.bound, false, 0)
		case succeeded:
			l.set(at, false, false, 1)
		case failed:
			l.set(at, false, false, 0)
		}
	}
	if t.gone != (moment{}) {
		l.order = t.last
		l.set(c.at(t, t.gone)-c.zero, false, false, 0)
	}
	return l.deltas
}

// size returns the job's parallelism at a time, and its completions.
func (u *jobGroup) size(j *Job, at int64) (parallelism, all int32) {
	for _, t := range u.jobs {
		parallelism += t.Job.Parallelism
		all += cmp.Or(t.Job.Completions, t.Job.Parallelism)
	}
	if len(u.jobs) == 0 {
		all = lists.Sum(u.workloads[len(u.workloads)-1].Workload.Pods)
		parallelism = all
	}
	for i := range j.Admissions {
		if a := &j.Admissions[i]; a.At <= at {
			parallelism = lists.Sum(a.Counts)
		}
	}
	return parallelism, all
}

// barriers finds when the start barrier was reached, when it was lost, and when the work completed.
// A job with more completions than parallelism runs in waves.
func (u *jobGroup) barriers(j *Job, deltas []podDelta) {
	var ready, done, wave, before int32 // wave: size of the running wave; before: done at its start
	for _, x := range deltas {
		ready, done = ready+x.ready, done+x.done
		parallelism, all := u.size(j, x.at)
		if whole := wave > 0 && done-before >= wave; whole || x.done > 0 && done >= all {
			j.RunComplete, wave = append(j.RunComplete, x.at), 0
		}
		if wave > 0 && ready+done-before < wave {
			j.BarrierLost, wave = append(j.BarrierLost, x.at), 0
		}
		if want := min(parallelism, all-done); wave == 0 && want > 0 && ready >= want && x.ready > 0 {
			j.AllReady, wave, before = append(j.AllReady, x.at), want, done
		}
	}
}

// state returns the job's state at the end of the record.
func (u *jobGroup) state(j *Job) State {
	holds := len(j.AllReady) > len(j.BarrierLost)+len(j.RunComplete)
	switch admitted := len(j.Admissions) > len(j.Cleared); {
	case u.ended(failed):
		return Failed
	case len(j.Finished) > 0:
		return Finished
	case u.ended(criteriaMet):
		return WaitingForTerminating
	case len(u.workloads) > 0 && !u.workloads[len(u.workloads)-1].Workload.Active:
		return Deactivated
	case len(u.workloads) > 0 && !admitted:
		return Pending
	case holds:
		return Running
	case len(u.workloads) > 0:
		return AdmittedNotReady
	case j.FinalBound() == 0:
		return Pending
	}
	return PartiallyBound
}

// ended reports whether any of the batch Jobs had a change of the given kind.
func (u *jobGroup) ended(kind changeKind) bool {
	return slices.ContainsFunc(u.jobs, func(t *object) bool {
		return slices.ContainsFunc(t.changes, func(x change) bool { return x.kind == kind })
	})
}
