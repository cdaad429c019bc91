package sim

import (
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// Inspect returns the state between two calls of Step, and the time of the next event in ns, or
// Never. The state lasts until then, or for good if Step returns false.
func (e *Engine) Inspect() (v View, until int64) {
	e.isInspected = true
	e.dropStaleEvents()
	return e.tx.View, e.events.peek()
}

// JobStatus is what a job is doing between two instants.
type JobStatus struct {
	Running            bool   // its start barrier holds, or its remaining pods are completing
	Reason             Reason // why it, or one of its pods, is pending; ReasonNone if nothing is
	Pods, Bound, Ready int32  // without completed pods
	PodsReady          bool   // the condition of its Workload
	RequeueAt          int64  // end of the backoff of its last eviction, ns
}

// Status asks the policy about a job, whether or not GPUs are free. It is for the View of
// Engine.Inspect; a controller must not call it.
func (v View) Status(j int32) JobStatus {
	e, jb := v.e, &v.e.jobs[j]
	s := JobStatus{Pods: jb.pods - jb.done, Bound: jb.bound, Ready: jb.ready, PodsReady: jb.podsReady,
		RequeueAt: jb.requeueAt}
	switch {
	case jb.state == Queued || jb.state == Backoff:
		until := e.claimsUntil // whyQueued would make the engine keep an instant
		s.Reason = e.whyQueued(j)
		e.claimsUntil = until
	case jb.state != Admitted:
		return s
	case jb.running || jb.roles != nil && jb.roles.workDone:
		s.Running = true
		return s
	case s.Bound >= s.Pods:
		return s
	default:
		s.Reason = e.whyUnbound(j)
	}
	if s.Reason = e.refineReason(j, s.Reason); s.Reason == ReasonNone {
		s.Reason = ReasonLatency
	}
	// Every retry would otherwise interrupt a long wait for GPUs, although it cannot succeed.
	if s.Reason == ReasonLatency && e.refineReason(j, ReasonShape) == ReasonInsufficient {
		s.Reason = ReasonInsufficient
	}
	return s
}

// Preemptor returns the job for which a job or one of its pods was last preempted, or -1 if the policy
// named none. A Recorder may call it for the transition that it receives.
func (v View) Preemptor(j int32) int32 { return v.e.jobs[j].preemptor }

// Spent returns the running time of a live job that is settled as kept or lost.
func (v View) Spent(j int32) ledger.Spent { return v.e.jobs[j].settled }

// Stall is the part of a running job's time that its communication wastes at present.
type Stall struct {
	GPUs                 int64 // milli-GPU that work
	Locality, Contention int64 // shares of the time, in units of 2^-32
}

// Stall returns zero for a job that does not run or that writes a checkpoint. It is for the View of
// Engine.Inspect.
func (v View) Stall(j int32) Stall {
	jb := &v.e.jobs[j]
	if !jb.running || jb.checkpointing || jb.rate == fullSpeed {
		return Stall{}
	}
	s := Stall{Locality: int64(fullSpeed - jb.unshared), Contention: int64(jb.unshared - jb.rate)}
	for _, milli := range v.e.runningGPUs(j) {
		s.GPUs += milli
	}
	return s
}

// Allocation is the part of a node that a pod, a placeholder or a reservation takes.
type Allocation struct {
	Job, Node int32 // Job is -1 for a node that is down
	GPUs      int64 // milli-GPU; 0 for a pod without any
	// Account is Running, Checkpoint, Starting, Held, Terminating, BlockedReserved or Down.
	Account ledger.Account
}

// AppendAllocations appends all allocations to a list. It takes time for every admitted job.
func (v View) AppendAllocations(list []Allocation) []Allocation {
	return v.AppendAllocationsOf(list, v.e.active)
}

// AppendAllocationsOf is AppendAllocations with the pods and placeholders of only some admitted jobs.
func (v View) AppendAllocationsOf(list []Allocation, jobs []int32) []Allocation {
	e := v.e
	for _, j := range jobs {
		list = e.appendPods(list, j)
	}
	return e.appendReserved(e.appendTerminating(e.appendDown(list)))
}

// AppendWithheld appends the idle GPUs in Absent and in the accounts of ledger.Withheld, with the
// Job -1. They are apart from AppendAllocations, whose accounts can index ledger.Rates.
func (v View) AppendWithheld(list []Allocation) []Allocation {
	for n := range v.e.nodes.status {
		if s := &v.e.nodes.status[n]; s.idleIn > ledger.Running {
			list = append(list, Allocation{-1, int32(n), v.e.idleGPUs(int32(n)), s.idleIn})
		}
	}
	return list
}

// appendPods appends the pods and placeholders that an admitted job has on nodes.
func (e *Engine) appendPods(list []Allocation, j int32) []Allocation {
	jb, placed := &e.jobs[j], e.jobs[j].bound
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		placed += e.sets[s].held
		for i := range e.tx.Placeholders(s) {
			list = append(list, Allocation{j, e.tx.PlaceholderNode(s, i), e.sets[s].request[topology.GPU], ledger.Held})
		}
	}
	for p := jb.podBase; placed > 0 && p < jb.podBase+jb.slots; p++ {
		pd, account := e.pods.At(p), ledger.Held
		switch {
		case pd.state < PodAssumed:
			continue
		case pd.state == PodAssumed:
			account = ledger.BlockedReserved
		case pd.state == PodStarting:
			account = ledger.Starting
		case pd.solo:
			account = ledger.Running
		case jb.running:
			account = jb.runAccount()
		}
		list = append(list, Allocation{j, pd.node, e.sets[pd.set].request[topology.GPU], account})
	}
	return list
}

func (e *Engine) appendDown(list []Allocation) []Allocation {
	for n, down := range e.nodes.down {
		if down && !e.nodes.status[n].absent {
			gpus := e.cfg.Cluster.Nodes[n].Allocatable[topology.GPU]
			list = append(list, Allocation{-1, int32(n), gpus, ledger.Down})
		}
	}
	return list
}

func (e *Engine) appendTerminating(list []Allocation) []Allocation {
	for i := 0; e.terminating.live > 0 && i < len(e.terminating.all); i++ {
		if s := &e.terminating.all[i]; s.node >= 0 {
			list = append(list, Allocation{s.job, s.node, s.request[topology.GPU], ledger.Terminating})
		}
	}
	return list
}

// appendReserved divides the free GPUs of each node among its current reservations.
func (e *Engine) appendReserved(list []Allocation) []Allocation {
	if modelsWith(e.reservations.byModel) == 0 {
		return list
	}
	taken := map[int32]int64{}
	for _, iv := range e.tx.Reservations() {
		if e.now < iv.From || e.now >= iv.To {
			continue
		}
		free := e.claimable(iv.Node) - taken[iv.Node]
		if milli := min(free, int64(iv.Pods)*e.sets[iv.Set].request[topology.GPU]); milli > 0 {
			taken[iv.Node] += milli
			list = append(list, Allocation{iv.Job, iv.Node, milli, ledger.BlockedReserved})
		}
	}
	return list
}
