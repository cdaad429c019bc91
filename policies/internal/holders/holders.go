package holders

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Of returns the other jobs that use nodes on which a PodSet could run, and there either GPUs that it needs too, or a
// resource of which the node has too little left. Those with the lowest priority come first.
func Of(v sim.View, set int32) []int32 {
	own, request := v.JobOf(v.FirstPod(set)), v.PodRequest(set)
	isInTheWay := func(pod int32) bool {
		node := v.NodeOf(pod)
		if node < 0 || v.Fitting(sim.Empty, set, node) == 0 {
			return false
		}
		for r, held := range v.PodRequest(v.SetOf(pod)) {
			isContested := request[r] > v.Free(sim.Physical)[node][r] || request[r] > 0 && topology.Resource(r) == topology.GPU
			if held > 0 && isContested {
				return true
			}
		}
		return false
	}
	jobs := lists.Filter(v.Active(), func(j int32) bool {
		for pod, last := v.PodsOf(j); pod < last && j != own; pod++ {
			if isInTheWay(pod) {
				return true
			}
		}
		return false
	})
	slices.SortStableFunc(jobs, func(a, b int32) int {
		return cmp.Or(cmp.Compare(v.Template(a).PriorityOfPods(), v.Template(b).PriorityOfPods()), cmp.Compare(b, a))
	})
	return jobs
}

// IsLower reports whether the pods of a holder have a lower priority than those of a job.
func IsLower(v sim.View, holder, job int32) bool {
	return v.Template(holder).PriorityOfPods() < v.Template(job).PriorityOfPods()
}

// Spared names the holder in the rule that spares it from a job.
func Spared(v sim.View, holder, job int32, rule obstacle.Obstacle) obstacle.Obstacle {
	rule.Holder, rule.LowerPriority = v.Job(holder).ID, IsLower(v, holder, job)
	return rule
}

// NeverPreempts is the obstacle of a job with NoPreempt.
func NeverPreempts() obstacle.Obstacle {
	const object, field = obstacle.OwnPriorityClass, "preemptionPolicy"
	change := &obstacle.Change{Object: "PriorityClass", Field: field, Value: "PreemptLowerPriority", Resubmits: true,
		Apply: func(s *obstacle.Setup) { s.Job.NoPreempt = false }}
	return obstacle.Obstacle{Rule: obstacle.NeverPreempts, Object: object, Field: field, Value: "Never", Change: change}
}

// EditQueue returns the function that edits the entry of a queue in the parameter queues. A new entry keeps what the
// queue has from its quota.
func EditQueue(name string, edit func(entry *clauses.Clause)) func(*obstacle.Setup) {
	return func(s *obstacle.Setup) {
		list, _ := clauses.Parse(s.Params["queues"]) // the policy was built from it
		i := slices.IndexFunc(list, func(c *clauses.Clause) bool { return c.Name == name })
		if i < 0 {
			i, list = len(list), append(list, &clauses.Clause{Name: name})
			list[i].Set(clauses.FromQuota, true)
		}
		edit(list[i])
		s.Params["queues"] = clauses.Format(list...)
	}
}

// SetAmount returns the change that sets the field of an obstacle to an amount. queue and key name it in the parameter queues.
func SetAmount(o *obstacle.Obstacle, queue, key string, r topology.Resource, amount int64) *obstacle.Change {
	l := obstacle.NewLimit(int(r), nil, amount, 0, 0)
	var limits clauses.Limits
	limits[r].N, limits[r].Set = amount, true
	return &obstacle.Change{Object: o.Object, Field: o.Field, Value: l.Amount(l.Most),
		Apply: EditQueue(queue, func(entry *clauses.Clause) { entry.SetLimits(key, limits) })}
}

// Lacking returns the first resource, GPUs before all others, whose request alone fails a test.
func Lacking(request topology.Resources, passes func(*topology.Resources) bool) (topology.Resource, bool) {
	for r := range topology.NumResources {
		var alone topology.Resources
		alone[r] = request[r]
		if !passes(&alone) {
			return r, true
		}
	}
	return 0, false
}
