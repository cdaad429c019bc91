package watch

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// FromRun runs a policy and returns the record that a watch of the API server would give.
func FromRun(cfg *sim.Config, policy sim.Policy) (*Record, error) {
	o := newObserver(cfg, policy.Readiness)
	e, err := sim.New(cfg, policy, o)
	if err != nil {
		return nil, err
	}
	for e.Step() {
	}
	o.out.End = max(cfg.Until, o.now)
	if b, ok := policy.Binder.(sim.Settler); ok {
		b.Settle(o.out.End)
	}
	return o.finish(), nil
}

// observer builds a Record from a run's transitions and observations.
type observer struct {
	cfg    *sim.Config
	queued bool // jobs have Workloads
	now    int64
	jobs   []observed
	lost   orphans
	out    Record
}

// observed is a Job under construction.
type observed struct {
	Job
	admitted    bool
	barrier     bool
	done        bool // finished or deleted
	deactivated bool
	byUser      bool // deactivated by a user

	on         map[int32]int32 // bound pods by node
	place      map[int32]int32 // the node to which each pod was bound last, by rank
	finishedAt int64           // Never while there is work
	bound      int32
	backoffs   int32           // requeueState.count
	assigned   map[int32]int32 // pod rank -> node, of the topology assignment
}

func newObserver(cfg *sim.Config, queued bool) *observer {
	o := &observer{cfg: cfg, queued: queued, jobs: make([]observed, cfg.NumJobs())}
	for j := range o.jobs {
		jb := &o.jobs[j]
		jb.Name, jb.State, jb.WorkloadCreated, jb.assigned = cfg.Job(j).ID, Pending, Never, map[int32]int32{}
		jb.on, jb.place, jb.finishedAt = map[int32]int32{}, map[int32]int32{}, Never
	}
	return o
}

// The engine has no transition for these control-plane steps. They are placed at a fraction of the
// enclosing delay, from the medians in docs/reference/latencies.md.
const (
	suspendedOfStop    = 12.0 / 66
	completeOfFinished = 1012.0 / 1027
)

func partOf(d int64, part float64) int64 { return int64(float64(d) * part) }

// Record implements sim.Recorder.
func (o *observer) Record(t sim.Transition) {
	if t.Kind == sim.Verdict {
		return
	}
	o.advance(t.Time)
	jb := &o.jobs[t.Job]
	timing := &o.cfg.Timing
	switch t.Kind {
	case sim.Submit:
		jb.Submit = t.Time
	case sim.Admit:
		o.admit(t)
	case sim.Bind:
		jb.Bound = append(jb.Bound, PodEvent{t.Time, t.Rank, o.cfg.Cluster.Nodes[t.Place].Name})
		jb.on[t.Place]++
		jb.place[t.Rank] = t.Place
		jb.step(t.Time, 1)
	case sim.Barrier:
		jb.barrier = true
		jb.AllReady = append(jb.AllReady, t.Time)
	case sim.Evict:
		o.evict(t)
	case sim.Requeue:
		jb.requeued(t.Time, timing.Requeue)
	case sim.Deactivate:
		o.deactivate(t)
	case sim.Fail:
		o.remove(t)
	case sim.Finish:
		if jb.barrier || len(jb.RunComplete) == 0 { // otherwise some pods outlived the gang's run
			jb.RunComplete = append(jb.RunComplete, t.Time)
		}
		jb.barrier, jb.done = false, true
	}
}

func (j *observed) step(at int64, by int32) {
	j.bound += by
	j.Steps = append(j.Steps, Step{at, j.bound})
}

func (o *observer) admit(t sim.Transition) {
	jb := &o.jobs[t.Job]
	jb.admitted = true
	if !o.queued {
		return
	}
	jb.Admissions = append(jb.Admissions, Admission{At: t.Time, Counts: []int32{t.Count}})
	o.out.Decisions = append(o.out.Decisions, jb.Name)
}

// evict records the loss of a pod, or the eviction of a whole job.
func (o *observer) evict(t sim.Transition) {
	jb := &o.jobs[t.Job]
	if t.Rank >= 0 {
		o.losePod(t)
		return
	}
	if o.queued {
		o.endAdmission(t, reasonOf(t.Why))
		if t.Why == causeOf(sim.CausePodsReady) {
			jb.backoffs++
			jb.Requeues = append(jb.Requeues, Requeue{At: t.Time, Until: Never, Count: jb.backoffs})
		}
	}
}

// remove records the deletion of a job. Its last observed state is kept.
func (o *observer) remove(t sim.Transition) {
	jb := &o.jobs[t.Job]
	if jb.barrier {
		jb.BarrierLost = append(jb.BarrierLost, t.Time+o.cfg.Timing.EvictStop)
	}
	jb.barrier, jb.done = false, true
}

func (o *observer) losePod(t sim.Transition) {
	jb := &o.jobs[t.Job]
	if !jb.barrier {
		return
	}
	jb.barrier = false
	if j := o.cfg.Job(int(t.Job)); t.Why == 0 && (j.Completions > 0 || j.HasRoles()) {
		jb.RunComplete = append(jb.RunComplete, t.Time) // of this wave
	} else {
		jb.BarrierLost = append(jb.BarrierLost, t.Time)
	}
}

// endAdmission records an eviction and the Job's suspension.
func (o *observer) endAdmission(t sim.Transition, reason string) {
	jb := &o.jobs[t.Job]
	stop := o.cfg.Timing.EvictStop
	jb.Evictions = append(jb.Evictions, Eviction{t.Time, reason})
	if !jb.admitted {
		return
	}
	jb.Suspended = append(jb.Suspended, t.Time+partOf(stop, suspendedOfStop))
	if jb.barrier {
		jb.BarrierLost = append(jb.BarrierLost, t.Time+stop)
	}
	jb.admitted, jb.barrier = false, false
}

// deactivate records a deactivation, which removes requeueState. A Workload in backoff is already
// evicted.
func (o *observer) deactivate(t sim.Transition) {
	jb := &o.jobs[t.Job]
	jb.deactivated = true
	jb.Deactivated = append(jb.Deactivated, t.Time)
	if jb.admitted || len(jb.Evictions) == 0 {
		o.endAdmission(t, jb.whyDeactivated(t.Why))
	}
	if jb.backoffs > 0 {
		jb.Requeues = append(jb.Requeues, Requeue{At: t.Time, Until: Never})
	}
}

// whyDeactivated returns Kueue's eviction reason for a deactivation.
func (j *observed) whyDeactivated(w sim.Why) string {
	switch {
	case j.byUser:
		return "Deactivated"
	case w == causeOf(sim.CauseDeadline):
		return "DeactivatedDueToMaximumExecutionTimeExceeded"
	}
	return "DeactivatedDueToRequeuingLimitExceeded"
}

// requeued records the end of a backoff.
func (j *observed) requeued(at, lag int64) {
	if n := len(j.Requeues); n > 0 && j.Evictions[len(j.Evictions)-1].Reason == "PodsReadyTimeout" {
		j.Requeues[n-1].Until = at - lag
		j.Requeues = append(j.Requeues, Requeue{At: at, Until: Never, Count: j.backoffs})
	}
}

func causeOf(c sim.Cause) sim.Why { return sim.WhyNamed(c.String()) }

// reasonOf returns Kueue's eviction reason.
func reasonOf(w sim.Why) string {
	switch w {
	case causeOf(sim.CausePodsReady):
		return "PodsReadyTimeout"
	case causeOf(sim.CausePreempted):
		return "Preempted"
	case causeOf(sim.CauseNode):
		return "NodeFailures"
	}
	return w.String()
}

// See implements sim.Observer.
func (o *observer) See(s sim.Observation) {
	if s.Kind < sim.ObservedWorkloadCreated { // later kinds are reported ahead of their time
		o.advance(s.Time)
	}
	jb := &o.jobs[s.Job]
	switch s.Kind {
	case sim.ObservedPodCreated:
		jb.Created = append(jb.Created, PodEvent{At: s.Time, Rank: s.Rank})
	case sim.ObservedAttempt:
		jb.Attempts++
	case sim.ObservedPodTerminated:
		jb.on[s.Node]--
		jb.step(s.Time, -1)
	case sim.ObservedWorkloadCreated:
		jb.WorkloadCreated = s.Time
	case sim.ObservedJobUnsuspended:
		jb.Unsuspended = append(jb.Unsuspended, s.Time)
	case sim.ObservedJobComplete:
		jb.finishedAt = s.Time
	case sim.ObservedQuotaReleased:
		if !jb.done {
			jb.Cleared = append(jb.Cleared, s.Time)
		}
	case sim.ObservedAssignment:
		o.assign(s)
	}
}

// assign records one pod's assigned node. Observations with equal times form one assignment. The
// first precedes the admission; later ones are node replacements.
func (o *observer) assign(s sim.Observation) {
	jb := &o.jobs[s.Job]
	n := len(jb.Assignments)
	if n == 0 || jb.Assignments[n-1].At != s.Time {
		if !jb.admitted {
			clear(jb.assigned)
		} else if last := len(jb.Admissions) - 1; last >= 0 {
			jb.Replacements = append(jb.Replacements, Admission{s.Time, jb.Admissions[last].Counts})
		}
		jb.Assignments = append(jb.Assignments, Assignment{At: s.Time})
		n++
	}
	jb.assigned[s.Rank] = s.Node
	jb.Assignments[n-1].Slots = o.slots(s.Job)
}

// slots lists the assigned nodes of each PodSet in path order, as Kueue does.
func (o *observer) slots(j int32) (sets [][]Slot) {
	first := int32(0)
	cluster := o.cfg.Cluster
	for _, set := range o.cfg.Template(int(j)).PodSets {
		on := map[int32]int32{}
		var nodes []int32
		for rank := first; rank < first+set.Count; rank++ {
			if n, ok := o.jobs[j].assigned[rank]; ok && n >= 0 {
				if on[n]++; on[n] == 1 {
					nodes = append(nodes, n)
				}
			}
		}
		first += set.Count
		slices.SortFunc(nodes, func(a, b int32) int {
			return cmp.Compare(cluster.Domains[cluster.HostDomain(a)].NameRank, cluster.Domains[cluster.HostDomain(b)].NameRank)
		})
		var list []Slot
		for _, n := range nodes {
			list = append(list, Slot{cluster.Nodes[n].Name, on[n]})
		}
		sets = append(sets, list)
	}
	return sets
}

func (o *observer) finish() *Record {
	o.advance(o.out.End)
	for j := range o.jobs {
		jb := &o.jobs[j]
		o.complete(jb)
		jb.truncate(o.out.End)
		jb.State = o.stateOf(jb)
		o.out.Jobs = append(o.out.Jobs, jb.Job)
	}
	return &o.out
}

// complete records when a finished Job became Complete, which waits for terminating pods.
func (o *observer) complete(j *observed) {
	n := len(j.Steps)
	if j.finishedAt == Never || n > 0 && j.Steps[n-1].N > 0 {
		return
	}
	lag := o.cfg.Timing.FinishLag
	at := j.finishedAt
	if n > 0 {
		at = max(at, j.Steps[n-1].At+lag)
	}
	j.Finished = append(j.Finished, at)
	j.JobComplete = append(j.JobComplete, at-lag+partOf(lag, completeOfFinished))
}

// truncate drops events that were reported ahead and fall after end.
func (j *observed) truncate(end int64) {
	for _, list := range []*[]int64{&j.Unsuspended, &j.Suspended, &j.JobComplete, &j.Finished, &j.BarrierLost} {
		*list = slices.DeleteFunc(*list, func(at int64) bool { return at > end })
	}
	if j.WorkloadCreated > end {
		j.WorkloadCreated = Never
	}
}

func (o *observer) stateOf(j *observed) State {
	switch {
	case len(j.JobComplete) > 0:
		return Finished
	case j.finishedAt != Never && j.bound > 0:
		return WaitingForTerminating
	case j.deactivated:
		return Deactivated
	case j.barrier:
		return Running
	case o.queued && len(j.Admissions) > len(j.Cleared):
		return AdmittedNotReady
	case !o.queued && j.bound > 0:
		return PartiallyBound
	}
	return Pending
}
