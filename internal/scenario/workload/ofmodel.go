package workload

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds the jobs of a GPU model that a user names, in a rule or in a factor of the demand.

// namedModels returns the GPU models that some job names, sorted.
func namedModels(jobs *joblist.List) (models []string) {
	for s := range distinctPodSets(jobs) {
		for _, name := range s.Models {
			models = lists.AppendNew(models, name)
		}
	}
	slices.Sort(models)
	return models
}

// acceptsOnly reports whether a job has GPUs, and accepts none but some models. A job that takes others too has a way out.
func acceptsOnly(j *workloads.Job, models []string) bool {
	isOther := func(model string) bool { return !slices.Contains(models, model) }
	takesOthers := func(s workloads.PodSet) bool {
		return s.Request[topology.GPU] > 0 && (len(s.Models) == 0 || slices.ContainsFunc(s.Models, isOther))
	}
	return j.TotalGPUs() > 0 && !slices.ContainsFunc(j.PodSets, takesOthers)
}

// MovesJobs reports whether a rule is a what-if for a run that lacks it, because it takes jobs off a GPU model that they name and
// the cluster has. Other rules on models only state what a log does not.
func MovesJobs(rule *file.Rule, c *sim.Config) bool {
	if len(rule.Set.GPUModels) == 0 {
		return false
	}

	known := slices.Clone(c.Cluster.Models)
	for j := range c.DistinctTemplates() {
		for _, s := range j.PodSets {
			known = lists.Distinct(append(known, s.Models...))
		}
	}
	selector := newSelector(&rule.When, known)
	var to []string
	for _, name := range rule.Set.GPUModels {
		to = append(to, hardware.SameModels(name, known)...)
	}
	to = slices.Compact(slices.Sorted(slices.Values(to)))

	isMoved := func(s workloads.PodSet) bool {
		hasNodes := slices.ContainsFunc(s.Models, func(model string) bool { return slices.Contains(c.Cluster.Models, model) })
		return hasNodes && !slices.Equal(slices.Sorted(slices.Values(s.Models)), to)
	}
	selectsAny := false
	for j := range c.DistinctTemplates() {
		if !selector.selects(j) {
			continue
		}
		if slices.ContainsFunc(j.PodSets, isMoved) {
			return true
		}
		selectsAny = true
	}

	// The models that gangplan infers from a log, such as its pools of nodes, are still unknown here.
	return !selectsAny && rule.When.GPUModel != ""
}
