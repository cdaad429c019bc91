package backfill

import (
	"fmt"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// startsUnderCap returns the hours of the first starts of jobs on nodes of one GPU, under a cap of 10h. A job is given as its
// submission, its nodes and its hours of work.
func startsUnderCap(t *testing.T, nodes int, jobs ...[3]int64) string {
	t.Helper()
	const hour = int64(time.Hour)
	cfg := emptyCluster(t, nodes, 1)
	hardware.Of(cfg).Cap = &hardware.RunCap{Limit: 10 * hour}
	for i, job := range jobs {
		pods := []workloads.PodSet{{Name: "main", Count: int32(job[1]), Request: topology.Resources{topology.GPU: topology.Milli}}}
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: int64(i), Queue: cfg.Queues[0].Name, PodSets: pods,
			Submit: job[0] * hour, Duration: job[2] * hour})
	}

	declaration := Declaration()
	e, err := sim.New(cfg, declaration.New(map[string]string{"estimates": "actual"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
	}

	var starts []int64
	for _, row := range e.Finish().Rows() {
		starts = append(starts, row.FirstStart/hour)
	}
	return fmt.Sprint(starts)
}

func TestAStoppedJobIsBehindALaterOneThatWaits(t *testing.T) {
	if got, want := startsUnderCap(t, 1, [3]int64{0, 1, 30}, [3]int64{5, 1, 30}), "[0 10]"; got != want {
		t.Errorf("starts = %s, want %s", got, want)
	}
}

// The wide job can start when the first is stopped at 10h. A plan with all 50h would let the third job delay it.
func TestThePlanEndsARunAtTheCap(t *testing.T) {
	if got, want := startsUnderCap(t, 2, [3]int64{0, 1, 50}, [3]int64{1, 2, 1}, [3]int64{5, 1, 8}), "[0 10 11]"; got != want {
		t.Errorf("starts = %s, want %s", got, want)
	}
}
