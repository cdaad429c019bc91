package verify

import (
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// convertElastic reads a job's minimum pod count and pod failures.
func convertElastic(job map[string]any, out *file.Job) error {
	if scales := job["scales"]; scales != nil && scales != "work-conserving" {
		return cannot("a job that scales %v", scales)
	}
	out.Pods.MinPods = int32(number(job["min_pods"]))
	failures, _ := job["pod_failure"].([]any)
	for _, raw := range failures {
		failure, _ := raw.(map[string]any)
		if err := onlyKeys("pod_failure", failure, "t", "pod", "restart_all", "ready_after"); err != nil {
			return err
		}
		restart := file.Restart{At: seconds(failure["t"]), ReadyAfter: seconds(failure["ready_after"])}
		if failure["restart_all"] != true {
			restart.Pod = whole[int32](failure["pod"])
		}
		out.Restarts = append(out.Restarts, restart)
	}
	return nil
}

// reservedAt returns a job's reserved GPU quota at the end of an instant.
func (r *caseRun) reservedAt(id, at string) (any, error) {
	seconds, err := strconv.ParseFloat(at, 64)
	j, ok := r.index[id]
	if err != nil || !ok {
		return nil, cannot("the quota of %q after %q", id, at)
	}
	held := 0.0
	for _, t := range r.transitions {
		if t.Job != j || t.Rank >= 0 || sec(t.Time) > seconds {
			continue
		}
		switch t.Kind {
		case sim.Admit:
			held = float64(r.result.Row(int(j)).GPUs) / topology.Milli
		case sim.Evict, sim.Finish, sim.Fail, sim.Deactivate:
			held = 0
		}
	}
	return held, nil
}

// quotaInvariant returns want if reserved quota always equals the requests of admitted jobs. It
// recomputes the engine's integral of reserved but unbound quota from the transitions.
func quotaInvariant(r *caseRun, want any) (any, error) {
	if asString(want) != "at every instant, reserved quota = sum over workloads that are admitted and not evicted" {
		return nil, cannot("the invariant %q", want)
	}
	var unused ledger.Uint128
	taken, bound, since := int64(0), make([]int64, r.result.NumJobs()), int64(0)
	for _, t := range r.transitions {
		unused.AddProduct(uint64(t.Time-since), uint64(taken-lists.Sum(bound)))
		since = t.Time
		spec := r.scenario.Config.Job(int(t.Job))
		switch {
		case t.Kind == sim.Bind:
			bound[t.Job] += spec.PodSets[0].Request[topology.GPU]
		case t.Kind == sim.Evict && t.Rank >= 0:
			bound[t.Job] -= spec.PodSets[0].Request[topology.GPU]
		case t.Kind == sim.Admit:
			taken += spec.TotalGPUs()
		case t.Kind == sim.Evict, t.Kind == sim.Finish, t.Kind == sim.Fail, t.Kind == sim.Deactivate:
			taken -= spec.TotalGPUs()
			bound[t.Job] = 0
		}
	}
	if unused != r.result.Reserved {
		return "it does not hold", nil
	}
	return want, nil
}
