package sim

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/topology"
)

// Individual GPUs are tracked only if a pod requests a fraction of one or the policy scores
// devices. Otherwise a node's free milli-GPU suffice.

// gpuKinds counts the kinds of GPU pods: fractional, then by number of GPUs.
const gpuKinds = devices.Max + 1

func kindOf(mask devices.Mask, milli int32) int {
	if milli < devices.Whole {
		return 0
	}
	return mask.Len()
}

// shareGPUs prepares the state if the policy wants it or any PodSet asks for a part of a
// GPU.
func (w *clusterState) shareGPUs(shared bool) error {
	for s := range w.sets {
		if x := w.sets[s].extended; x != nil && x.sliced {
			continue
		}
		r := w.sets[s].request[topology.GPU]
		ask, ok := devices.NewAsk(r)
		if !ok {
			return fmt.Errorf("job %q: a pod asks for %d milli-GPU: expected a part of one GPU or whole GPUs", w.whole(w.sets[s].job).ID, r)
		}
		w.sets[s].ask = ask
		shared = shared || ask.Count > 0 && ask.Milli < devices.Whole
	}
	if !shared {
		return nil
	}
	nodes := w.cfg.Cluster.Nodes
	whole := make([]devices.Set, len(nodes))
	w.gpus = make([]devices.Set, len(nodes))
	w.gpuPods = make([][gpuKinds]uint16, len(nodes))
	for n := range nodes {
		have := nodes[n].Allocatable[topology.GPU] / topology.Milli
		if have > devices.Max {
			return fmt.Errorf("node %q has %d GPUs: at most %d where pods ask for a part of one", nodes[n].Name, have, devices.Max)
		}
		whole[n] = devices.NewSet(int(have))
		w.gpus[n] = whole[n]
	}
	w.nodes.planes[Physical].index.ShareGPUs(w.gpus)
	w.nodes.planes[Empty].index.ShareGPUs(whole)
	return nil
}

// allocateGPUs allocates devices to a pod; mask 0 selects the best fit.
func (e *Engine) allocateGPUs(pd *pod, node int32, mask devices.Mask) {
	if e.gpus == nil {
		return
	}
	ask, free := e.sets[pd.set].ask, &e.gpus[node]
	e.must(free.Fits(ask), "a node was given parts of GPUs that it has not in one piece")
	if mask == 0 {
		mask = free.Best(ask)
	}
	e.must(mask.Len() == int(ask.Count) && free.With(ask.Milli)&mask == mask, "a pod was given GPUs that are not free")
	e.releaseGPUs(node, mask, -ask.Milli)
	pd.gpus = mask
}

// releaseGPUs frees milli of each device in a mask; a negative amount allocates.
func (e *Engine) releaseGPUs(node int32, mask devices.Mask, milli int32) {
	if e.gpus == nil || mask == 0 {
		return
	}
	e.gpus[node].Take(mask, -milli)
	if milli < 0 {
		e.gpuPods[node][kindOf(mask, -milli)]++
	} else {
		e.gpuPods[node][kindOf(mask, milli)]--
	}
}

// AssumeGPUs is Assume with a choice of devices. Assume selects the best fit.
func (tx *Tx) AssumeGPUs(pod, node int32, gpus devices.Mask) {
	e := tx.e
	e.must(e.pods.At(pod).state == PodPending, "assume a pod that is not pending")
	e.assumeGPUs(pod, node, gpus)
	tx.do(op{kind: opAssume, a: pod, b: node})
}

// Ask returns the GPUs one pod of a PodSet asks for.
func (v View) Ask(set int32) devices.Ask { return v.e.sets[set].ask }

// GPUs returns the free share of each device by node, down nodes included, or nil if devices are
// not tracked. The caller must not modify it.
func (v View) GPUs() []devices.Set { return v.e.gpus }

// GPUPods returns a bit set of the GPU pods on a node: bit 0 for fractional pods, bit n for pods of
// n GPUs. It is 0 if devices are not tracked.
func (v View) GPUPods(node int32) (kinds uint32) {
	if v.e.gpuPods == nil {
		return 0
	}
	for k, n := range v.e.gpuPods[node] {
		if n > 0 {
			kinds |= 1 << k
		}
	}
	return kinds
}

// GPUsOf returns the GPUs of its node that a pod has, where they are shared.
func (v View) GPUsOf(pod int32) devices.Mask { return v.e.pods.At(pod).gpus }
