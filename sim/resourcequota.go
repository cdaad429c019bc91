package sim

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/topology"
)

// resourceQuotas is the API server's admission of pods under Config.ResourceQuotas. It charges a pod to its namespace
// from the pod's creation until it is gone, also while it is pending or terminating, and refuses a pod that would exceed the
// limit. The job keeps its other pods. retries.go has what the Job controller does then.
type resourceQuotas struct {
	byQueue []*namespace // nil for a queue without a ResourceQuota, and empty if no queue has one
	changed []*namespace // those whose next retry must be planned again
	arena   *order.Arena // of the PodSets with refused pods
}

// A namespace is a queue with a ResourceQuota.
type namespace struct {
	queue    int32
	isListed [topology.NumResources]bool // the quota limits the resource
	limit    topology.Resources
	free     topology.Resources // negative after a cut of the quota

	backlogs  []*backlog
	retryAt   int64  // the time of its event, or Never
	gen       uint32 // of that event
	isChanged bool
}

func (e *Engine) startResourceQuotas() {
	if len(e.cfg.ResourceQuotas) == 0 || !e.policy.Namespaced {
		return
	}

	r := &e.resourceQuotas
	r.byQueue = make([]*namespace, len(e.cfg.Queues))
	r.arena = order.NewArena(len(e.sets))
	for _, queue := range e.cfg.ResourceQuotas {
		ns := &namespace{queue: queue, retryAt: Never}
		for resource := range ns.isListed {
			ns.isListed[resource] = e.quota.Lists(queue, resource) && !e.cfg.Check.Excluded[resource]
		}
		r.byQueue[queue] = ns
	}
	e.operators.addNamespaces(len(r.byQueue))
	e.readLimits()
}

// namespaceOf returns nil for a job that no ResourceQuota limits.
func (e *Engine) namespaceOf(j int32) *namespace {
	if e.resourceQuotas.byQueue == nil {
		return nil
	}
	return e.resourceQuotas.byQueue[e.jobs[j].queue]
}

// limitOf returns the most that a queue could use, borrowing included. A ResourceQuota knows neither flavors nor cohorts.
func (e *Engine) limitOf(ns *namespace) (limit topology.Resources) {
	for resource := range limit {
		for flavor := range int32(e.quota.Flavors()) {
			potential := e.quota.Potential(ns.queue, e.quota.Of(flavor, resource))
			limit[resource] += min(potential, Never-limit[resource]) // amounts that stand for no limit must not overflow
		}
	}
	return limit
}

// readLimits follows a change of any quota, which reaches the other queues of its cohort too.
func (e *Engine) readLimits() {
	for _, ns := range e.resourceQuotas.byQueue {
		if ns == nil {
			continue
		}
		limit := e.limitOf(ns)
		if limit == ns.limit {
			continue
		}

		used := ns.limit.Minus(ns.free)
		ns.limit = limit
		ns.free = limit.Minus(used)
		e.resourceQuotas.markChanged(ns)
		e.operators.callFor(ns.queue)
	}
}

// podCharge returns what one pod of a PodSet takes of the resources that a namespace limits.
func (e *Engine) podCharge(ns *namespace, set int32) topology.Resources {
	charge := e.spec(set).Charged().Request
	for resource, isListed := range ns.isListed {
		if !isListed {
			charge[resource] = 0
		}
	}
	return charge
}

// exceedsResourceQuota reports whether the pods that a job needs at once cannot exist together.
func (e *Engine) exceedsResourceQuota(j int32) bool {
	ns := e.namespaceOf(j)
	if ns == nil {
		return false
	}

	limit := e.limitOf(ns) // under atFullCapacity, this is more than ns.limit
	var atBarrier topology.Resources
	for set, end := e.tx.SetsOf(j); set < end; set++ {
		charge := e.podCharge(ns, set)
		atBarrier = atBarrier.Plus(charge.Times(int64(e.sets[set].min)))
		alone := charge.Times(e.fewestAtOnce(set))
		if !alone.FitsIn(&limit) {
			return true
		}
	}
	return !atBarrier.FitsIn(&limit)
}

// hasQuotaFor reports whether the API server would create a pod of a PodSet now.
func (e *Engine) hasQuotaFor(set int32) bool {
	ns := e.namespaceOf(e.sets[set].job)
	if ns == nil {
		return true
	}
	charge := e.podCharge(ns, set)
	return charge.FitsIn(&ns.free)
}

// chargePod counts a new pod of a PodSet.
func (e *Engine) chargePod(set int32) {
	if ns := e.namespaceOf(e.sets[set].job); ns != nil {
		ns.free = ns.free.Minus(e.podCharge(ns, set))
		e.sets[set].attemptEnd = e.now + shortestRetryDelay
	}
}

// refundPod returns the quota of a pod that is gone. Its job may have ended.
func (e *Engine) refundPod(set int32) {
	if ns := e.namespaceOf(e.sets[set].job); ns != nil {
		ns.free = ns.free.Plus(e.podCharge(ns, set))
		e.resourceQuotas.markChanged(ns)
	}
}

func (r *resourceQuotas) markChanged(ns *namespace) {
	if !ns.isChanged {
		ns.isChanged = true
		r.changed = append(r.changed, ns)
	}
}
