package sim

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// The operations in this file plan with resources that terminating pods still use. Rollback undoes
// all of them.

// addGain changes a node's FutureIdle.
func (e *Engine) addGain(node int32, r topology.Resources) {
	if e.tx.gain == nil {
		e.tx.gain = make([]topology.Resources, len(e.cfg.Cluster.Nodes))
	}
	e.tx.gain[node] = e.tx.gain[node].Plus(r)
}

// Pipeline takes a pending pod's request from a node's FutureIdle, or gives it back if node is -1.
// As in a session of Volcano, the claim ends with the transaction and the pod stays pending.
func (tx *Tx) Pipeline(pod, node int32) {
	tx.e.must(tx.e.pods.At(pod).state == PodPending, "pipeline a pod that is not pending")
	tx.do(op{kind: opPipeline, a: pod, b: tx.e.pipeline(pod, node)})
}

func (e *Engine) pipeline(pod, node int32) (before int32) {
	pd := e.pods.At(pod)
	if before = pd.pipelined; before >= 0 {
		e.addGain(before, e.sets[pd.set].request)
	}
	if pd.pipelined = node; node >= 0 {
		e.addGain(node, e.sets[pd.set].request.Times(-1))
	}
	return before
}

// NominatePod is a Nominate that Rollback undoes.
func (tx *Tx) NominatePod(pod, node int32) {
	tx.do(op{kind: opNominate, a: pod, b: tx.e.pods.At(pod).nominated})
	tx.e.nominate(pod, node)
}

// EvictPod is a Preempt that takes effect on Commit. Until then the pod's request adds to its
// node's FutureIdle.
func (tx *Tx) EvictPod(pod int32) { tx.EvictPodFor(pod, noPreemptor) }

// EvictPodFor is EvictPod with the job that preempts, which verdicts and explanations name.
func (tx *Tx) EvictPodFor(pod, preemptor int32) {
	e := tx.e
	state := e.pods.At(pod).state
	e.must(state == PodStarting || state == PodReady, "evict a pod that is not bound")
	e.must(!e.pods.At(pod).evicted, "evict a pod twice")
	e.planEviction(pod, e.pods.At(pod).node, 1)
	tx.do(op{kind: opEvictPod, a: pod, b: e.pods.At(pod).node, at: int64(preemptor)})
}

func (e *Engine) planEviction(pod, node int32, sign int64) {
	pd := e.pods.At(pod)
	pd.evicted = sign > 0
	e.addGain(node, e.sets[pd.set].request.Times(sign))
}

// commitEviction preempts a pod, unless its job was evicted first. The pods that a job loses in one
// instant are one eviction to the livelock detector.
func (e *Engine) commitEviction(pod, node, preemptor int32) {
	e.planEviction(pod, node, -1)
	if e.pods.At(pod).node != node {
		return
	}
	repeated := e.preemptPod(pod, preemptor)
	if j := e.pods.At(pod).job; e.jobs[j].evictedAt[2] != e.now {
		e.countEviction(j, repeated)
	}
}

// FutureIdle returns what a node has free once its terminating and evicted pods are gone and its
// pipelined pods are bound.
func (v View) FutureIdle(node int32) topology.Resources {
	if v.Unschedulable(node) {
		return topology.Resources{}
	}
	idle := v.Free(Physical)[node].Plus(v.Releasing(node))
	if gain := v.e.tx.gain; gain != nil {
		idle = idle.Plus(gain[node])
	}
	return idle
}

// FitsFutureIdle reports whether a pod of a PodSet may use a node and fits into its FutureIdle.
func (v View) FitsFutureIdle(set, node int32) bool {
	st, idle := &v.e.sets[set], v.FutureIdle(node)
	return st.request.FitsIn(&idle) && (st.pinned < 0 || st.pinned == node) &&
		v.Counts(Empty, st.shape)[v.Cluster().HostDomain(node)] > 0 &&
		(st.extended == nil || v.fitsFutureExtended(set, node)) &&
		(v.e.gpus == nil || v.e.fitsFutureDevices(st, node))
}

// fitsFutureExtended replays the plan on a copy of a node's extended resources.
func (v View) fitsFutureExtended(set, node int32) bool {
	e, idle := v.e, slices.Clone(v.FreeExtended(Physical, v.Cluster().HostDomain(node)))
	for i := range e.terminating.all {
		if s := &e.terminating.all[i]; s.node == node {
			idle.Add(v.Extended(s.set), 1)
		}
	}
	var pipelined []int32 // a pod may be in the log more than once
	for _, o := range e.tx.ops {
		switch {
		case o.kind == opEvictPod && o.b == node:
			idle.Add(v.Extended(v.SetOf(o.a)), 1)
		case o.kind == opPipeline && e.pods.At(o.a).pipelined == node && !slices.Contains(pipelined, o.a):
			idle.Add(v.Extended(v.SetOf(o.a)), -1)
			pipelined = append(pipelined, o.a)
		}
	}
	return v.Extended(set).CountIn(idle) > 0
}

// fitsFutureDevices replays the plan on a copy of a node's GPUs, whose free parts do not add up.
func (e *Engine) fitsFutureDevices(st *set, node int32) bool {
	gpus := e.gpus[node]
	for i := range e.terminating.all {
		if s := &e.terminating.all[i]; s.node == node {
			gpus.Take(s.gpus, -s.milli)
		}
	}
	for _, o := range e.tx.ops {
		switch {
		case o.kind == opEvictPod && o.b == node:
			gpus.Take(e.pods.At(o.a).gpus, -e.sets[e.pods.At(o.a).set].ask.Milli)
		case o.kind == opPipeline && e.pods.At(o.a).pipelined == node:
			ask := e.sets[e.pods.At(o.a).set].ask
			if !gpus.Fits(ask) {
				return false
			}
			gpus.Take(gpus.Best(ask), ask.Milli)
		}
	}
	return gpus.Fits(st.ask)
}
