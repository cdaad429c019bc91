package sim

import "github.com/gangplan/gangplan/topology"

// Deprecated: use [ActionKind].
type Deed = ActionKind

// Deprecated: use [Observer].
type Witness = Observer

// Deprecated: use [Observation].
type Sight = Observation

// Deprecated: use [ObservationKind].
type SightKind = ObservationKind

// Deprecated: use [TerminatingPod].
type Leaving = TerminatingPod

// Deprecated: use [InvariantError].
type Broken = InvariantError

// Deprecated: use [Bottleneck].
type Place = Bottleneck

// Deprecated: use [AdmissionFairSharing].
type UsageFairness = AdmissionFairSharing

// Deprecated: use the Observed constants.
const (
	SawCreated     = ObservedPodCreated
	SawAttempt     = ObservedAttempt
	SawAssigned    = ObservedAssignment
	SawGone        = ObservedPodTerminated
	SawReleased    = ObservedQuotaReleased
	SawQueued      = ObservedWorkloadCreated
	SawUnsuspended = ObservedJobUnsuspended
	SawFinished    = ObservedJobComplete
)

// Deprecated: use the Bottleneck constants.
const (
	PlaceNone   = BottleneckNone
	PlaceNVLink = BottleneckNVLink
	PlaceNIC    = BottleneckNIC
	PlaceTier1  = BottleneckTier1
	PlaceTier2  = BottleneckTier2
	PlaceTier3  = BottleneckTier3
	NumPlaces   = NumBottlenecks
)

// Deprecated: use [PodTerminating].
const PodLeaving = PodTerminating

// Deprecated: use [Tx.SimulateRemoval].
func (tx *Tx) Imagine(j int32, gone bool) { tx.SimulateRemoval(j, gone) }

// Deprecated: use [Tx.AssignFlavors].
func (tx *Tx) Give(set int32, flavors uint64) { tx.AssignFlavors(set, flavors) }

// Deprecated: use [View.AssignedFlavors].
func (v View) Given(set int32) uint64 { return v.AssignedFlavors(set) }

// Deprecated: use [View.NodesWithImage].
func (v View) Having(image int32) []int32 { return v.NodesWithImage(image) }

// Deprecated: use [View.Unschedulable].
func (v View) Closed(node int32) bool { return v.Unschedulable(node) }

// Deprecated: use [View.PodsWithoutRequests].
func (v View) Unasked(node int32) (cpu, memory int64) { return v.PodsWithoutRequests(node) }

// Deprecated: use [View.EachTerminating].
func (v View) EachLeaving(f func(l *TerminatingPod)) { v.EachTerminating(f) }

// Deprecated: use [View.AdmissionFairSharing].
func (v View) UsageFairness() *AdmissionFairSharing { return v.AdmissionFairSharing() }

// Deprecated: use [View.Excludes].
func (v View) Bars(filter, node int32) bool { return v.Excludes(filter, node) }

// Deprecated: use [View.Observed].
func (v View) Watched() bool { return v.Observed() }

// Deprecated: use [View.ReportAttempt].
func (v View) Tried(pod int32, at int64) { v.ReportAttempt(pod, at) }

// Deprecated: use [Tx.SimulateUsage], inside [View.DryRun] where there is no transaction.
func (v View) Pretend(p Plane, domain int32, r topology.Resources) {
	v.e.tx.SimulateUsage(p, domain, r)
}

// Defer stores a reason for [View.Deferred].
//
// Deprecated: the ledger does not read it. Return the reason from [Controller.Why].
func (tx *Tx) Defer(j int32, r Reason) { tx.e.jobs[j].deferred = r }

// Deferred returns the reason that [Tx.Defer] stored.
//
// Deprecated: keep the reason in the controller.
func (v View) Deferred(j int32) Reason { return v.e.jobs[j].deferred }
