package moment_test

import (
	"testing"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
)

func TestAMomentKeepsWhatDecidesItsAnswer(t *testing.T) {
	const urgent = ", {id: x, submit: 9m, gpus: 8, priority: 9}"
	const never = "new has a lower priority, but is not preempted: withinClusterQueue of ClusterQueue a is Never. " +
		"With withinClusterQueue: LowerPriority for ClusterQueue a, it would start, and "
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "the newest holder is the victim", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 16}}]",
			Jobs: "{id: old, gpus: 8}, {id: new, submit: 5m, gpus: 8}" + urgent, Want: never + "new would lose 1 pod."},
		{Upstream: "pods stay on their nodes, so more quota would not help", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 12}}]",
			Jobs: "{id: old, gpus: 4}, {id: new, submit: 5m, gpus: 4}, {id: x, submit: 9m, gpus: 8}",
			Want: "ClusterQueue a is at its limit: nominalQuota is 12 GPUs, 8 are in use, and the job needs 8. The nodes have no room either."},
		{Upstream: "two limits of one queue are both named", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 8, cpu: 96}}]",
			Jobs: "{id: old, gpus: 8}, {id: x, submit: 9m, gpus: 8}",
			Want: "ClusterQueue a is at its limit: nominalQuota is 8 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With nominalQuota: 16 GPUs and 192 CPUs for ClusterQueue a, it would start and evict nothing."},
		{Upstream: "an earlier job takes the added quota", Nodes: 3, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 8}}]",
			Jobs: "{id: old, gpus: 8}, {id: earlier, submit: 5m, gpus: 8}, {id: x, submit: 9m, gpus: 8}",
			Want: "ClusterQueue a is at its limit: nominalQuota is 8 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With nominalQuota: 24 GPUs for ClusterQueue a, it would start and evict nothing."},
		{Upstream: "a pod without a node keeps its quota", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 15}}]\nkueue: '0.17'",
			Jobs: "{id: old, pods: 3, gpusPerPod: 5}, {id: x, submit: 9m, gpus: 1}",
			Want: "ClusterQueue a is at its limit: nominalQuota is 15 GPUs, 15 are in use, and the job needs 1. The nodes have room. " +
				"With nominalQuota: 16 GPUs for ClusterQueue a, it would start and evict nothing."},
	})
}
