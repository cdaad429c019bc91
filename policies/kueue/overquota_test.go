package kueue_test

import (
	"testing"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
)

func TestAQuotaAboveTheNodes(t *testing.T) {
	const preempts = "preemption: {withinClusterQueue: LowerPriority}"
	const jobs = "{id: old, queue: a, gpus: 8, podPriority: 0}, {id: x, submit: 1m, queue: a, gpus: 8, priority: 9, podPriority: 0}"
	const spared = "old has a lower priority, but is not preempted: Kueue preempts only for quota, and nominalQuota of "
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "a fit needs no preemption", Nodes: 1, Policy: "gang", Jobs: jobs, Settings: "waitForPodsReady: {timeout: 10h}\nqueues: [{name: a, quota: {gpu: 16}, " + preempts + "}]",
			Want: spared + "ClusterQueue a is 16 GPUs on nodes that offer 8."},
		{Upstream: "a fit by borrowing", Nodes: 1, Policy: "gang", Jobs: jobs,
			Settings: "waitForPodsReady: {timeout: 10h}\nqueues: [{name: a, cohort: c, quota: {gpu: 8}, " + preempts + "}, {name: b, cohort: c, quota: {gpu: 8}}]",
			Want:     spared + "all queues together is 16 GPUs on nodes that offer 8."},
		{Upstream: "no policy allows it anyway", Nodes: 1, Policy: "gang", Jobs: jobs, Settings: "waitForPodsReady: {timeout: 10h}\nqueues: [{name: a, quota: {gpu: 16}}]"},
	})
}
