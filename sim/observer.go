package sim

// Observer is a Recorder that also receives API events, which the digest excludes.
type Observer interface {
	Recorder
	See(s Observation)
}

// Observation is one API event. Rank is -1 for a whole job, and Node is -1 if there is none.
type Observation struct {
	Time int64
	Kind ObservationKind
	Job  int32
	Rank int32
	Node int32
}

// ObservationKind identifies an API event.
type ObservationKind uint8

// The kinds. A pod on a lost node is not observed to terminate, because no kubelet reports it. The
// last three are delivered in advance, with a Time in the future.
const (
	ObservedPodCreated ObservationKind = iota
	ObservedAttempt                    // a scheduler tried to place a pod
	ObservedAssignment                 // a pod was assigned a node by its topology assignment
	ObservedPodTerminated
	ObservedQuotaReleased
	ObservedWorkloadCreated
	ObservedJobUnsuspended
	ObservedJobComplete
)

func (e *Engine) observePod(kind ObservationKind, p, node int32) {
	if e.observer != nil && !(e.control.nodeFailing && kind == ObservedPodTerminated) {
		j := e.jobOf(p)
		e.observer.See(Observation{Time: e.now, Kind: kind, Job: j, Rank: p - e.jobs[j].podBase, Node: node})
	}
}

func (e *Engine) observeJob(kind ObservationKind, j int32, at int64) {
	if e.observer != nil {
		e.observer.See(Observation{Time: at, Kind: kind, Job: j, Rank: -1, Node: -1})
	}
}

// Observed reports whether the run has an Observer.
func (v View) Observed() bool { return v.e.observer != nil }

// ReportAttempt passes a scheduling attempt, possibly a past one, to the Observer if there is one.
func (v View) ReportAttempt(pod int32, at int64) {
	if v.e.observer != nil {
		j := v.JobOf(pod)
		v.e.observer.See(Observation{Time: at, Kind: ObservedAttempt, Job: j, Rank: pod - v.e.jobs[j].podBase, Node: -1})
	}
}

// Settler is a controller that skips attempts with a known outcome. Settle reports those before the
// given time to the Observer.
type Settler interface{ Settle(to int64) }
