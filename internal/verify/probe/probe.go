package probe

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// PodGroup is a job as Volcano sees it. Simulations derive it from the job's PodSets.
type PodGroup struct {
	MinMember     int32
	MinTaskMember []int32 // by PodSet
	MinResources  topology.Resources
	Running       bool // the phase of an admitted job; otherwise Inqueue
}

// Session receives what a Volcano session leaves no trace of.
type Session interface {
	// PodGroup replaces the parts of a derived PodGroup that a job cannot express.
	PodGroup(job int32, derived PodGroup) PodGroup
	Deserved(queue int32, amounts [topology.NumResources]float64)
	// Decided reports a pod as "held" or "pipelined", or as a victim of "preempt" or "reclaim".
	Decided(pod, node int32, outcome string)
}

// Volcano is the Binder of the policy volcano.
type Volcano interface {
	sim.Binder
	Attach(Session)
}

// Shim stands for YuniKorn's Kubernetes shim.
type Shim interface {
	MinMember(set int32) int32 // placeholders of a task group
	Hard(job int32) bool       // the gang scheduling style
	Sent(pod int32) bool       // whether the scheduler was told of a pending pod
}

// Application is the state of a job in YuniKorn.
type Application struct {
	State, Rejection string
	Timer            bool
	Pending          []int32 // asks, by PodSet
}

// YuniKorn is the Binder of the policy yunikorn.
type YuniKorn interface {
	sim.Binder
	Attach(Shim)
	Application(job int32) Application
	// FireTimer makes a job's placeholder timer due, if it is armed.
	FireTimer(job int32)
}
