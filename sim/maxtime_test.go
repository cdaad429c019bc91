package sim_test

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// underCap runs jobs on one node with a cap of 1,000s and a restart of 100s. The job "service" is one.
func underCap(t *testing.T, jobs ...workloads.Job) *sim.Result {
	t.Helper()
	for i := range jobs {
		jobs[i].Row = int64(i)
	}
	s := randomCase{policy: "gang", cfg: sim.Config{Timing: sim.Instant, Cluster: hosts(8), Queues: []quota.Queue{{Name: jobs[0].Queue}}, Jobs: jobs}}
	spec := hardware.Of(&s.cfg)
	spec.Cap = &hardware.RunCap{Limit: 1000 * sec, Restart: 100 * sec}
	spec.Services = &demand.Services{IDs: map[string]bool{"service": true}}

	e, err := sim.New(&s.cfg, s.newPolicy(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
	}
	return e.Finish()
}

func TestTheRunsOfOneJobUnderACap(t *testing.T) {
	withLimit := func(work, limit int64) workloads.Job {
		job := gang("j", 1, 8, work)
		job.TimeLimit = limit * sec
		return job
	}

	for name, c := range map[string]struct {
		job        workloads.Job
		state      sim.JobState
		endSeconds int64
		requeues   int32
	}{
		"ends at the cap":                  {gang("j", 1, 8, 1000), sim.Finished, 1000, 0},
		"runs on within a restart":         {gang("j", 1, 8, 1100), sim.Finished, 1100, 0},
		"is stopped beyond that":           {gang("j", 1, 8, 1101), sim.Finished, 1201, 1},
		"works for 900s in each later run": {gang("j", 1, 8, 3000), sim.Finished, 3300, 3},
		"is a service":                     {gang("service", 1, 8, 3000), sim.Finished, 3000, 0},
		"has its limit over all runs":      {withLimit(3000, 1500), sim.Failed, 1600, 1},
		"loses no limit to its restarts":   {withLimit(3000, 3001), sim.Finished, 3300, 3},
	} {
		r := underCap(t, c.job)
		if row := r.Row(0); row.State != c.state || r.End != c.endSeconds*sec || row.Requeues != c.requeues {
			t.Errorf("a job that %s is %v at %ds after %d requeues, want %v at %ds after %d",
				name, row.State, r.End/sec, row.Requeues, c.state, c.endSeconds, c.requeues)
		}
	}
}

func TestAStoppedJobQueuesAsTheYoungest(t *testing.T) {
	waiting := gang("waiting", 1, 8, 50)
	waiting.Submit = 999 * sec
	r := underCap(t, gang("long", 1, 8, 1500), waiting)

	got := []int64{r.Row(0).FirstStart / sec, r.Row(1).FirstStart / sec, r.Row(0).Finish / sec}
	if want := []int64{0, 1000, 1650}; !slices.Equal(got, want) {
		t.Errorf("the first starts and the end of the long job = %v, want %v", got, want)
	}
}

func TestManyStopsAreNoLivelock(t *testing.T) {
	r := underCap(t, gang("j", 1, 8, 100+900*500))
	if row := r.Row(0); row.State != sim.Finished || row.Requeues != 499 || len(r.Findings) > 0 {
		t.Errorf("the job is %v after %d requeues, with the verdicts %v; want it finished after 499, without any", row.State, row.Requeues, r.Findings)
	}
}
