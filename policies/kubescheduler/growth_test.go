package kubescheduler

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

func TestPinnedPodsLeaveNoState(t *testing.T) {
	c := cluster(t, slices.Repeat([]int64{8}, 50)...)
	var jobs []workloads.Job
	for i := range 500 {
		j := job(fmt.Sprint("j", i), int64(10*i), 2, 1, 5)
		j.PodSets[0].Node, j.Priority = c.Nodes[i%50].Name, int32(i%3)
		jobs = append(jobs, j)
	}
	policy := NewPolicy("per-pod", nil)
	e, err := sim.New(&sim.Config{Cluster: c, Jobs: jobs, Queues: []quota.Queue{{Name: "default"}}}, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	e.Run()
	k := policy.Binder.(*binder)
	got := [...]int{len(k.classes), k.fleet.Classes(), k.onNodes.Peak()}
	if want := [...]int{1, 0, 1}; got != want {
		t.Errorf("pod classes, node classes and job slots are %v, want %v", got, want)
	}
}
