package yunikorn_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
	"github.com/gangplan/gangplan/internal/scenario/moment"
)

// withTree has the leaves a and b below root.t, and c below root.
func withTree(parent, a, b, c string) string {
	return fmt.Sprintf("{name: yunikorn, queues: 'root.t(%s), root.t.a(%s), root.t.b(%s), root.c(%s)'}", parent, a, b, c)
}

func TestObstacles(t *testing.T) {
	const guaranteed, holder = "guaranteed.gpu=8", "{id: old, queue: c, pods: 2, gpusPerPod: 8}"
	const x, urgent = ", {id: x, submit: 1m, queue: a, gpus: 8}", ", {id: x, submit: 1m, queue: a, gpus: 8, priority: 9}"
	cases := []obstacletest.Case{
		{Upstream: "getHeadRoom", Policy: withTree("max.gpu=12", "", "", ""), Jobs: "{id: old, queue: b, gpus: 8}" + x,
			Want: "Queue root.t is at its limit: resources.max is 12 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With resources.max: 16 GPUs for Queue root.t, it would start and evict nothing."},
		{Upstream: "checkPreemptionQueueGuarantees without any", Policy: withTree("", "", "", ""), Jobs: holder + urgent,
			Want: "old has a lower priority, but is not preempted: Queue root.t.a has no resources.guaranteed, so its pods never preempt. " +
				"With resources.guaranteed: 8 GPUs for Queue root.t.a, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "checkPreemptionQueueGuarantees", Policy: withTree("", "guaranteed.gpu=4", "", ""), Jobs: holder + x,
			Want: "old is not preempted: Queue root.t.a would exceed its resources.guaranteed of 4 GPUs: 0 are in use, and the job needs 8. " +
				"With resources.guaranteed: 8 GPUs for Queue root.t.a, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "checkQueueResource", Policy: withTree("guaranteed.gpu=8", "guaranteed.gpu=4", "guaranteed.gpu=4", ""), Jobs: holder + x,
			Want: "old is not preempted: Queue root.t.a would exceed its resources.guaranteed of 4 GPUs: 0 are in use, and the job needs 8."},
		{Upstream: "findPreemptionFenceRoot", Policy: withTree("preemption.policy=fence", guaranteed, "", ""), Jobs: holder + x,
			Want: "old is not preempted: preemption.policy: fence on Queue root.t hides it. " +
				"With preemption.policy: default for Queue root.t, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "findEligiblePreemptionVictims if disabled", Policy: withTree("", guaranteed, "", "preemption.policy=disabled"), Jobs: holder + x,
			Want: "old is not preempted: preemption.policy of Queue root.c is disabled. " +
				"With preemption.policy: default for Queue root.c, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "GetRemainingGuaranteedResource", Policy: withTree("", guaranteed, "", "guaranteed.gpu=16"), Jobs: holder + urgent,
			Want: "old has a lower priority, but is not preempted: Queue root.c is within its resources.guaranteed of 16 GPUs."},
		{Upstream: "findEligiblePreemptionVictims by priority", Policy: withTree("", guaranteed, "", "priority.offset=100"), Jobs: holder + urgent,
			Want: "old has a lower priority, but is not preempted: its priority is not low enough (priority.offset of Queue root.c is 100)."},
		{Upstream: "findPreemptionFenceRoot with the ask's offset", Policy: withTree("", guaranteed+" priority.offset=-100", "", ""), Jobs: holder + urgent,
			Want: "old has a lower priority, but is not preempted: its priority is not low enough (priority.offset of Queue root.t.a is -100)."},
		{Upstream: "CheckPreconditions", Policy: withTree("", guaranteed+" preemption.delay=4h", "", ""), Jobs: holder + x,
			Want: "old is not preempted: the job has not yet waited for the preemption.delay of Queue root.t.a, which is 4h. " +
				"With preemption.delay: 30s for Queue root.t.a, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "CheckPreconditions after the delay", Policy: withTree("", guaranteed+" preemption.delay=4h", "", "preemption.policy=disabled"), Jobs: holder + x,
			Later: func(m *moment.Moment) { m.Waiting[0].Waited = int64(5 * time.Hour) },
			Want: "old is not preempted: preemption.policy of Queue root.c is disabled. " +
				"With preemption.policy: default for Queue root.c, it would start, and old (16 GPUs) would stop, but may keep holding 8."},
		{Upstream: "getHeadRoom after a max was lowered", Policy: withTree("max.gpu=12", "", "", ""), Jobs: "{id: old, queue: b, gpus: 8}" + x,
			Later: func(m *moment.Moment) { m.Params["queues"] = "root.t(max.gpu=4), root.t.a, root.t.b, root.c" },
			Want: "Queue root.t is beyond its limit: resources.max is 4 GPUs, 8 are in use, and the job needs 8. The nodes have room. " +
				"With resources.max: 16 GPUs for Queue root.t, it would start and evict nothing."},
		{Upstream: "calculateVictimsByNode", Policy: withTree("", "guaranteed.gpu=4", "", ""), Jobs: holder + ", {id: x, submit: 1m, queue: a, gpus: 4}",
			Want: "old is not preempted: YuniKorn takes only victims that fit the unused guarantee, and at most two for a pod."},
		{Upstream: "FindEligiblePreemptionVictims in one queue", Policy: withTree("", guaranteed, "", ""), Jobs: "{id: old, queue: a, pods: 2, gpusPerPod: 8}" + urgent,
			Want: "old has a lower priority, but is not preempted: YuniKorn never preempts within one queue."},
		{Upstream: "IsAllowPreemptOther", Policy: withTree("", guaranteed, "", ""), Jobs: holder + ", {id: x, submit: 1m, queue: a, gpus: 8, preemptionPolicy: Never}",
			Want: "old is not preempted: its PriorityClass has preemptionPolicy: Never. " +
				"With preemptionPolicy: PreemptLowerPriority in a new PriorityClass, a resubmitted job would start, and old (16 GPUs) would stop, but may keep holding 8."},
	}
	for i := range cases {
		cases[i].Nodes, cases[i].Settings = 2, obstacletest.ThreeQueues
	}
	obstacletest.Check(t, cases)
}

func TestPropertiesOfObstacles(t *testing.T) {
	obstacletest.CheckProperties(t, func(r *rand.Rand) (policy, settings string) {
		leaf := func() string {
			return obstacletest.Pick(r, "", "max.gpu=16", "guaranteed.gpu=8", "guaranteed.gpu=4 max.gpu=12", "preemption.policy=disabled", "priority.offset=5")
		}
		return withTree(obstacletest.Pick(r, "", "max.gpu=16", "preemption.policy=fence"), leaf(), leaf(), leaf()), obstacletest.ThreeQueues
	})
}
