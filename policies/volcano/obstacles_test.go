package volcano_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
	"github.com/gangplan/gangplan/internal/scenario/moment"
)

func withQueues(actions, tiers, queues string) string {
	return fmt.Sprintf("{name: volcano, actions: %q, tiers: %q, queues: %q}", actions, tiers, queues)
}

func TestARemedyForAQueueOfAnyName(t *testing.T) {
	const name = `Vision (EU), "Inc."; a=b.`
	settings := fmt.Sprintf("queues: [{name: %q, quota: {gpu: 8}}]", name)
	jobs := fmt.Sprintf("{id: old, queue: %q, gpus: 8}, {id: x, submit: 1m, queue: %[1]q, gpus: 8}", name)
	obstacletest.Check(t, []obstacletest.Case{{Upstream: "jobEnqueueableFn", Nodes: 2, Policy: "volcano", Settings: settings, Jobs: jobs,
		Want: "Queue " + name + " is at its limit: capability is 8 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
			"With capability: 16 GPUs for Queue " + name + ", it would start and evict nothing."}})
}

func TestObstacles(t *testing.T) {
	const plain, evicting = "enqueue, allocate", "allocate, preempt, reclaim"
	const proportion, capacity = "priority, gang; overcommit, predicates, proportion", "priority, gang(enableReclaimable=false); predicates, capacity"
	const second, urgent = "{id: old, queue: a, gpus: 8}, {id: x, submit: 1m, queue: a, gpus: 8}", ", {id: x, submit: 1m, queue: a, gpus: 8, priority: 9}"
	const borrower, owner = "{id: old, queue: b, pods: 2, gpusPerPod: 8}", ", {id: x, submit: 1m, queue: a, gpus: 8}"
	cases := []obstacletest.Case{
		{Upstream: "jobEnqueueableFn with a capability", Nodes: 3, Policy: withQueues(plain, proportion, "a(capability.gpu=12), b, c"), Jobs: second,
			Want: "Queue a is at its limit: capability is 12 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With capability: 16 GPUs for Queue a, it would start and evict nothing."},
		{Upstream: "checkJobEnqueueableHierarchically", Nodes: 3, Jobs: "{id: old, queue: b, gpus: 8}" + owner,
			Policy: withQueues(plain, "gang; predicates, capacity(enableHierarchy=true)", "team(capability.gpu=12), a(parent=team), b(parent=team), c"),
			Want: "Queue team is at its limit: capability is 12 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With capability: 16 GPUs for Queue team, it would start and evict nothing."},
		{Upstream: "AdmitQueues for the root", Nodes: 3, Jobs: second,
			Policy: withQueues(plain, "gang; predicates, capacity(enableHierarchy=true)", "root(capability.gpu=12), a, b, c"),
			Want: "Queue root is at its limit: capability is 12 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With capability: 16 GPUs for Queue root and the webhook's --enable-root-queue-protection=false, it would start and evict nothing."},
		{Upstream: "AdmitQueues for a capability above the parent's", Nodes: 3, Jobs: second,
			Policy: withQueues(plain, proportion, "team(capability.gpu=12), a(parent=team capability.gpu=12), b, c"),
			Want:   "Queue a is at its limit: capability is 12 GPUs, 8 are in use, and the job needs 8. The nodes have room."},
		{Upstream: "AdmitQueues for a guarantee below the children's", Nodes: 2, Jobs: second,
			Policy: withQueues(plain, "gang; predicates, capacity(enableHierarchy=true)",
				"org(capability.gpu=16), team(parent=org guarantee.gpu=4), a(parent=org), b(parent=team guarantee.gpu=4), c"),
			Want: "Queue team has guarantee: 4 GPUs, which leaves the job's queue 12 GPUs: 8 are in use, and the job needs 8. The nodes have room."},
		{Upstream: "AdmitQueues for a parent that deserves nothing", Nodes: 2, Jobs: borrower + owner,
			Policy: withQueues(evicting, capacity, "team, a(parent=team), b(deserved.gpu=8), c"),
			Want:   "old is not preempted: Queue a would exceed its deserved of 0 GPUs: 0 are in use, and the job needs 8."},
		{Upstream: "jobEnqueueableFn after another queue was closed and a capability lowered", Nodes: 4,
			Policy: withQueues(plain, proportion, "a(capability.gpu=12), b, c"), Jobs: "{id: other, queue: b, gpus: 8}, " + second,
			Later: func(m *moment.Moment) {
				m.Params["queues"] = "a(capability.gpu=4), b, c"
				m.Config.Queues[1].Stopped = true
			},
			Want: "Queue a is beyond its limit: capability is 4 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With capability: 16 GPUs for Queue a, it would start and evict nothing."},
		{Upstream: "realCapability with another's guarantee", Nodes: 2, Policy: withQueues(plain, proportion, "a, b(guarantee.gpu=4), c"), Jobs: second,
			Want: "Queue b has guarantee: 4 GPUs, which leaves the job's queue 12 GPUs: 8 are in use, and the job needs 8. The nodes have room. " +
				"With guarantee: 0 GPUs for Queue b, it would start and evict nothing."},
		{Upstream: "realCapability with several guarantees", Nodes: 3, Jobs: second,
			Policy: withQueues(plain, proportion, "a, b(guarantee.gpu=8), c(guarantee.gpu=4)"),
			Want: "Queue b has guarantee: 8 GPUs, and other queues withhold 4, which leaves the job's queue 12 GPUs: 8 are in use, and the job needs 8. " +
				"The nodes have room. With guarantee: 4 GPUs for Queue b, it would start and evict nothing."},
		{Upstream: "realCapability with guarantees on two levels", Nodes: 3, Jobs: second,
			Policy: withQueues(plain, "gang; predicates, capacity(enableHierarchy=true)",
				"org(capability.gpu=24), team(parent=org guarantee.gpu=8), a(parent=team), b(parent=team guarantee.gpu=8), c(parent=org guarantee.gpu=4)"),
			Want: "Queue b has guarantee: 8 GPUs, and other queues withhold 4, which leaves the job's queue 12 GPUs: 8 are in use, and the job needs 8. " +
				"The nodes have room. With guarantee: 4 GPUs for Queue b, it would start and evict nothing."},
		{Upstream: "queueAllocatable of proportion", Nodes: 4, Policy: withQueues("allocate", proportion, "a, b, c"),
			Jobs: "{id: old, queue: a, gpus: 16}, {id: big, submit: 1m, queue: b, gpus: 24}, {id: x, submit: 2m, queue: a, gpus: 8}",
			Want: "Queue a is at its limit: its share by weight (1) is 16 GPUs, 16 are in use, and the job needs 8. The nodes have room. " +
				"With weight: 3 for Queue a, it would start and evict nothing."},
		{Upstream: "runOnce, then IsPending in preempt", Nodes: 1, Policy: withQueues(plain, "priority, gang(enablePreemptable=false); predicates, proportion", "a, b, c"),
			Jobs: "{id: old, queue: a, gpus: 8}" + urgent,
			Want: "old has a lower priority, but is not preempted: Volcano's actions lack preempt. " +
				"With that changed, the plugin proportion does not enqueue the job. " +
				`With actions: "allocate, preempt", it would start, and old (8 GPUs) would stop.`},
		{Upstream: "jobEnqueueableFn of overcommit", Nodes: 2, Jobs: borrower + owner,
			Policy: withQueues("enqueue, allocate, reclaim", "gang(enableReclaimable=false); overcommit, predicates, capacity", "a(deserved.gpu=8), b(deserved.gpu=8), c"),
			Want: "old is not preempted: the plugin overcommit does not enqueue the job (16 used + 8 needed > 19.2 GPUs with overcommit-factor 1.2). " +
				"With enableJobEnqueued: false for overcommit, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "PreemptiveFn", Nodes: 2, Policy: withQueues(evicting, capacity, "a(deserved.gpu=4), b(deserved.gpu=8), c"), Jobs: borrower + owner,
			Want: "old is not preempted: Queue a would exceed its deserved of 4 GPUs: 0 are in use, and the job needs 8. " +
				"With deserved: 8 GPUs for Queue a, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "Reclaimable of a queue", Nodes: 2, Policy: withQueues(evicting, capacity, "a(deserved.gpu=8), b(deserved.gpu=8 reclaimable=false), c"), Jobs: borrower + owner,
			Want: "old is not preempted: reclaimable of Queue b is false. " +
				"With reclaimable: true for Queue b, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "ReclaimableFn of capacity", Nodes: 2, Policy: withQueues(evicting, capacity, "a(deserved.gpu=8), b(deserved.gpu=16), c"), Jobs: borrower + urgent,
			Want: "old has a lower priority, but is not preempted: Queue b is within its deserved of 16 GPUs."},
		{Upstream: "Preemptable of a task", Nodes: 1, Policy: withQueues(evicting, "priority; gang(enablePreemptable=false), predicates", "a, b, c"),
			Jobs: "{id: old, queue: a, podSets: [{name: w, gpusPerPod: 8, preemptable: false}]}" + urgent,
			Want: "old has a lower priority, but is not preempted: volcano.sh/preemptable of its pods is false."},
		{Upstream: "preemptableFn of gang", Nodes: 1, Policy: withQueues(evicting, proportion, "a, b, c"), Jobs: "{id: old, queue: a, gpus: 8}" + urgent,
			Want: "old has a lower priority, but is not preempted: the plugin gang spares a job at its minAvailable (1 of 1 pod). " +
				"With enablePreemptable: false for gang, it would start, and old (8 GPUs) would stop."},
		{Upstream: "taskEligibleToPreempt", Nodes: 1, Policy: withQueues(evicting, "priority; gang(enablePreemptable=false), predicates", "a, b, c"),
			Jobs: "{id: old, queue: a, gpus: 8}, {id: x, submit: 1m, queue: a, gpus: 8, priority: 9, preemptionPolicy: Never}",
			Want: "old has a lower priority, but is not preempted: its PriorityClass has preemptionPolicy: Never. " +
				"With preemptionPolicy: PreemptLowerPriority in a new PriorityClass, a resubmitted job would start, and old (8 GPUs) would stop."},
	}
	for i := range cases {
		cases[i].Settings = obstacletest.ThreeQueues
	}
	obstacletest.Check(t, cases)
}

func TestObstaclesOfTopologyAndIdleQuota(t *testing.T) {
	const x = obstacletest.BothRacksInUse + "{id: x, submit: 2m, gpusPerPod: 2, topology: {required: rack}, "
	const policy = "{name: volcano, actions: 'allocate, preempt', tiers: 'priority, gang(enablePreemptable=false); predicates, network-topology-aware'}"
	const urgent = ", {id: x, submit: 1m, gpus: 8, priority: 9"
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "allocate", Racks: 2, Nodes: 2, Policy: policy, Jobs: x + "pods: 6}",
			Want: "It requires one rack for 6 pods (networkTopology.highestTierAllowed: 1), and the closest, rack-1, has room for 5. " +
				"Without small, it would start. With networkTopology.highestTierAllowed: 2, a resubmitted job would start and evict nothing."},
		{Upstream: "allocate on the empty cluster", Racks: 2, Nodes: 2, Policy: policy, Jobs: x + "pods: 9}",
			Want: "It can never start on these nodes: it requires one rack for 9 pods (networkTopology.highestTierAllowed: 1), and the largest, rack-1, can hold 8."},
		{Upstream: "an elastic job needs a HyperNode for all pods", Racks: 2, Nodes: 2, Policy: policy, Jobs: x + "pods: 6, minMember: 2}",
			Want: "It requires one rack for 6 pods (networkTopology.highestTierAllowed: 1), and the closest, rack-1, has room for 5. " +
				"Without small, it would start. With networkTopology.highestTierAllowed: 2, a resubmitted job would start and evict nothing."},
		{Upstream: "ContainsNetworkTopology", Racks: 1, Nodes: 1, Policy: policy, Jobs: "{id: old, gpus: 8}" + urgent + ", topology: {preferred: rack}}",
			Want: "old has a lower priority, but is not preempted: Volcano's action preempt skips every job that has a networkTopology. " +
				"With no networkTopology, a resubmitted job would start, and old (8 GPUs) would stop."},
		{Upstream: "ValidateVictims", Nodes: 1, Policy: policy, Jobs: "{id: old, gpus: 4}, {id: equal, gpus: 4, priority: 9}" + urgent + "}",
			Want: "old has a lower priority, but is not preempted: the pods that may be evicted free too little."},
		{Upstream: "jobEnqueueableFn counts Inqueue", Nodes: 2, Policy: "volcano", Settings: "queues: [{name: a, quota: {gpu: 12}}]",
			Jobs: "{id: old, gpus: 1}, {id: typo, gpus: 8, nodeSelector: {pool: none}}, {id: x, submit: 1m, gpus: 8}",
			Want: "Queue a is at its limit: capability is 12 GPUs, 1 is in use, 8 are booked, and the job needs 8. " +
				"typo books 8 GPUs for pods that are on no node. The nodes have room. Without typo, it would start."},
	})
}

func TestPropertiesOfObstacles(t *testing.T) {
	obstacletest.CheckProperties(t, drawnWith("predicates, "))
	obstacletest.CheckTopologyProperties(t, drawnWith("predicates, network-topology-aware, "))
}

func drawnWith(plugins string) func(r *rand.Rand) (policy, settings string) {
	return func(r *rand.Rand) (policy, settings string) {
		pick := func(words ...string) string { return obstacletest.Pick(r, words...) }
		queue := func() string {
			return pick("weight=2", "capability.gpu=12", "guarantee.gpu=4", "deserved.gpu=8", "deserved.gpu=8 reclaimable=false")
		}
		actions := pick("enqueue, ", "") + "allocate" + pick("", ", preempt") + pick("", ", reclaim")
		tiers := "priority, " + pick("gang", "gang(enablePreemptable=false)") + "; " + pick("overcommit, ", "") + plugins + pick("proportion", "capacity")
		return withQueues(actions, tiers, fmt.Sprintf("a(%s), b(%s), c(%s)", queue(), queue(), queue())), obstacletest.ThreeQueues
	}
}
