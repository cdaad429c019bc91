package sim

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
)

// PodsOn returns the starting and ready pods of a node, in no order and valid until the next
// change. From the first call on, Changes also reports a node on which a pod starts terminating.
func (v View) PodsOn(node int32) []int32 {
	e := v.e
	if e.boundOn == nil {
		e.boundOn = make([][]int32, len(e.cfg.Cluster.Nodes))
		for _, j := range e.active {
			for p, end := v.PodsOf(j); p < end; p++ {
				if pd := e.pods.At(p); pd.state == PodStarting || pd.state == PodReady {
					e.boundOn[pd.node] = append(e.boundOn[pd.node], p)
				}
			}
		}
	}
	return e.boundOn[node]
}

// listPod keeps PodsOn current, in a run that uses it.
func (w *clusterState) listPod(p, node int32, bound bool) {
	if w.boundOn == nil {
		return
	}
	if pods := w.boundOn[node]; bound {
		w.boundOn[node] = append(pods, p)
	} else {
		pods[slices.Index(pods, p)] = pods[len(pods)-1]
		w.boundOn[node] = pods[:len(pods)-1]
	}
	w.nodes.planes[Physical].index.Touch(node)
}

// physical holds all that the Physical plane knows about the nodes.
type physical struct {
	plane
	extended        []int64
	gpus            []devices.Set
	gpuPods         [][gpuKinds]uint16
	withoutRequests [][2]int32
}

func (w *clusterState) physical() physical {
	return physical{w.nodes.planes[Physical], w.extended.free[Physical], w.gpus, w.gpuPods, w.withoutRequests}
}

func (w *clusterState) setPhysical(p physical) {
	w.nodes.planes[Physical], w.extended.free[Physical] = p.plane, p.extended
	w.gpus, w.gpuPods, w.withoutRequests = p.gpus, p.gpuPods, p.withoutRequests
}

func (p physical) clone() physical {
	free, gpus := slices.Clone(p.free), slices.Clone(p.gpus)
	return physical{plane{slices.Clone(p.used), free, p.index.Over(free, gpus)},
		slices.Clone(p.extended), gpus, slices.Clone(p.gpuPods), slices.Clone(p.withoutRequests)}
}

// PlaneCopy is the memory of WithoutLowerPriority for one run. The zero value is ready for use.
type PlaneCopy struct {
	physical
	priority int32
	seen     int             // position in the change log of the Physical plane
	valid    []priorityRange // by node: the priorities for which its copy is right
}

// priorityRange is (above, upTo]. The zero value is empty.
type priorityRange struct{ above, upTo int32 }

// WithoutLowerPriority is DryRun with the Physical plane replaced by a copy that lacks the bound
// pods below a priority, and the listed held pods. Only the nodes that differ from the last use of
// c are copied. The copy has its own log for Changes. No SimulateRemoval may be open.
func (v View) WithoutLowerPriority(priority int32, held []int32, c *PlaneCopy, f func(tx *Tx)) {
	e, actual := v.e, v.e.physical()
	e.must(e.tx.simulatedRemovals == 0, "copy a plane during a simulated removal")
	if c.index == nil {
		c.physical, c.seen, c.valid = actual.clone(), -1, make([]priorityRange, len(actual.used))
	}
	e.setPhysical(c.physical)
	defer e.setPhysical(actual)
	c.sync(v, &actual, priority)
	for _, p := range held {
		e.subtractPod(e.pods.At(p))
	}
	v.DryRun(f)
	for _, p := range held {
		v.copyNode(&actual, v.NodeOf(p), priority)
	}
}

// sync copies the nodes that changed, or that have pods between the last priority and this one.
func (c *PlaneCopy) sync(v View, actual *physical, priority int32) {
	changed, now, ok := actual.index.Since(c.seen)
	if !ok {
		clear(c.valid)
	}
	for _, node := range changed {
		c.valid[node] = priorityRange{}
	}
	update := func(node int32) {
		if r := &c.valid[node]; priority <= r.above || priority > r.upTo {
			*r = v.copyNode(actual, node, priority)
		}
	}
	for _, node := range changed {
		update(node)
	}
	if !ok || priority != c.priority {
		for node := range c.valid {
			update(int32(node))
		}
	}
	c.priority, c.seen = priority, now
}

// copyNode sets a node to its state in from, less its pods below a priority.
func (v View) copyNode(from *physical, node, priority int32) priorityRange {
	e, host := v.e, v.Cluster().HostDomain(node)
	to := &e.nodes.planes[Physical]
	to.used[node], to.free[node], e.withoutRequests[node] = from.used[node], from.free[node], from.withoutRequests[node]
	copy(e.extended.at(Physical, host), from.extended[int(host)*len(e.extended.names):])
	if e.gpus != nil {
		e.gpus[node], e.gpuPods[node] = from.gpus[node], from.gpuPods[node]
	}
	to.index.Touch(node)
	valid := priorityRange{math.MinInt32, math.MaxInt32}
	for _, p := range v.PodsOn(node) {
		pd := e.pods.At(p)
		if own := e.template(pd.job).PriorityOfPods(); own < priority {
			e.subtractPod(pd)
			valid.above = max(valid.above, own)
		} else {
			valid.upTo = min(valid.upTo, own)
		}
	}
	return valid
}

// subtractPod frees a pod's resources in the Physical plane alone.
func (e *Engine) subtractPod(pd *pod) {
	st := &e.sets[pd.set]
	e.takeExtended(Physical, e.cfg.Cluster.HostDomain(pd.node), st, -1)
	e.take(Physical, pd.node, &st.request, -1)
	e.releaseGPUs(pd.node, pd.gpus, st.ask.Milli)
}
