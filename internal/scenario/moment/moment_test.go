package moment_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/topology"
)

const noRoom = "The nodes have no room for it, whatever the limits. "

func TestAMomentKeepsWhatDecidesItsAnswer(t *testing.T) {
	const urgent = ", {id: x, submit: 9m, gpus: 8, priority: 9}"
	const never = "new has a lower priority, but is not preempted: withinClusterQueue of ClusterQueue a is Never. " +
		"With withinClusterQueue: LowerPriority for ClusterQueue a, it would start, and "
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "the newest holder is the victim", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 16}}]",
			Jobs: "{id: old, gpus: 8}, {id: new, submit: 5m, gpus: 8}" + urgent, Want: never + "new (8 GPUs) would stop."},
		{Upstream: "pods stay on their nodes, so more quota would not help", Nodes: 2, Policy: "gang", Settings: "queues: [{name: a, quota: {gpu: 12}}]",
			Jobs: "{id: old, gpus: 4}, {id: new, submit: 5m, gpus: 4}, {id: x, submit: 9m, gpus: 8}",
			Want: noRoom + "ClusterQueue a is at its limit: nominalQuota is 12 GPUs, 8 are in use, and the job needs 8."},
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
			Want: "ClusterQueue a is at its limit: nominalQuota is 15 GPUs, 10 are in use, 5 are booked, and the job needs 1. " +
				"old books 5 GPUs for pods that are on no node. The nodes have room. Without old, it would start. " +
				"With nominalQuota: 16 GPUs for ClusterQueue a, it would start and evict nothing."},
	})
}

func TestTheLeastHarmfulRemedyIsNamed(t *testing.T) {
	const separate = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]"
	const others = ", {id: other, submit: 1m, queue: b, gpus: 8}, {id: x, submit: 9m, queue: a, gpus: 8, priority: 9}"
	const atLimit = "ClusterQueue a is at its limit: nominalQuota is 8 GPUs, 8 are in use, and the job needs 8. "
	const never = "old has a lower priority, but is not preempted: withinClusterQueue of ClusterQueue a is Never. "
	const preempting = "{name: gang, podPreemption: 'on'}"
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "more quota would make kube-scheduler preempt in another queue", Nodes: 2, Policy: preempting, Settings: separate,
			Jobs: "{id: old, queue: a, gpus: 8, priority: 9}" + others, Want: noRoom + strings.TrimSpace(atLimit)},
		{Upstream: "Kueue's own preemption is named instead", Nodes: 2, Policy: preempting, Settings: separate, Jobs: "{id: old, queue: a, gpus: 8}" + others,
			Want: atLimit + never + "With withinClusterQueue: LowerPriority for ClusterQueue a, it would start, and old (8 GPUs) would stop."},
		{Upstream: "a change that evicts nothing wins", Nodes: 3, Policy: preempting, Settings: separate, Jobs: "{id: old, queue: a, gpus: 8}" + others,
			Want: atLimit + "The nodes have room. " + never + "With nominalQuota: 16 GPUs for ClusterQueue a, it would start and evict nothing."},
		{Upstream: "the room is promised to an idle queue", Nodes: 2, Policy: "gang", Settings: separate,
			Jobs: "{id: old, queue: a, gpus: 8}, {id: x, submit: 9m, queue: a, gpus: 8}",
			Want: atLimit + "The nodes have room. With nominalQuota: 16 GPUs for ClusterQueue a, it would start and evict nothing, " +
				"but the quotas would exceed the nodes by 8 GPUs."},
	})
}

func TestHoldersBeyondTheirLimitsAreRestored(t *testing.T) {
	const jobs = "{id: old, queue: a, gpus: 8}, {id: other, queue: b, gpus: 16}, {id: x, submit: 9m, queue: a, gpus: 8}"
	const cohort = "queues: [{name: a, cohort: c, quota: {gpu: 8}}, {name: b, cohort: c, quota: {gpu: 16}}]"
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "a stopped queue leaves its cohort", Nodes: 4, Policy: "gang", Settings: cohort, Jobs: jobs,
			Later: func(m *moment.Moment) { m.Config.Queues[1].Stopped = true },
			Want: "Cohort c is at its limit: its total nominalQuota is 8 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With nominalQuota: 16 GPUs for ClusterQueue a, it would start and evict nothing."},
		{Upstream: "a lowered quota leaves its use in the cohort", Nodes: 4, Policy: "gang", Settings: cohort, Jobs: jobs,
			Later: func(m *moment.Moment) { m.Config.Queues[1].Nominal[topology.GPU] = 4 * topology.Milli },
			Want: "Cohort c is beyond its limit: its total nominalQuota is 12 GPUs, 24 are in use, and the job needs 8. The nodes have room. " +
				"other is not preempted: reclaimWithinCohort of ClusterQueue a is Never. " +
				"With nominalQuota: 28 GPUs for ClusterQueue a, it would start and evict nothing."},
	})
}

func TestUnderVolcanoAnAnswerKeepsThePhaseAndTheHarm(t *testing.T) {
	const policy = "{name: volcano, actions: 'enqueue, allocate', tiers: 'gang(enableReclaimable=false); overcommit, predicates, capacity', queues: '%s'}"
	const owner = ", {id: x, submit: 1m, queue: a, gpus: 8}"
	const lacksReclaim = `old is not preempted: Volcano's actions lack reclaim. With actions: "enqueue, allocate, reclaim", it would start, and `
	shared := fmt.Sprintf(policy, "a(deserved.gpu=8), b(deserved.gpu=8), c")
	enqueue := func(m *moment.Moment) { m.Waiting[0].IsAdmitted, m.Waiting[0].IsEnqueued = true, true }
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "a gang stops for one pod", Nodes: 3, Policy: shared, Settings: obstacletest.ThreeQueues, Later: enqueue,
			Jobs: "{id: old, queue: b, pods: 3, gpusPerPod: 8}" + owner, Want: lacksReclaim + "old (24 GPUs) would stop, but may keep holding 16."},
		{Upstream: "an elastic job goes on", Nodes: 3, Policy: shared, Settings: obstacletest.ThreeQueues, Later: enqueue,
			Jobs: "{id: old, queue: b, pods: 3, minMember: 2, gpusPerPod: 8}" + owner, Want: lacksReclaim + "old would lose 1 pod."},
		{Upstream: "a second limit on full nodes is left out", Nodes: 2, Settings: obstacletest.ThreeQueues,
			Policy: fmt.Sprintf(policy, "a(capability.gpu=8), b(deserved.gpu=8), c"), Jobs: "{id: old, queue: a, gpus: 8}, {id: other, queue: b, gpus: 8}" + owner,
			Want: noRoom + "Queue a is at its limit: capability is 8 GPUs, 8 are in use, and the job needs 8."},
	})
}
