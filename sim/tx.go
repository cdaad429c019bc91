package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// Tx is the transaction through which a policy changes the cluster. Operations show in the View at
// once and take effect on Commit. A cycle must commit or roll back all of them. Misuse panics with
// an *InvariantError.
type Tx struct {
	View
	ops               []op
	simulatedRemovals int64                // open SimulateRemoval calls
	simulatedUsage    topology.Resources   // sum of open SimulateUsage calls
	gain              []topology.Resources // by node: evicted minus pipelined requests; nil before the first
	placeholders      int                  // of all PodSets
	checksQuota       bool                 // the Admitter is a user's
	log               extension.Log
}

// Mark is a savepoint.
type Mark int

// op is one tentative change, as a plain record, so that undoing it needs no closure.
type op struct {
	kind opKind
	a, b int32
	at   int64
}

type opKind uint8

const (
	opAdmit opKind = iota
	opReduce
	opAssignFlavors
	opAssign
	opAssume
	opHold
	opEvict
	opEvictGroup
	opPipeline
	opNominate
	opEvictPod
)

// withoutQuota, as op.at, marks an admission for which the queue lacks quota or is not charged.
const withoutQuota = 1

// Savepoint marks the present state of the transaction.
func (tx *Tx) Savepoint() Mark { return Mark(len(tx.ops)) }

// Rollback undoes every operation since the mark, newest first.
func (tx *Tx) Rollback(m Mark) {
	for i := len(tx.ops) - 1; i >= int(m); i-- {
		tx.e.undo(tx.ops[i])
	}
	tx.ops = tx.ops[:m]
}

// Admit reserves quota for a queued job's whole request, in each group's first flavor.
func (tx *Tx) Admit(j int32) {
	jb := &tx.e.jobs[j]
	jb.holds = tx.e.quota.AppendFirst(jb.holds[:0], jb.queue, tx.e.total(j))
	tx.AdmitUsing(j, jb.holds)
}

// AdmitUsing reserves the given quota. usage must not change while the job holds it.
func (tx *Tx) AdmitUsing(j int32, usage []quota.Item) {
	tx.e.must(tx.e.jobs[j].state == Queued, "admit a job that is not queued")
	admit := op{kind: opAdmit, a: j}
	if tx.lacksQuota(j, usage) {
		admit.at = withoutQuota
	}
	tx.e.jobs[j].holds = usage
	tx.e.charge(j)
	tx.do(admit)
}

// Reduce limits the next Admit and the barrier to n pods of a PodSet: partial admission.
func (tx *Tx) Reduce(set, n int32) {
	st := &tx.e.sets[set]
	tx.e.must(tx.e.jobs[st.job].state == Queued && n > 0 && n <= st.full, "reduce a PodSet that cannot be")
	tx.do(op{kind: opReduce, a: set, b: st.count, at: int64(st.min)})
	tx.e.grant(set, n, n)
}

// AssignFlavors restricts a PodSet, in the next Admit, to the nodes of a bit set of flavors.
func (tx *Tx) AssignFlavors(set int32, flavors uint64) {
	st := &tx.e.sets[set]
	tx.e.must(tx.e.jobs[st.job].state == Queued, "give flavors to a PodSet that is not queued")
	tx.do(op{kind: opAssignFlavors, a: set, at: int64(st.flavors)})
	tx.e.assignFlavors(set, flavors)
}

// AdmitFree admits a queued job without quota, as plain Kubernetes does.
func (tx *Tx) AdmitFree(j int32) {
	tx.e.must(tx.e.jobs[j].state == Queued, "admit a job that is not queued")
	tx.do(op{kind: opAdmit, a: j, b: 1, at: withoutQuota})
}

// Assign gives a pod of a queued job its node before the pod exists: the topology
// assignment. It is held in the Assigned plane as long as the job has quota.
func (tx *Tx) Assign(pod, node int32) {
	e := tx.e
	pd := e.pods.At(pod)
	e.must(!pd.assigned, "assign a pod twice")
	pd.assigned, pd.pin = true, node
	e.takeAssigned(pod, 1)
	tx.do(op{kind: opAssign, a: pod, b: node})
}

// AssignWithin is Assign to a domain above the host. The pod may bind to any node in it.
func (tx *Tx) AssignWithin(pod, domain int32) {
	e := tx.e
	pd := e.pods.At(pod)
	e.must(!pd.assigned, "assign a pod twice")
	pd.assigned, pd.within = true, domain
	e.takeAssigned(pod, 1)
	tx.do(op{kind: opAssign, a: pod, b: domain})
}

// Assume takes a node's resources for a pending pod. Commit binds it.
func (tx *Tx) Assume(pod, node int32) {
	e := tx.e
	e.must(e.pods.At(pod).state == PodPending, "assume a pod that is not pending")
	e.assume(pod, node)
	tx.do(op{kind: opAssume, a: pod, b: node})
}

// HoldUntil keeps an assumed pod from being bound by Commit: it holds its node without
// running until Bind, or gives it back at time t.
func (tx *Tx) HoldUntil(pod int32, t int64) {
	tx.e.must(tx.e.pods.At(pod).state == PodAssumed, "hold a pod that is not assumed")
	tx.do(op{kind: opHold, a: pod, at: t})
}

// Evict evicts an admitted job on Commit. Its nodes and quota show as free until then.
func (tx *Tx) Evict(j int32, c Cause) { tx.evict(opEvict, j, c, noPreemptor) }

// EvictFor is Evict with CausePreempted. Verdicts and explanations name the preemptor, a job.
func (tx *Tx) EvictFor(victim, preemptor int32) { tx.evict(opEvict, victim, CausePreempted, preemptor) }

// EvictGroupFor is EvictFor by a scheduler that deletes the pods instead of suspending the job, as kube-scheduler does with a whole
// PodGroup. Each bound pod counts towards the job's BackoffLimit.
func (tx *Tx) EvictGroupFor(victim, preemptor int32) {
	tx.evict(opEvictGroup, victim, CausePreempted, preemptor)
}

func (tx *Tx) evict(kind opKind, j int32, c Cause, preemptor int32) {
	tx.e.must(tx.e.jobs[j].state == Admitted, "evict a job that is not admitted")
	tx.e.simulateEviction(j, -1)
	tx.do(op{kind: kind, a: j, b: int32(c), at: int64(preemptor)})
}

func (tx *Tx) do(o op) { tx.ops = append(tx.ops, o) }

func (tx *Tx) mustBeClean() {
	tx.e.must(len(tx.ops) == 0 && tx.simulatedRemovals == 0 && tx.simulatedUsage == topology.Resources{}, "a cycle ended with an open transaction")
}

func (e *Engine) undo(o op) {
	switch o.kind {
	case opAdmit:
		if o.b == 0 {
			e.uncharge(o.a)
		}
	case opReduce:
		e.grant(o.a, o.b, int32(o.at))
	case opAssignFlavors:
		e.assignFlavors(o.a, uint64(o.at))
	case opAssign:
		e.unassignPod(o.a)
	case opAssume:
		e.unassume(o.a)
		e.pods.At(o.a).state = PodPending
	case opEvict, opEvictGroup:
		e.simulateEviction(o.a, 1)
	case opPipeline:
		e.pipeline(o.a, o.b)
	case opNominate:
		e.nominate(o.a, o.b)
	case opEvictPod:
		e.planEviction(o.a, o.b, -1)
	}
}

// Commit applies the operations in order.
func (tx *Tx) Commit() {
	e := tx.e
	for _, o := range tx.ops {
		if o.kind == opHold {
			e.hold(o.a, o.at)
		}
	}
	for _, o := range tx.ops {
		switch o.kind {
		case opAdmit:
			if tx.checksQuota && o.at == withoutQuota {
				tx.log.ExceedsQuota = true
			}
			e.admitted(o.a)
		case opAssign:
			e.observePod(ObservedAssignment, o.a, e.pods.At(o.a).pin)
		case opAssume:
			if !e.pods.At(o.a).held {
				e.bindAssumed(o.a)
			}
		case opEvict:
			e.simulateEviction(o.a, 1)
			e.jobs[o.a].preemptor = int32(o.at)
			e.evict(o.a, Cause(o.b))
		case opEvictGroup:
			e.simulateEviction(o.a, 1)
			e.jobs[o.a].preemptor = int32(o.at)
			e.deleteGroup(o.a)
		case opPipeline:
			e.pipeline(o.a, -1)
		case opEvictPod:
			e.commitEviction(o.a, o.b, int32(o.at))
		}
	}
	tx.ops = tx.ops[:0]
}

// unusedQuota is quota that is reserved for pods that are not bound.
type unusedQuota struct {
	rate int64          // milli-GPU
	sum  ledger.Uint128 // milli-GPU x ns
}

func (e *Engine) charge(j int32) {
	jb := &e.jobs[j]
	jb.charged = true
	e.quota.UseAll(jb.queue, jb.holds)
	e.unusedQuota.rate += e.total(j)[topology.GPU]
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		e.sets[s].charged = e.sets[s].count
	}
	e.count(j, ChargedGPUs, jb.charge(e.quota))
}

func (e *Engine) uncharge(j int32) {
	jb := &e.jobs[j]
	jb.charged = false
	e.quota.FreeAll(jb.queue, jb.holds)
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		e.unusedQuota.rate -= int64(e.sets[s].charged) * e.sets[s].request[topology.GPU]
	}
	e.count(j, ChargedGPUs, -jb.charge(e.quota))
}

// charge is the milli-GPU of the quota that a job holds.
func (jb *job) charge(t *quota.Tree) (sum int64) {
	for _, it := range jb.holds {
		if t.Resource(it.FR) == int(topology.GPU) {
			sum += it.Amount
		}
	}
	return sum
}

// assume reserves a node's resources for a pod without binding it.
func (e *Engine) assume(p, node int32) { e.assumeGPUs(p, node, 0) }

func (e *Engine) assumeGPUs(p, node int32, gpus devices.Mask) {
	pd := e.pods.At(p)
	pd.state = PodAssumed
	e.occupy(pd, node, gpus)
	e.reserve(pd.job, node, e.sets[pd.set].request[topology.GPU])
}

// occupy takes a node's resources for a pod or a placeholder, and vacate gives them back.
func (e *Engine) occupy(pd *pod, node int32, gpus devices.Mask) {
	pd.node = node
	e.allocations.touch(pd.job)
	e.allocateGPUs(pd, node, gpus)
	e.takePod(Physical, node, pd.set, 1)
	e.must(!e.oversubscribed(node) && !e.nodes.cordoned[node], "a node was given more than it has")
}

func (e *Engine) vacate(pd *pod) {
	st := &e.sets[pd.set]
	e.allocations.touch(pd.job)
	e.takePod(Physical, pd.node, pd.set, -1)
	e.releaseGPUs(pd.node, pd.gpus, st.ask.Milli)
	pd.node = -1
}

// unassume gives an assumed pod's node back. The caller sets the pod's state.
func (e *Engine) unassume(p int32) {
	pd := e.pods.At(p)
	e.reserve(pd.job, pd.node, -e.sets[pd.set].request[topology.GPU])
	e.vacate(pd)
	e.clearHold(pd)
}

func (e *Engine) clearHold(pd *pod) {
	if pd.held {
		pd.held = false
		e.sets[pd.set].held--
	}
}

func (e *Engine) reserve(j, node int32, milli int64) {
	if m := e.nodes.model[node]; m >= 0 {
		e.reserved[m] += milli
		e.countAssumed(node, m, milli)
		e.idle.claim(j, m, milli)
	}
}

func (e *Engine) oversubscribed(node int32) bool {
	for _, f := range e.nodes.planes[Physical].free[node] {
		if f < 0 {
			return true
		}
	}
	if e.extended.names != nil && slices.Min(e.extended.at(Physical, e.cfg.Cluster.HostDomain(node))) < 0 {
		return true
	}
	return e.nodes.down[node]
}

// bindAssumed accepts a node that was cordoned during a hold: only the filters look at cordons.
func (e *Engine) bindAssumed(p int32) {
	pd := e.pods.At(p)
	node := pd.node
	e.must(!e.oversubscribed(node), "a node was given more than it has")
	e.clearHold(pd)
	e.reserve(pd.job, node, -e.sets[pd.set].request[topology.GPU])
	e.bindPod(p, node)
}

// unassign ends the topology assignment of a job.
func (e *Engine) unassign(j int32) {
	jb := &e.jobs[j]
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		e.unassignPod(p)
	}
}

func (e *Engine) unassignPod(p int32) {
	pd := e.pods.At(p)
	if !pd.assigned {
		return
	}
	st := &e.sets[pd.set]
	e.takeAssigned(p, -1)
	pd.assigned, pd.pin, pd.within = false, st.pinned, -1
}

// takeAssigned adds a pod to the node or domain of its assignment, or removes it if by is -1.
func (e *Engine) takeAssigned(p int32, by int64) {
	pd := e.pods.At(p)
	if pd.within >= 0 {
		e.takeWithin(Assigned, pd.within, e.sets[pd.set].request.Times(by))
		e.takeExtended(Assigned, pd.within, &e.sets[pd.set], by)
		return
	}
	e.takePod(Assigned, pd.pin, pd.set, by)
}

func (e *Engine) takeWithin(p Plane, domain int32, r topology.Resources) {
	held := &e.nodes.inDomain[p]
	if *held == nil {
		*held = make([]topology.Resources, len(e.cfg.Cluster.Domains))
	}
	(*held)[domain] = (*held)[domain].Plus(r)
}

// must panics when an invariant is broken; the command line turns the panic into a
// report with seed, digest, time and a command to reproduce.
func (e *Engine) must(ok bool, what string) {
	if !ok {
		panic(&InvariantError{What: what, Seed: e.cfg.Seed, Digest: e.digest, Time: e.now, Policy: e.policy.Name})
	}
}

// InvariantError is the value with which the engine panics when an invariant breaks.
type InvariantError struct {
	What   string
	Seed   uint64
	Digest Digest
	Time   int64
	Policy string
}

// Error names the invariant.
func (b *InvariantError) Error() string { return "invariant broken: " + b.What }
