package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
)

// operators divides the gangs among those who look after them. Under ResourceQuotas each namespace has its own operator,
// because a single one would keep a team's gangs suspended while an older gang of another team waits for that team's quota.
// The operator of the cluster then steps in only where gangs keep each other from nodes.
type operators struct {
	cluster    operator
	namespaces []operator // by queue; nil without ResourceQuotas

	// isDeferring says that the operator of the cluster has seen overdue gangs, and has left them to their namespaces.
	isDeferring bool
}

func (all *operators) addNamespaces(queues int) { all.namespaces = make([]operator, queues) }

// of returns the operators who look after the jobs of a queue.
func (all *operators) of(queue int32) []*operator {
	if all.namespaces == nil {
		return []*operator{&all.cluster}
	}
	return []*operator{&all.namespaces[queue], &all.cluster}
}

// callFor makes the operators of a queue review their gangs.
func (all *operators) callFor(queue int32) {
	for _, o := range all.of(queue) {
		o.reviewDue = true
	}
}

func (all *operators) callAll() {
	all.cluster.reviewDue = true
	for i := range all.namespaces {
		all.namespaces[i].reviewDue = true
	}
}

func (all *operators) interventions() int {
	sum := all.cluster.interventions
	for i := range all.namespaces {
		sum += all.namespaces[i].interventions
	}
	return sum
}

// informOperator follows a transition of a job, so that no instant has to ask about the awaited gangs of all namespaces.
func (e *Engine) informOperator(j int32) {
	if e.operators.namespaces == nil {
		return
	}
	if o := &e.operators.namespaces[e.jobs[j].queue]; o.awaited == j {
		o.hasNews = true
	}
}

// isSuspended reports whether an operator keeps an evicted job out of its queue.
func (e *Engine) isSuspended(j int32) bool {
	return slices.ContainsFunc(e.operators.of(e.jobs[j].queue), func(o *operator) bool { return o.keepsSuspended(j) })
}

// isSuspendedForQuota reports whether that is the operator of a namespace with a ResourceQuota.
func (e *Engine) isSuspendedForQuota(j int32) bool {
	ns := e.namespaceOf(j)
	return ns != nil && e.jobs[j].state == Backoff && e.operators.namespaces[ns.queue].keepsSuspended(j)
}

// reviewGangs makes one review that is due, and reports whether there was any. The namespaces come first, since
// their remedy harms no other team.
func (e *Engine) reviewGangs() bool {
	if !e.suspendsGangs() {
		return false
	}

	all := &e.operators
	for queue := range all.namespaces {
		o := &all.namespaces[queue]
		mayBeDue := o.reviewDue || o.hasNews
		o.hasNews = false
		if mayBeDue && e.isReviewDue(o) {
			e.review(o, e.incompleteGangs(func(jb *job) bool { return int(jb.queue) == queue }))
			return true
		}
	}

	hasDeferredInVain := all.isDeferring && e.isAtStandstill()
	if !hasDeferredInVain && !e.isReviewDue(&all.cluster) {
		return false
	}
	all.isDeferring = false
	e.review(&all.cluster, e.incompleteGangs((*job).competesForNodes))
	return true
}

// noteHeldQuota watches a gang that has some pods, while a ResourceQuota refuses the others. The scheduler binds none of them, so
// the gang holds no node. But its pods count against the quota, which two such gangs can split so that neither ever starts.
func (e *Engine) noteHeldQuota(j int32) {
	jb := &e.jobs[j]
	if jb.refusedSets == 0 {
		jb.holdsQuota = false
		return
	}
	if jb.holdsQuota || !e.suspendsGangs() || e.policy.NoGangs && !podsets.InNativeGroup(jb.template) {
		return
	}

	for p := jb.podBase; p < jb.podBase+jb.slots && !jb.holdsQuota; p++ {
		jb.holdsQuota = e.pods.At(p).state == PodPending
	}
	if jb.holdsQuota {
		jb.quotaSince = e.now
		e.events.push(e.now+bindingTime, evNotice, j, jb.noticeGen) // the other may be overdue already
		e.events.push(e.now+e.cfg.Notice.After, evNotice, j, jb.noticeGen)
	}
}

// competesForNodes is false for a gang that holds no node and waits for its own team's quota.
func (jb *job) competesForNodes() bool { return jb.holding || jb.refusedSets == 0 }

// leavesToNamespaces reports whether an operator is that of the cluster, and need not separate some gangs.
func (e *Engine) leavesToNamespaces(o *operator, gangs []int32) bool {
	isAboveNamespaces := o == &e.operators.cluster && e.operators.namespaces != nil
	return isAboveNamespaces && !e.isAtStandstill() && e.completeInTurn(gangs)
}

// noteGrowingHold follows the binding of a pod. If its gang has been incomplete for a while, it may have taken
// a node on which a deferring operator has counted.
func (e *Engine) noteGrowingHold(j int32) {
	jb := &e.jobs[j]
	if e.operators.isDeferring && jb.holding && e.now-jb.holdingSince >= bindingTime {
		e.operators.cluster.reviewDue = true
	}
}

// isAtStandstill reports whether no job runs, and none is about to.
func (e *Engine) isAtStandstill() bool {
	hasActivePods := e.activity.running > 0 || e.activity.startingPods > 0 || e.terminating.live > 0
	if hasActivePods {
		return false
	}
	isScheduling := e.cycleDue(&e.admit) || e.cycleDue(&e.bind) || e.policy.Binder.Undecided()
	return !isScheduling && !e.changePendingUntil(e.now+longestRetryDelay)
}

// completeInTurn reports whether those of some gangs that hold nodes could complete one after another, once all other jobs have ended.
// It counts node by node, because free GPUs of another model, or scattered ones, complete no gang.
func (e *Engine) completeInTurn(gangs []int32) bool {
	free := slices.Clone(e.nodes.planes[Vacant].free)
	var holders []int32
	for _, j := range gangs {
		if e.jobs[j].holding {
			holders = append(holders, j)
			e.addBoundPods(free, j, -1)
		}
	}

	for len(holders) > 0 {
		next := slices.IndexFunc(holders, func(j int32) bool { return e.hasRoomToComplete(j, free) })
		if next < 0 {
			return false
		}
		e.addBoundPods(free, holders[next], 1)
		holders = slices.Delete(holders, next, next+1)
	}
	return true
}

// addBoundPods adds the requests of a job's bound pods, with a sign, to the amounts of their nodes.
func (e *Engine) addBoundPods(byNode []topology.Resources, j int32, sign int64) {
	jb := &e.jobs[j]
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		pd := e.pods.At(p)
		isBound := pd.state == PodStarting || pd.state == PodReady
		if isBound && !e.nodes.unschedulable(pd.node) {
			byNode[pd.node] = byNode[pd.node].Plus(e.sets[pd.set].request.Times(sign))
		}
	}
}

// hasRoomToComplete reports whether the pods that each PodSet of a job lacks fit into some free amounts of the nodes.
func (e *Engine) hasRoomToComplete(j int32, free []topology.Resources) bool {
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		st := &e.sets[s]
		if !e.podsFit(s, int64(st.min-st.bound-st.done), free) {
			return false
		}
	}
	return true
}
