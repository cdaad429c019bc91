package sim

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A job with roles creates a PodSet once its dependencies hold, and completes pod by pod. A pod
// runs solo, on a timer of its own, if it is a task or if the gang's work is done. Completed pods
// stay completed after an eviction, as they do in a suspended Job.

// roleState is the state of a job with roles.
type roleState struct {
	workDone  bool
	solo      int32   // pods that run solo
	soloSince []int64 // by rank
}

// Gated reports whether a PodSet's pods are not created yet because it depends on another.
func (v View) Gated(set int32) bool { return v.e.sets[set].gated }

// Completed returns how many pods of a PodSet have completed before their job. Count includes them.
func (v View) Completed(set int32) int32 { return v.e.sets[set].done }

// BarrierPods returns how many pods of a PodSet the job's remaining work needs, gated or not.
func (v View) BarrierPods(set int32) int32 {
	if r := v.e.jobs[v.e.sets[set].job].roles; r != nil && r.workDone {
		return 0
	}
	return v.e.sets[set].min
}

// MinMember returns how many pods of a PodSet a PodGroup scheduler must place together, bound ones
// included. That is its part of the job's MinMember, or else of the barrier; 0 while it is gated.
func (v View) MinMember(set int32) int32 {
	st := &v.e.sets[set]
	jb, left := &v.e.jobs[st.job], v.e.template(st.job).MinMember
	switch {
	case st.gated || jb.roles != nil && jb.roles.workDone:
		return 0
	case left == 0:
		return st.min
	case v.e.dependent(set):
		return 0
	}
	for s := jb.setBase; s < set; s++ {
		if !v.e.dependent(s) {
			left -= v.e.sets[s].count
		}
	}
	return max(0, min(left, st.count)-st.done)
}

func (w *clusterState) spec(set int32) *workloads.PodSet {
	j := w.sets[set].job
	return &w.template(j).PodSets[set-w.jobs[j].setBase]
}

func (w *clusterState) dependent(set int32) bool {
	r := w.spec(set).Role
	return r != nil && len(r.After) > 0
}

// initialPods counts the pods that exist before any is ready.
func (e *Engine) initialPods(j int32) (pods int32) {
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		if !e.dependent(s) {
			pods += e.sets[s].full
		}
	}
	return pods
}

// lacksQuorum reports whether a gang scheduler would wait for pods that are never created.
func (e *Engine) lacksQuorum(j int32) bool {
	members := e.template(j).MinMember
	return members > 0 && (!e.policy.NoGangs || podsets.InNativeGroup(e.template(j))) && members > e.initialPods(j)
}

// createdAtStart reports whether the waves after an admission create a pod.
func (e *Engine) createdAtStart(p int32) bool {
	return e.granted(p) && (e.jobs[e.pods.At(p).job].roles == nil || !e.pods.At(p).done && !e.dependent(e.pods.At(p).set))
}

// beginRoles continues a job's roles in a new admission, which has quota for completed pods too.
func (e *Engine) beginRoles(j int32) {
	for p, end := e.tx.PodsOf(j); p < end; p++ {
		if e.pods.At(p).done {
			e.unassignPod(p)
		}
	}
	e.events.push(e.now, evReclaim, j, e.jobs[j].gen)
	e.rolesChanged(j)
}

// endRoles makes the dependencies hold anew in the next admission.
func (e *Engine) endRoles(j int32) {
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		e.sets[s].gated = e.dependent(s)
	}
}

// rolesChanged defers advanceRoles to an event, because the job may not end inside a transaction.
func (e *Engine) rolesChanged(j int32) { e.events.push(e.now, evRoles, j, e.jobs[j].gen) }

// advanceRoles finishes a job, or creates the PodSets whose dependencies hold.
func (e *Engine) advanceRoles(j int32) {
	jb := &e.jobs[j]
	if jb.firstStart >= 0 && e.ends(j, e.complete) {
		e.succeed(j)
		return
	}
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		if !e.sets[s].gated || slices.ContainsFunc(e.spec(s).Role.After, func(d workloads.Dependency) bool { return !e.holds(j, d) }) {
			continue
		}
		e.sets[s].gated = false
		e.claimChanged(j)
		at := e.now + e.cfg.Timing.ReadyLag + e.cfg.Timing.PodCreate
		for i := range e.sets[s].count {
			e.events.push(at, evReplace, e.tx.FirstPod(s)+i, jb.gen)
		}
	}
}

func (e *Engine) complete(set int32) bool { return e.sets[set].done == e.sets[set].count }

func (e *Engine) holds(j int32, d workloads.Dependency) bool {
	s := e.jobs[j].setBase + int32(e.template(j).PodSetIndex(d.PodSet))
	return e.complete(s) || !d.Complete && e.sets[s].ready+e.sets[s].done >= e.spec(s).ReadyPods()
}

// ends reports whether all PodSets that end a job are complete by the given test.
func (e *Engine) ends(j int32, complete func(set int32) bool) bool {
	all, named := true, false
	for s, end := e.tx.SetsOf(j); s < end; s++ {
		if r := e.spec(s).Role; r != nil && r.EndsJob && e.sets[s].count > 0 {
			if named = true; !complete(s) {
				return false
			}
		}
		all = all && complete(s)
	}
	return all || named
}

// outlivesWork handles the end of a gang's work if the job does not end with it, and reports that.
func (e *Engine) outlivesWork(j int32) bool {
	if e.ends(j, func(s int32) bool {
		r := e.spec(s).Role
		return e.complete(s) || r == nil || !r.IsTask() && r.Stagger == 0
	}) {
		return false
	}
	e.settle(j)
	e.stopRunning(j, ledger.Held)
	e.jobs[j].roles.workDone = true
	e.mayChangeWait(j)
	for p, end := e.tx.PodsOf(j); p < end; p++ {
		switch {
		case e.spec(e.pods.At(p).set).Role.IsTask():
		case e.pods.At(p).state == PodReady:
			e.startSolo(p)
		default:
			e.completePod(p)
		}
	}
	return true
}

// startSolo starts the timer of a ready pod, whose GPUs are held.
func (e *Engine) startSolo(p int32) {
	pd, jb := e.pods.At(p), &e.jobs[e.pods.At(p).job]
	pd.solo, jb.roles.soloSince[p-jb.podBase] = true, e.now
	jb.roles.solo++
	e.activity.running++
	e.account(p, ledger.Held, ledger.Running)
	at := e.now
	if r := e.spec(pd.set).Role; r != nil {
		ns := r.Duration.Or(0) + r.Stagger*int64(p-e.tx.FirstPod(pd.set))
		if e.sets[pd.set].request[topology.GPU] > 0 {
			ns = e.pace.On(jb.template, e.nodes.model[pd.node], ns)
		}
		at += ns
	}
	e.events.push(at, evPodComplete, p, pd.gen)
	e.noteHolding(pd.job)
}

// stopSolo returns the GPUs of a pod that runs solo to held. record is settlePart or losePart.
func (e *Engine) stopSolo(p int32, record func(*Engine, int32, *part)) {
	if pd := e.pods.At(p); pd.solo {
		e.recordSolo(p, record)
		e.account(p, ledger.Running, ledger.Held)
		pd.solo = false
		e.jobs[pd.job].roles.solo--
		e.activity.running--
	}
}

// recordSolo records a pod's solo time in stretches that no edge of the window divides.
func (e *Engine) recordSolo(p int32, record func(*Engine, int32, *part)) {
	pd, jb := e.pods.At(p), &e.jobs[e.pods.At(p).job]
	from, milli := jb.roles.soloSince[p-jb.podBase], e.sets[pd.set].request[topology.GPU]
	for _, to := range [...]int64{e.window.From, e.window.To, e.now} {
		if d := to - from; d > 0 && to <= e.now && milli > 0 {
			record(e, pd.job, &part{model: e.nodes.model[pd.node],
				Stretch: ledger.Stretch{From: from, Wall: d, Milli: milli, Useful: d, Unshared: d}})
			from = to
		}
	}
}

// completePod ends a pod for good. Its quota is reclaimed once the control plane has seen that.
func (e *Engine) completePod(p int32) {
	pd := e.pods.At(p)
	j, jb, st := pd.job, &e.jobs[pd.job], &e.sets[pd.set]
	e.claimChanged(j)
	e.stopSolo(p, (*Engine).settlePart)
	if pd.state == PodReady || pd.state == PodStarting {
		e.emit(Evict, j, p-jb.podBase, pd.node, 1)
	}
	e.removePod(p, 0)
	e.unassignPod(p)
	pd.done = true
	st.done++
	jb.done++
	e.count(j, WantedGPUs, -st.request[topology.GPU])
	if jb.bound+jb.done == jb.pods {
		e.leaveWaiting(j, &e.unbound)
	}
	e.noteSafeProgress(j)
	e.noteHolding(j)
	e.watchStatus(j)
	e.after(e.cfg.Timing.FinishLag, evReclaim, j)
	e.rolesChanged(j)
}
