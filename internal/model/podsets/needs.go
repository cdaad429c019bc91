package podsets

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// FewestAtOnce returns how many pods of a job's i-th PodSet must be on nodes together for the job to
// finish. The pods of a task can run one after another.
func FewestAtOnce(job *workloads.Job, i int) int32 {
	set := &job.PodSets[i]
	if set.Role.IsTask() && awaitsTask(job, set) {
		return min(1, set.Count)
	}
	return set.BarrierPods()
}

// awaitsTask is false if another PodSet ends the job and none depends on the task.
func awaitsTask(job *workloads.Job, task *workloads.PodSet) bool {
	endsOtherwise := false
	isTask := func(d workloads.Dependency) bool { return d.PodSet == task.Name }
	for i := range job.PodSets {
		role := job.PodSets[i].Role
		if role == nil {
			continue
		}
		if slices.ContainsFunc(role.After, isTask) {
			return true
		}
		endsOtherwise = endsOtherwise || role.EndsJob && job.PodSets[i].Count > 0
	}
	return task.Role.EndsJob || !endsOtherwise
}

// Amount writes an amount of a resource with its unit, as in "32 GPUs". The resources after those of
// topology.Resources are the extended ones, in the order of their names.
func Amount(resource int, amount int64, extended []string) string {
	number := Quantity(resource, amount)
	if resource >= int(topology.NumResources) {
		return number + " " + extended[resource-int(topology.NumResources)]
	}
	if resource == int(topology.Memory) {
		return number + " of memory"
	}
	unit := [...]string{topology.GPU: "GPU", topology.CPU: "CPU", topology.Pods: "pod"}[resource]
	if number != "1" {
		unit += "s"
	}
	return number + " " + unit
}

// Quantity is Amount without the name of the resource.
func Quantity(resource int, amount int64) string {
	decimal := func(v float64) string { return text.Group(strconv.FormatFloat(v, 'f', -1, 64)) }
	switch resource {
	case int(topology.GPU), int(topology.CPU):
		return decimal(float64(amount) / topology.Milli)
	case int(topology.Memory):
		return decimal(float64(amount/(1<<20)*1000/1024)/1000) + " GiB"
	}
	return decimal(float64(amount))
}
