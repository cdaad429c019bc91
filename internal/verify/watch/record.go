package watch

import "github.com/gangplan/gangplan/internal/base/lists"

// Never is the time of an event that did not happen.
const Never int64 = -1

// Record is the history of a set of jobs. Times are nanoseconds since its start.
type Record struct {
	Jobs      []Job
	Decisions []string // names of jobs, in the order in which they were admitted
	End       int64    // how long the observation lasted
}

// Job is the history of one job.
type Job struct {
	Name            string
	Submit          int64
	WorkloadCreated int64 // Never without a queue
	Admissions      []Admission
	Assignments     []Assignment // including those after node replacement
	Replacements    []Admission  // node replacements; simulated records only
	Cleared         []int64      // the quota reservation was released
	Unsuspended     []int64
	Suspended       []int64
	Evictions       []Eviction
	Requeues        []Requeue
	Deactivated     []int64

	Created  []PodEvent
	Bound    []PodEvent
	Steps    []Step // how many pods are bound, at each change
	Attempts int32  // scheduling attempts of its pods

	AllReady    []int64 // every pod of the job is ready: its barrier holds
	BarrierLost []int64
	RunComplete []int64 // its work is done: the pods exit
	JobComplete []int64
	Finished    []int64 // the Workload is finished
	State       State   // at the end of the observation
}

// Admission is one admission of a Workload, with the pod count of each PodSet.
type Admission struct {
	At     int64
	Counts []int32
}

// Assignment is a topology assignment, per PodSet.
type Assignment struct {
	At    int64
	Slots [][]Slot
}

// Slot is a number of pods on a node, in the order of the assignment.
type Slot struct {
	Node string
	Pods int32
}

// Eviction is one Evicted condition with Kueue's reason.
type Eviction struct {
	At     int64
	Reason string
}

// Requeue is a change of a Workload's requeueState. Count is 0 if the state was removed. Until is
// requeueAt, or Never if that is unset.
type Requeue struct {
	At, Until int64
	Count     int32
}

// PodEvent is a pod and its node. Node is empty while it has none.
type PodEvent struct {
	At   int64
	Rank int32
	Node string
}

// Step is a point of a step function.
type Step struct {
	At int64
	N  int32
}

// State is a job's state at the end of the record.
type State string

// PartiallyBound applies to jobs without a Workload. WaitingForTerminating means that the Job met
// its success criteria, but a terminating pod keeps it from completing.
const (
	Pending               State = "pending"
	AdmittedNotReady      State = "admitted-not-ready"
	PartiallyBound        State = "partially-bound"
	Running               State = "running"
	Finished              State = "finished"
	Failed                State = "failed"
	Deactivated           State = "deactivated"
	WaitingForTerminating State = "succeeded-waiting-for-terminating-pods"
)

// MaxBound returns the most pods that were bound at once.
func (j *Job) MaxBound() (most int32) {
	for _, s := range j.Steps {
		most = max(most, s.N)
	}
	return most
}

// FinalBound returns how many pods were bound at the end.
func (j *Job) FinalBound() int32 {
	if len(j.Steps) == 0 {
		return 0
	}
	return j.Steps[len(j.Steps)-1].N
}

// AdmittedAt returns the times of the admissions.
func (j *Job) AdmittedAt() []int64 {
	return lists.Map(j.Admissions, func(a Admission) int64 { return a.At })
}

// EvictedAt returns the times of the evictions.
func (j *Job) EvictedAt() []int64 {
	return lists.Map(j.Evictions, func(e Eviction) int64 { return e.At })
}
