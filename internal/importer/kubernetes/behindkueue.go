package kubernetes

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// Kueue may admit the jobs that Volcano or YuniKorn then places. The scenario has only Kueue's queues, and its jobs are
// the Workloads. The second scheduler knows of neither, so it gets a moment of its own.

// isBehindKueue reports whether a policy sees only the jobs that Kueue lets through.
func (im *Import) isBehindKueue(policy string) bool { return im.hasTwoQueueSets && hasQueues(policy) }

// configUnder returns a new Config with the nodes, and the queues that a policy decides on.
func (im *Import) configUnder(policy string) *sim.Config {
	whole := im.Scenario.Config
	if !im.isBehindKueue(policy) {
		return new(*whole)
	}

	config := &sim.Config{Cluster: whole.Cluster, Seed: whole.Seed}
	for _, name := range im.queuesBehindKueue {
		config.Queues = append(config.Queues, quota.Queue{Name: name}) // the policy's parameters have its limits
	}
	return config
}

// asPlaced returns a job as the second scheduler sees it. That of a Workload follows its pods and their PodGroup.
func asPlaced(job workloads.Job, j *stuck.Job, queue string) workloads.Job {
	job.Queue = queue
	if j.Workload == "" {
		return job
	}

	pods := slices.Concat(j.Bound, j.Waiting)
	job.Priority, job.PodPriority = job.PriorityOfPods(), nil
	job.MinMember, job.PodsAtOnce = int32(j.MinMember), len(pods) > 0
	if len(pods) > 0 {
		job.Priority, job.NoPreempt = int32(j.Priority), j.NeverPreempts
	}

	if !slices.ContainsFunc(pods, func(p stuck.Pod) bool { return p.IsPlaceholder }) {
		job.Labels = maps.Clone(job.Labels)
		put(&job.Labels, podsets.PlaceholdersLabel, "0")
	}

	job.PodSets = slices.Clone(job.PodSets)
	for s := range job.PodSets {
		job.PodSets[s].NotPreemptable = j.IsProtected
		job.PodSets[s].Topology = workloads.TopologyRequest{}
	}
	for _, p := range j.Waiting { // Kueue has added the labels and tolerations of their flavor
		set := &job.PodSets[setOf(&job, p)]
		set.NodeSelector, set.Tolerations = p.Selects.NodeSelector, p.Selects.Tolerations
	}
	return job
}
