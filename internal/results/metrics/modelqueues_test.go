package metrics

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

func TestTheQueueOfATeamCoversItsQueuesForModels(t *testing.T) {
	c := &sim.Config{Queues: []quota.Queue{{Name: "x"}, {Name: "x/h100"}, {Name: "x/a100"}}, Jobs: make([]workloads.Job, 3)}
	hardware.Of(c).ModelQueues = []hardware.ModelQueue{{Queue: 1, Team: 0, Model: "h100"}, {Queue: 2, Team: 0, Model: "a100"}}
	hardware.Of(c).UnlimitedParts = []int32{0}
	r := &sim.Result{
		Config: c,
		Jobs:   []sim.JobRow{{Queue: 0, State: sim.Finished}, {Queue: 1, State: sim.Finished}, {Queue: 2, State: sim.Finished}},
		Usage:  &sim.Usage{Queues: []sim.QueueUsage{{Nominal: 64_000}, {Nominal: 8000}, {Nominal: 16_000}}},
	}
	r.Window.To = 3600e9

	g := newGroupings(r)
	for j := range r.Jobs {
		g.add(j, &r.Jobs[j], true)
	}
	groups := slices.DeleteFunc(g.measure(), func(g Group) bool { return g.Kind != ByQueue })
	if len(groups) != 1 || groups[0].Name != "x" {
		t.Fatalf("groups = %+v, want only x", groups)
	}

	jobs, _ := groups[0].Metrics.Get(groupJobs)
	quotaHours, _ := groups[0].Metrics.Get(QuotaGPUHours)
	if jobs != 3 || quotaHours != 24 {
		t.Errorf("x has %v jobs and %v GPU-hours of quota, want 3 and 24", jobs, quotaHours)
	}
	if names := GroupNamesOf(c)[ByQueue]; !slices.Equal(names, []string{"x"}) {
		t.Errorf("names = %v, want only x", names)
	}
}
