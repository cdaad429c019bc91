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

// Placeholder reserves a node's resources for a pending pod until Swap.
//
// Deprecated: use [Tx.AddPlaceholder].
func (tx *Tx) Placeholder(pod, node int32) {
	tx.e.must(tx.e.pods.At(pod).state == PodPending, "a placeholder for a pod that is not pending")
	tx.e.assume(pod, node)
	tx.e.hold(pod, Never)
}

// Swap replaces a placeholder by a real pod of the same PodSet, which is bound in its
// place; the placeholder's own pod is pending again unless it is the same.
//
// Deprecated: use [Tx.RemovePlaceholder] and [Tx.Assume].
func (tx *Tx) Swap(placeholder, pod int32) {
	e := tx.e
	e.must(e.pods.At(placeholder).held && e.pods.At(placeholder).set == e.pods.At(pod).set, "swap a pod that is no placeholder of the same PodSet")
	node := e.pods.At(placeholder).node
	if placeholder != pod {
		e.endHold(placeholder)
		e.assume(pod, node)
	}
	e.pods.At(pod).gen++
	e.bindAssumed(pod)
}

// PlaceOnReleasing pipelines a pending pod: the engine binds it once terminating pods make room.
//
// Deprecated: use [Tx.Pipeline], which Rollback undoes.
func (tx *Tx) PlaceOnReleasing(pod, node int32) {
	e := tx.e
	e.must(e.pods.At(pod).state == PodPending, "place a pod that is not pending")
	if e.nodes.pipelined == nil {
		e.nodes.pipelined = make([][]placed, len(e.nodes.down))
	}
	e.nodes.pipelined[node] = append(e.nodes.pipelined[node], placed{pod, e.pods.At(pod).gen})
	e.bindPipelined(node)
}

// bindPipelined binds a node's pipelined pods in order while they fit, and drops stale ones.
func (e *Engine) bindPipelined(node int32) {
	if e.nodes.pipelined == nil {
		return
	}
	queue := e.nodes.pipelined[node]
	for len(queue) > 0 {
		p := queue[0].pod
		if pd := e.pods.At(p); pd.state == PodPending && pd.gen == queue[0].gen {
			if r := e.sets[pd.set].request; e.nodes.unschedulable(node) || !r.FitsIn(&e.nodes.planes[Physical].free[node]) ||
				e.gpus != nil && !e.gpus[node].Fits(e.sets[pd.set].ask) || e.extendedRoom(Physical, node, e.sets[pd.set].extended) == 0 {
				break
			}
			e.assume(p, node)
			e.bindAssumed(p)
			e.signalPod(PodDeleted, p)
		}
		queue = queue[1:]
	}
	e.nodes.pipelined[node] = queue
}

// Move takes a bound pod of a job to another node at once. If the job needs the pod, its
// progress since the last safe point is lost; the pod starts again there.
//
// Deprecated: use [Tx.EvictPod].
func (tx *Tx) Move(pod, node int32) {
	e := tx.e
	j := e.pods.At(pod).job
	e.must(e.pods.At(pod).state == PodStarting || e.pods.At(pod).state == PodReady, "move a pod that is not bound")
	e.buf.lost = append(e.buf.lost[:0], pod)
	e.breakBarrier(j, e.buf.lost, CausePreempted)
	e.removePod(pod, 0)
	e.chargePod(e.pods.At(pod).set)
	e.pods.At(pod).state = PodPending
	e.assume(pod, node)
	e.bindAssumed(pod)
	e.noteHolding(j)
}
