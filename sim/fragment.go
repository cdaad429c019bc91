package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/devices"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// The fragmentation measure of Weng et al. (USENIX ATC 2023): the free GPUs of a node that a pod
// cannot use, weighted by pod frequency. Frequencies are counts, which keeps it in integers.

// typicalPercent is the share of pods that the measured types cover, as in the study.
const typicalPercent = 95

// podKey identifies a pod type. Memory is not part of it.
type podKey struct {
	cpu, gpu int64
	models   uint64
}

type podType struct {
	podKey
	pods int64 // of all jobs
}

// typicalPods returns the most frequent types up to typicalPercent, larger ones first at ties.
func (e *Engine) typicalPods() []podType {
	seen := map[podKey]int{}
	var types []podType
	var total int64
	for i := range e.sets {
		s := &e.sets[i]
		key := podKey{s.request[topology.CPU], s.request[topology.GPU], s.models}
		at, ok := seen[key]
		if !ok {
			at = len(types)
			seen[key] = at
			types = append(types, podType{podKey: key})
		}
		types[at].pods += int64(s.count)
		total += int64(s.count)
	}
	slices.SortStableFunc(types, compareTypes)
	var sum int64
	for i := range types {
		if sum += types[i].pods; 100*sum >= typicalPercent*total {
			return types[:i+1]
		}
	}
	return types
}

func compareTypes(a, b podType) int {
	return cmp.Or(cmp.Compare(b.pods, a.pods), cmp.Compare(b.cpu, a.cpu), cmp.Compare(b.gpu, a.gpu), cmp.Compare(b.models, a.models))
}

// fragment is the milli-GPU, rounded up, that a typical pod cannot use: over all nodes,
// averaged over the types by their frequency.
func (e *Engine) fragment() int64 {
	var sum, lost ledger.Uint128
	free, model, last := e.sampler.free, e.nodes.model, -1
	for n := range free {
		if free[n][topology.GPU] <= 0 {
			continue
		}
		// Most nodes with free GPUs are empty, and so equal the one before.
		if last < 0 || e.gpus != nil || free[n] != free[last] || model[n] != model[last] {
			lost, last = e.fragmentOf(int32(n)), n
		}
		sum.Add(lost)
	}
	var pods int64
	for _, t := range e.sampler.types {
		pods += t.pods
	}
	if pods == 0 {
		return 0
	}
	f, _ := sum.CeilDiv(uint64(pods))
	return f
}

// fragmentOf sums, over all typical pods, the free milli-GPU of a node that each cannot use.
func (e *Engine) fragmentOf(node int32) (sum ledger.Uint128) {
	free := &e.sampler.free[node]
	for i := range e.sampler.types {
		t, lost := &e.sampler.types[i], free[topology.GPU]
		if t.mayUse(free, e.nodes.model[node]) {
			ask, _ := devices.NewAsk(t.gpu)
			lost -= e.usable(node, lost, ask)
		}
		sum.AddProduct(uint64(t.pods), uint64(lost))
	}
	return sum
}

// mayUse reports whether the pod type requests this node's GPUs and finds enough CPU.
func (t *podType) mayUse(free *topology.Resources, model int32) bool {
	return t.gpu > 0 && (t.models == 0 || model >= 0 && t.models>>model&1 == 1) && free[topology.CPU] >= t.cpu
}

// usable returns the free milli-GPU on devices that can serve the request, or 0 if they are too
// few.
func (e *Engine) usable(node int32, left int64, ask devices.Ask) int64 {
	if e.gpus == nil {
		if left < ask.Total() {
			return 0
		}
		return left
	}
	gpus := &e.gpus[node]
	enough := gpus.With(ask.Milli)
	if enough.Len() < int(ask.Count) {
		return 0
	}
	return gpus.TotalOf(enough)
}
