package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// This file rules out the sizes below the recorded use of a log.

// withFloor raises the load of the submitted work to the floor of a run, if that overloads the cluster or a part of it.
func (scope loadScope) withFloor(steady steadyState, run *metrics.Run, r *sim.Result) steadyState {
	overloaded, load := scope.overloadByFloor(run, r, steady.discarded)
	if load <= fullLoad {
		return steady
	}

	// An overload that the submitted work shows keeps its part, unless the floor exceeds the whole cluster.
	isShown := steady.load > fullLoad && steady.sustained
	switch {
	case overloaded.name == steady.part.name:
		steady.load = max(steady.load, load)
	case !isShown || overloaded.name == "":
		steady.part, steady.load = overloaded, load
	}
	steady.sustained = true
	steady.isBelowFloor = true
	return steady
}

// overloadByFloor returns the widest part that the floor overloads, and its load. That is at most 1 if there is none.
func (scope loadScope) overloadByFloor(run *metrics.Run, r *sim.Result, discarded float64) (busiest part, load float64) {
	floor := run.Floor
	if floor == nil {
		return part{}, 0
	}

	// 1. The cluster must carry all of it, also with the nodes that keep failing and the work that preemption discards.
	load = (1 + discarded) * floor.GPUs * topology.Milli / max(1, gpusForLoad(r))
	if load > fullLoad {
		return part{}, load
	}

	// 2. Each GPU model must carry the jobs that need it.
	if model := floor.OverloadedModel(); model != "" {
		return part{name: "the nodes of " + model}, floor.LoadByModel[model]
	}

	// 3. So must a large quota that cannot borrow, if the policy enforces it and more nodes raise it.
	if !scope.quotas || run.Setup.IgnoresQuotas() {
		return part{}, load
	}
	for i := range r.Config.Queues {
		queue := &r.Config.Queues[i]
		if !quotas.CannotBorrow(queue) {
			continue
		}
		for _, model := range append([]string{""}, r.Config.Cluster.Models...) {
			gpus, limit := floor.GPUsByQuota[metrics.QuotaKey{Queue: queue.Name, Model: model}], quotaForModel(r.Config.Flavors, queue, model)
			if len(r.Config.Flavors) <= 1 {
				limit += meanQuota(r.Config, int32(i)) - quotas.GPUsOf(queue)
			}
			if limit <= 0 || gpus < leastPartShare*floor.GPUs {
				continue
			}
			if own := gpus * topology.Milli / float64(limit); own > load {
				busiest, load = quotaPart(queue), own
			}
		}
	}
	return busiest, load
}

// quotaForModel returns the milli-GPU of a queue in the flavors that may have a GPU model, or in all for "".
func quotaForModel(flavors []topology.Flavor, queue *quota.Queue, model string) (milli int64) {
	if model == "" || len(flavors) == 0 || queue.Groups == nil {
		return quotas.GPUsOf(queue)
	}
	for _, group := range queue.Groups {
		for _, f := range group.Flavors {
			if models := flavors[f.Flavor].Models; len(models) == 0 || slices.Contains(models, model) {
				milli += f.Quota[topology.GPU].Nominal
			}
		}
	}
	return milli
}

// FloorNotes warns if the replay of a size has clearly less work than the recorded use.
func (p *Point) FloorNotes() notice.List {
	return ranking.ShortReplayNotes("", p.Floor)
}
