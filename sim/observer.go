package sim

// Observer is a Recorder that also sees what is no transition: it changes nothing that is
// counted, but shows in an API server. Nothing of it is in the digest.
type Observer interface {
	Recorder
	See(s Observation)
}

// Observation is one such thing. Rank is -1 where it is of a whole job, Node -1 without one.
type Observation struct {
	Time int64
	Kind ObservationKind
	Job  int32
	Rank int32
	Node int32
}

// ObservationKind says what was seen.
type ObservationKind uint8

// The kinds. A pod that is Gone is terminal: its containers have ended, and somebody said
// so. One whose node is lost is not: nobody is there who could.
const (
	ObservedPodCreated      ObservationKind = iota // a pod came into being
	ObservedAttempt                                // a scheduler tried to place a pod
	ObservedAssignment                             // a pod was assigned a node by its topology assignment
	ObservedPodTerminated                          // a pod that was bound has ended
	ObservedQuotaReleased                          // a job's quota is back
	ObservedWorkloadCreated                        // a job's Workload exists; told when that is known, of a time ahead
	ObservedJobUnsuspended                         // a Job is unsuspended; told in the same way
	ObservedJobComplete                            // a job whose work is done is complete; told in the same way
)

// observePod shows a witness something about a pod.
func (e *Engine) observePod(kind ObservationKind, p, node int32) {
	if e.observer != nil && !(e.control.nodeFailing && kind == ObservedPodTerminated) {
		j := e.pods[p].job
		e.observer.See(Observation{Time: e.now, Kind: kind, Job: j, Rank: p - e.jobs[j].podBase, Node: node})
	}
}

// observeJob shows a witness something about a job, at a time that may lie ahead.
func (e *Engine) observeJob(kind ObservationKind, j int32, at int64) {
	if e.observer != nil {
		e.observer.See(Observation{Time: at, Kind: kind, Job: j, Rank: -1, Node: -1})
	}
}

// Observed reports whether a witness is there.
func (v View) Observed() bool { return v.e.observer != nil }

// ReportAttempt tells the witness, if one is there, that a scheduler tried to place a pod. It may be
// told later than it happened.
func (v View) ReportAttempt(pod int32, at int64) {
	if v.e.observer != nil {
		j := v.e.pods[pod].job
		v.e.observer.See(Observation{Time: at, Kind: ObservedAttempt, Job: j, Rank: pod - v.e.jobs[j].podBase, Node: -1})
	}
}

// Settler is a controller that does things in arrears: those whose outcome is known. Settle
// makes it do, for who counts them, what it would have done before a time.
type Settler interface{ Settle(to int64) }
