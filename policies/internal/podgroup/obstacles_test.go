package podgroup_test

import (
	"math/rand/v2"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/obstacletest"
)

func TestObstacles(t *testing.T) {
	const x = obstacletest.BothRacksInUse + "{id: x, submit: 2m, gpusPerPod: 2, topology: {required: rack}, "
	obstacletest.Check(t, []obstacletest.Case{
		{Upstream: "a placement", Racks: 2, Nodes: 2, Policy: "native-gang", Jobs: x + "pods: 6}",
			Want: "It requires one rack for 6 pods (schedulingConstraints.topology: rack), and the closest, rack-1, has room for 5. " +
				"Without small, it would start. With schedulingConstraints.topology: zone, a resubmitted job would start and evict nothing."},
		{Upstream: "a placement on the empty cluster", Racks: 2, Nodes: 2, Policy: "native-gang", Jobs: x + "pods: 9}",
			Want: "It can never start on these nodes: it requires one rack for 9 pods (schedulingConstraints.topology: rack), and the largest, rack-1, can hold 8."},
		{Upstream: "PodEligibleToPreemptOthers", Nodes: 1, Policy: "native-gang",
			Jobs: "{id: old, gpus: 8}, {id: x, submit: 1m, gpus: 8, priority: 5, preemptionPolicy: Never}",
			Want: "old has a lower priority, but is not preempted: its PriorityClass has preemptionPolicy: Never. " +
				"With preemptionPolicy: PreemptLowerPriority in a new PriorityClass, a resubmitted job would start, and old (8 GPUs) would stop."},
	})
}

func TestPropertiesOfObstacles(t *testing.T) {
	configure := func(r *rand.Rand) (policy, settings string) {
		return "{name: native-gang, preemption: '" + obstacletest.Pick(r, "on", "off") + "'}", obstacletest.ThreeQueues
	}
	obstacletest.CheckProperties(t, configure)
	obstacletest.CheckTopologyProperties(t, configure)
}
