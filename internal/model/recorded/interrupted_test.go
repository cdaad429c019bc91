package recorded

import (
	"testing"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestAttemptsOfAPreemptedJob(t *testing.T) {
	job := workloads.Job{Row: 1, Submit: 100, Duration: 40, RecordedWait: 10, PodSets: []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: 1}}}}
	carried, copied := job, job
	carried.Carried, carried.Submit, carried.RecordedWait = true, 120, 0
	copied.RecordedWait = 0

	for _, c := range []struct {
		name       string
		job        workloads.Job
		interval   int64
		held, work float64
	}{
		{"from zero", job, 0, 65, 40},
		{"with checkpoints", job, 10, 65, 60},
		{"begun before the period", carried, 0, 55, 40},
		{"a copy", copied, 0, 0, 0},
	} {
		log := Log{
			Interrupted:        map[int64][]workloads.Attempt{1: {{Start: 10, Length: 25, Kind: workloads.AttemptPreempted}, {Start: 50, Length: 40, Kind: workloads.AttemptCompleted}}},
			Earlier:            map[int64]Earlier{1: EarlierAt(&job, 120)},
			CheckpointInterval: c.interval,
		}

		var held, work float64
		for a := range log.AttemptsOf(&c.job) {
			held += float64(a.Length)
			work += a.WorkWithin(100, 190)
		}
		if held != c.held || work != c.work {
			t.Errorf("%s: held %g with %g of work, want %g with %g", c.name, held, work, c.held, c.work)
		}
	}
}
