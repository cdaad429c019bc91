package recorded

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// listOf gives each job 100 milli-GPU, so that its use in a period of 100 ns equals its time there.
func listOf(jobs ...workloads.Job) *joblist.List {
	list := &joblist.List{}
	for _, j := range jobs {
		j.PodSets = []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: 100}}}
		list.Append(&j)
	}
	return list
}

func TestUseSumsTheRecordedTimeWithinThePeriod(t *testing.T) {
	earlier := map[int64]Earlier{1: {Length: 30}, 2: {Wait: 5, Length: 20}, 3: {Wait: 5, Length: 20}}
	logged := listOf(
		workloads.Job{Row: 1, Submit: 100, Duration: 30, Carried: true},
		workloads.Job{Row: 2, Submit: 101, Duration: 20, Carried: true},
		workloads.Job{Row: 3, Submit: 101, Duration: 20, Carried: true},
		workloads.Job{Row: 4, Submit: 150, Duration: 500, RecordedWait: 40}, // 10 lie in the period
		workloads.Job{Row: 5, Submit: 160, Duration: 500},                   // it never started
	)
	added := listOf(workloads.Job{Submit: 193, Duration: 50})

	for name, c := range map[string]struct {
		pending      int
		factor, want float64
	}{
		"a backlog that is gone at the end": {0, 1, 40 + 7},
		"half of it stands":                 {1, 1, 60 + 7},
		"it counts at most once":            {9, 1, 80 + 7},
		"added jobs have no factor":         {0, 2, 80 + 7},
	} {
		log := Log{Earlier: earlier, Pending: c.pending}
		use := log.UseOf([]Jobs{logged, added}, 100, 200, func(*workloads.Job) float64 { return c.factor })
		if use.GPUs != c.want {
			t.Errorf("%s: use = %g, want %g", name, use.GPUs, c.want)
		}
	}
}

func TestAWindowHasItsOwnBacklogAndPendingJobs(t *testing.T) {
	jobs := listOf(
		workloads.Job{Row: 1, Submit: 90, RecordedWait: 30, Duration: 20},
		workloads.Job{Row: 2, Submit: 190, RecordedWait: 30, Duration: 20},
		workloads.Job{Row: 3, Submit: 300, RecordedWait: 30, Duration: 20},
	)
	cut := (&Log{Pending: 7}).Within(jobs, 100, 200)
	if want := (Earlier{Wait: 20, Length: 20, Age: 10}); len(cut.Earlier) != 1 || cut.Earlier[1] != want || cut.Pending != 1 {
		t.Errorf("earlier = %v with %d pending, want only %v with 1", cut.Earlier, cut.Pending, want)
	}
}

func TestAnEarlierJobKeepsItsShareInARetimedLog(t *testing.T) {
	log := &Log{Earlier: map[int64]Earlier{1: {Length: 40}, 2: {Length: 40}}}
	retimed := log.Retimed(map[int64]float64{1: 0.25, 3: 0.5})
	if len(retimed.Earlier) != 2 || retimed.Earlier[1].Length != 10 || retimed.Earlier[2].Length != 40 || log.Earlier[1].Length != 40 {
		t.Errorf("earlier jobs = %v, and %v in the original", retimed.Earlier, log.Earlier)
	}
}
