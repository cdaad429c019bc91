package kubernetes

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// hasJobsInTheWay reports whether a run can confirm what the search for room has found. It cannot for spare pods, of
// which only one waits in the run.
func hasJobsInTheWay(g *stuck.Gang) bool { return g.RoomWithout != nil && g.Spare == "" }

// addJobsInTheWay runs the moment without the jobs that leave a wait no room, unless a limit, a domain or a change is
// its answer.
func (im *Import) addJobsInTheWay(g *stuck.Gang, policy string, d *restoredDump) {
	w, isInRun := d.waiters[g.Name]
	hasOtherAnswer := slices.ContainsFunc(g.Obstacles, func(o obstacle.Obstacle) bool { return o.Holder == "" && o.Rule != obstacle.NoLowerPriority })
	if !isInRun || hasOtherAnswer || g.Remedy != nil || im.lackedLimits(policy, g) != "" || im.unmodelledLimit(d, g) != nil {
		return
	}
	if _, err := d.inquiry.Obstacles(w.position); err != nil {
		return
	}
	if g.AwaitsAdmission() && g.Obstacles == nil && d.inquiry.LackOfNodes(w.position) != "" {
		im.searchBeforeAdmission(g, d.moment.Waiting[w.position].Job, d.inquiry.GPUFlavors(w.position))
	}
	if !hasJobsInTheWay(g) {
		return
	}

	ids := lists.Map(g.RoomWithout, func(name string) string { return cmp.Or(d.ids[name], name) })
	inTheWay, ahead := d.inquiry.TryWithout(w.position, ids)
	if inTheWay != nil {
		g.InTheWay = g.RoomWithout
	}
	g.Ahead = lists.Map(ahead, func(id string) string { return cmp.Or(d.names[id], id) })

	// The run may have started a job that the real scheduler refuses.
	g.Ahead = lists.Filter(g.Ahead, func(name string) bool {
		return !slices.ContainsFunc(im.Present.Waits, func(other stuck.Gang) bool { return other.Name == name && other.IsReasonUnmodelled })
	})
}

// searchBeforeAdmission looks for room for a job that has no pods yet, as under Kueue's topology-aware scheduling. It
// takes the first flavor in which other jobs are in the way. Any other result holds only if there is no choice.
func (im *Import) searchBeforeAdmission(g *stuck.Gang, job *workloads.Job, flavors []topology.Flavor) {
	if flavors == nil {
		flavors = []topology.Flavor{{}}
	}
	search := (&stuck.Snapshot{Nodes: im.Present.Nodes, Jobs: im.Present.Jobs, IsGPU: labels.IsAccelerator}).NewSearch()
	for _, flavor := range flavors {
		pending := &stuck.Job{Name: g.Name, Evidence: g.Evidence, Priority: im.jobOf(g).Priority}
		for i := range job.PodSets {
			set := &job.PodSets[i]
			pending.Waiting = append(pending.Waiting, slices.Repeat([]stuck.Pod{im.podIn(flavor, set)}, int(set.BarrierPods()))...)
		}
		pending.Needs = len(pending.Waiting)
		slices.SortStableFunc(pending.Waiting, func(a, b stuck.Pod) int { return cmp.Compare(milliGPUs(b), milliGPUs(a)) })

		wait := *g
		wait.Needs, wait.NoAnswer = pending.Needs, ""
		found := search(pending, wait, 0)
		if found.RoomWithout != nil || found.LacksRoom() && len(flavors) == 1 {
			*g = found
			return
		}
	}
}

// podIn returns a pod of a PodSet as it would be once Kueue had given its GPUs a flavor.
func (im *Import) podIn(flavor topology.Flavor, set *workloads.PodSet) stuck.Pod {
	selects := *set
	p := stuck.Pod{State: stuck.Unscheduled, Selects: &selects}
	p.Requests = stuck.Amounts{"cpu": set.Request[topology.CPU], "memory": set.Request[topology.Memory], "pods": 1}
	namesDevices := false
	for resource, amount := range set.Extended {
		if labels.IsAccelerator(resource) {
			amount, namesDevices = amount*topology.Milli, true
		}
		p.Requests[resource] = amount
	}
	if set.Request[topology.GPU] == 0 {
		return p
	}
	if !namesDevices {
		p.Requests[im.Scenario.GPUResource] = set.Request[topology.GPU]
	}

	selects.Tolerations = slices.Concat(set.Tolerations, flavor.Tolerations)
	selects.NodeSelector = slices.Clone(set.NodeSelector)
	for _, key := range sorted(flavor.Labels) {
		selects.NodeSelector = append(selects.NodeSelector, topology.Requirement{Key: key, Operator: topology.In, Values: []string{flavor.Labels[key]}})
	}
	for _, key := range flavor.TopologyLabels {
		selects.NodeSelector = append(selects.NodeSelector, topology.Requirement{Key: key, Operator: topology.Exists})
	}
	return p
}
