package kueue

import (
	"fmt"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/capacity"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// podSets converts the PodSets of a job. The result is valid until the next call.
func (k *admitter) podSets(v sim.View, j int32) []admission.PodSet {
	first, last := v.SetsOf(j)
	k.sets = slices.Grow(k.sets[:0], int(last-first))[:last-first]
	for s := first; s < last; s++ {
		set, charge := &k.sets[s-first], v.Template(j).PodSets[s-first].Charged()
		set.Count, set.Request = v.Count(s), counted(v, charge.Request)
		set.Extended = extendedOf(v.Quota(), v.Queue(j), charge.Extended)
		set.Tainted, set.Mismatched = v.Refused(s)
		if k.partial {
			set.Min = v.MinCount(s)
		}
	}
	return k.sets
}

// WithholdsPods names what an autoscaler needs if a job stays suspended until its topology assignment finds nodes.
func (k *admitter) WithholdsPods(_ iter.Seq[*workloads.Job], isAtomic bool) (remedy string) {
	if k.placer == nil || isAtomic {
		return ""
	}
	return "a ProvisioningRequest (atomic: true)"
}

// FewestPods tells a rented pool for how many pods of a PodSet an admission needs room.
func (k *admitter) FewestPods(v sim.View, set int32) int32 {
	if k.partial && v.MinCount(set) > 0 {
		return min(v.MinCount(set), v.Count(set))
	}
	return v.Count(set)
}

// counted returns the part of a request that needs quota.
func counted(v sim.View, request quota.Amounts) quota.Amounts {
	for r, not := range v.QuotaCheck().Excluded {
		if not {
			request[r] = 0
		}
	}
	return request
}

// listed reports whether a queue declares every requested resource, or does not have to.
func listed(v sim.View, q int32, set *admission.PodSet) bool {
	if !v.QuotaCheck().BlockUndeclared {
		return true
	}
	for r, n := range set.Request {
		if n != 0 && r != int(topology.Pods) && !v.Quota().Lists(q, r) {
			return false
		}
	}
	return set.Extended == nil || !set.Extended.Undeclared
}

// grant applies an assignment's pod counts and flavors to a queued job.
func grant(tx *sim.Tx, a *admission.Assignment, j int32) {
	first, _ := tx.SetsOf(j)
	for i := range a.Sets {
		s := first + int32(i)
		if n := a.Sets[i].Count; n < tx.Count(s) {
			tx.Reduce(s, n)
		}
		if tx.Flavors() > 0 {
			tx.AssignFlavors(s, a.Sets[i].Flavors())
		}
	}
}

// recount updates the pod counts of a requeued job, which shrink as pods complete.
func recount(v sim.View, j int32, wl *admission.Workload) {
	if v.Template(j).Completions == 0 {
		return
	}
	wl.Sets = slices.Clone(wl.Sets) // its class shares them
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		set := &wl.Sets[s-first]
		set.Count = v.Count(s)
		set.Min = min(set.Min, set.Count)
	}
}

// classes numbers the equivalence classes as they occur.
type classes struct {
	byJob []int32 // 1 + the class, which a job keeps when its pod counts shrink
	byKey map[jobKey]int32
	sets  [][]admission.PodSet // per class, of its latest job

	byPriority bool // see admission.Rules.ClassByPriority
}

func (c *classes) of(v sim.View, j int32) int32 {
	if c.byJob[j] == 0 {
		key := keyOf(v, j, c.byPriority)
		if c.byJob[j] = c.byKey[key]; c.byJob[j] == 0 {
			c.byJob[j] = int32(len(c.byKey)) + 1
			c.byKey[key], c.sets = c.byJob[j], append(c.sets, nil)
		}
	}
	return c.byJob[j] - 1
}

// share returns a read-only copy of a job's PodSets, which equal jobs of its class get too.
func (c *classes) share(class int32, sets []admission.PodSet) []admission.PodSet {
	if !slices.Equal(c.sets[class], sets) {
		c.sets[class] = slices.Clone(sets)
	}
	return c.sets[class]
}

// minPods returns the smallest pod count that a PodSet accepts.
func minPods(v sim.View, s int32) int32 {
	if n := v.MinCount(s); n > 0 {
		return n
	}
	return v.Count(s)
}

// gpuDemand is the least that a job needs of the GPU models that it accepts; no models mean all.
type gpuDemand struct {
	amount int64
	models uint64
}

func (d gpuDemand) insufficient(v sim.View) bool { return v.FreeGPUs(d.models) < d.amount }

func demandOf(v sim.View, j int32) gpuDemand {
	var want int64
	var accepted uint64
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		gpus := int64(minPods(v, s)) * v.PodRequest(s)[topology.GPU]
		if want += gpus; gpus == 0 {
			continue
		}
		if v.Models(s) == 0 {
			accepted = ^uint64(0)
		}
		accepted |= v.Models(s)
	}
	if accepted == ^uint64(0) {
		accepted = 0
	}
	return gpuDemand{want, accepted}
}

// jobKey hashes the fields that define a job's equivalence class.
type jobKey uint64

func keyOf(v sim.View, j int32, byPriority bool) jobKey {
	h := uint64(14695981039346656037)
	add := func(x uint64) { h = (h ^ x) * 1099511628211; h ^= h >> 29 }
	if p := v.Quota().Queue(v.Queue(j)).Preemption; byPriority || p != (quota.Preemption{}) {
		add(uint64(v.Template(j).Priority) + 1)
	}
	first, last := v.SetsOf(j)
	for s := first; s < last; s++ {
		spec := &v.Template(j).PodSets[s-first]
		v.EachShape(s, func(shape capacity.Shape, _ int32) { add(uint64(shape)) })
		add(uint64(v.Count(s)))
		add(uint64(v.MinCount(s)))
		tainted, mismatched := v.Refused(s)
		add(tainted)
		add(mismatched)
		add(uint64(v.PinnedNode(s) + 1))
		addTopology(&spec.Topology, add)
		if spec.Topology.Mode == workloads.TopologyRequired && podsets.HidesTopologyFromKueue(v.Template(j)) {
			add(1)
		}
		if spec.Charge != nil {
			for _, b := range fmt.Append(nil, *spec.Charge) {
				add(uint64(b))
			}
		}
	}
	return jobKey(h)
}

func addTopology(t *workloads.TopologyRequest, add func(uint64)) {
	addString := func(s string) {
		add(uint64(len(s)))
		for i := range len(s) {
			add(uint64(s[i]))
		}
	}
	add(uint64(t.Mode))
	addString(t.Level)
	addString(t.Group)
	for i := range t.Slices {
		if t.Slices[i].Size > 0 {
			add(uint64(t.Slices[i].Size))
			addString(t.Slices[i].Level)
		}
	}
}
