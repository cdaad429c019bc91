package workloads

import (
	"math"
	"slices"
)

// LifecycleEvent is what happens to a pod, by its name in a Volcano Job.
type LifecycleEvent string

// The events that a LifecyclePolicy can react to.
const (
	PodEvicted LifecycleEvent = "PodEvicted" // a preempted or deleted pod, or one on a lost node, is gone
	PodFailed  LifecycleEvent = "PodFailed"
	PodPending LifecycleEvent = "PodPending" // a pod is created; its policy needs a timeout
)

// LifecycleAction is what a job's controller does, by its name in a Volcano Job.
type LifecycleAction string

// The actions. Each restart counts towards MaxRetry. The last three end the job with its work
// undone, so it counts as failed.
const (
	RestartJob   LifecycleAction = "RestartJob"
	RestartTask  LifecycleAction = "RestartTask"
	RestartPod   LifecycleAction = "RestartPod"
	AbortJob     LifecycleAction = "AbortJob"
	TerminateJob LifecycleAction = "TerminateJob"
	CompleteJob  LifecycleAction = "CompleteJob"
)

// DefaultMaxRetry applies to a job whose MaxRetry is 0.
const DefaultMaxRetry = 3

// LifecyclePolicy is an entry in the policies of a Volcano Job or of one of its tasks.
type LifecyclePolicy struct {
	Event  LifecycleEvent
	Action LifecycleAction
	// Timeout delays the action, in ns. The action is dropped if the pod gets a node meanwhile.
	Timeout int64  `json:",omitzero"`
	PodSet  string `json:",omitzero"` // empty for all
}

// Validate returns a *FieldError if the event, the action or the timeout is not supported.
func (p *LifecyclePolicy) Validate() error {
	events := []LifecycleEvent{PodEvicted, PodFailed, PodPending}
	actions := []LifecycleAction{RestartJob, RestartTask, RestartPod, AbortJob, TerminateJob, CompleteJob}
	switch {
	case !slices.Contains(events, p.Event):
		return fieldError("policies", "the event %q: expected PodEvicted, PodFailed or PodPending", p.Event)
	case !slices.Contains(actions, p.Action):
		return fieldError("policies", "the action %q: expected RestartJob, RestartTask, RestartPod, AbortJob, "+
			"TerminateJob or CompleteJob", p.Action)
	case p.Event == PodPending && p.Timeout == 0:
		return fieldError("policies", "the event PodPending: expected a timeout")
	}
	return checkRanges(limit{"policies", p.Timeout, 0, MaxTime, "ns of timeout"})
}

func validateLifecycle(j *Job) error {
	for i := range j.Policies {
		p := &j.Policies[i]
		if err := p.Validate(); err != nil {
			return err
		}
		if p.PodSet != "" && j.PodSetIndex(p.PodSet) < 0 {
			return fieldError("policies", "%q: expected the name of a PodSet of the job", p.PodSet)
		}
	}
	if j.BackoffLimit != nil && *j.BackoffLimit < 0 {
		return fieldError("backoff_limit", "%d: expected 0 or more", *j.BackoffLimit)
	}
	return checkRanges(limit{"max_retry", int64(j.MaxRetry), 0, math.MaxInt32, "restarts"})
}
