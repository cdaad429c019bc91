package sim

import (
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/topology"
)

// obstacleReporter is a controller that can name the tests that a waiting job fails. Asking must not change the run.
type obstacleReporter interface {
	Obstacles(v View, job int32) []obstacle.Obstacle
}

// admissionReporter is an Admitter that can say why it has admitted a job without room, and has evicted nothing for it.
type admissionReporter interface {
	AdmittedWithoutRoom(v View, job int32) []obstacle.Obstacle
}

// Obstacles asks the policy for the limit that holds a job, the topology domain that it lacks, and the rule that spares the
// jobs that it might preempt. It returns nil if the job only lacks nodes, or if the policy has yet to decide. It is for
// gangplan's own commands, and like Status for the View of Engine.Inspect.
func (v View) Obstacles(j int32) []obstacle.Obstacle {
	var controller Controller
	switch jb := &v.e.jobs[j]; {
	case jb.state == Queued && !v.e.admit.unfinished():
		controller = v.e.policy.Admitter
	case jb.state == Admitted && !jb.running && !v.e.bind.unfinished():
		controller = v.e.policy.Binder
	}
	reporter, canReport := controller.(obstacleReporter)
	if !canReport {
		return nil
	}

	hasRoom := v.hasRoomFor(j)
	found := reporter.Obstacles(v, j)
	namesNoRule := len(found) == 0 || found[0].Rule == obstacle.NoLowerPriority
	admitter, canExplain := v.e.policy.Admitter.(admissionReporter)
	if canExplain && namesNoRule && !hasRoom && v.State(j) == Admitted {
		found = append(admitter.AdmittedWithoutRoom(v, j), found...)
		found = found[:min(1, len(found))]
	}
	if len(found) > 0 && !hasRoom && v.repeatsFullNodes(found) {
		found = found[1:]
	}
	if len(found) == 0 {
		return nil
	}
	hasDomain := obstacle.OfTopology(found) == nil
	for i, o := range found {
		found[i].NodesHaveRoom = hasRoom && hasDomain && o.IsLimit() && !o.Limit.FlavorIsFull
		if o.Limit == nil || o.Limit.FlavorIndex < 0 || v.Flavors() < 2 {
			continue
		}
		o.Limit.Flavor = v.e.cfg.Flavors[o.Limit.FlavorIndex].Name
		if o.Change != nil {
			o.Change.Value += " of " + o.Limit.Flavor
		}
	}
	return found
}

// hasRoomFor reports whether the nodes have room for the pods that a job still needs, whatever their topology.
func (v View) hasRoomFor(j int32) bool {
	var gpus int64
	for set, last := v.SetsOf(j); set < last; set++ {
		pods := int64(max(0, v.BarrierPods(set)-v.e.sets[set].bound-v.Placeholders(set)))
		if v.Total(Physical, v.Shape(set)) < pods {
			return false
		}
		gpus += pods * v.PodRequest(set)[topology.GPU]
	}
	return gpus <= v.FreeGPUs(0)
}

// repeatsFullNodes reports whether the first of some obstacles is a limit that covers the whole cluster, and either nobody
// has set it, or a rule follows that says more.
func (v View) repeatsFullNodes(found []obstacle.Obstacle) bool {
	first, queues := found[0], v.e.cfg.Queues
	hasOnlyDefaultQueue := len(queues) == 1 && queues[0].Name == "default" && queues[0].Groups == nil && queues[0].Cohort == ""
	isImplied := first.Change == nil || hasOnlyDefaultQueue
	return first.Rule == obstacle.AtLimit && (isImplied || len(found) > 1) && v.coversCluster(first.Limit)
}

func (v View) coversCluster(l *obstacle.Limit) bool {
	var total topology.Resources
	for n := range int32(len(v.Cluster().Nodes)) {
		if !v.Unschedulable(n) {
			total = total.Plus(v.Cluster().Nodes[n].Allocatable)
		}
	}
	for r, amount := range total {
		if all := obstacle.NewLimit(r, nil, amount, 0, 0); all.Resource == l.Resource {
			return l.Most >= all.Most
		}
	}
	return false
}
