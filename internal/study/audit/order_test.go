package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAStrictOrderNeedsManyJobsThatDidNotPass(t *testing.T) {
	for _, c := range []struct {
		jobs, passing, sizes int
		want                 bool
	}{{300, 0, 2, true}, {300, 1, 2, true}, {300, 10, 2, false}, {50, 0, 2, false}, {300, 0, 1, false}} {
		var jobs []Job
		for i := range c.jobs {
			j := Job{Submit: float64(i), Start: float64(3600 * i), GPUs: int64(1 + i%c.sizes)}
			if i >= c.jobs-c.passing {
				j.Start = j.Submit
			}
			jobs = append(jobs, j)
		}
		if got := startsInOrder(jobs); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestOnlyAJobThatBackfillWouldNotPreferShowsPriorities(t *testing.T) {
	waiting := Job{Start: 9000, GPUs: 8000, Requested: 3600, User: "first"}
	for name, c := range map[string]struct {
		later Job
		want  bool
	}{
		"its like":        {Job{Submit: 1, Start: 600, GPUs: 8000, Requested: 3600, User: "second"}, true},
		"a smaller one":   {Job{Submit: 1, Start: 600, GPUs: 4000, Requested: 3600, User: "second"}, false},
		"a shorter one":   {Job{Submit: 1, Start: 600, GPUs: 8000, Requested: 600, User: "second"}, false},
		"the same user's": {Job{Submit: 1, Start: 600, GPUs: 8000, Requested: 3600, User: "first"}, false},
	} {
		if got := (&Audit{Summary: Summary{Waiting: &Causes{}}, log: Log{Jobs: []Job{waiting, c.later}}}).ShowsPriorities(); got != c.want {
			t.Errorf("passed by %s: got %v", name, got)
		}
	}
}

func TestEachQueueWithAQuotaHasItsOwnOrder(t *testing.T) {
	for quota, want := range map[int64]bool{8000: true, 0: false} {
		var jobs []Job
		for i := range 200 {
			at := float64(i)
			jobs = append(jobs, Job{Submit: at, Start: 3600 * at, Queue: "busy", Quota: quota}, Job{Submit: at, Start: at, GPUs: 1000, Queue: "idle", Quota: quota})
		}
		if got := startsInOrder(jobs); got != want {
			t.Errorf("with a quota of %d: got %v", quota, got)
		}
	}
}

// Each day, 20 small jobs run two at a time, on a cluster of two nodes.
func TestJobsThatEachTakeANodeShowNoStrictOrder(t *testing.T) {
	log := days(func(_ int, at float64) (jobs []Job) {
		for i := range 20 {
			start := at + float64(i/2)
			jobs = append(jobs, jobOf("", int64(1+i%2), at, start, start+1))
		}
		return append(jobs, jobOf("", 10, at+12, at+12, at+13))
	})
	log.PerNode = 5000

	if a := Of(log); a.InOrder || !startsInOrder(log.Jobs) || !a.Detail.Held.Exclusive {
		t.Error(a.Shares())
	}
}

func TestAnOrderThatTheSimulationHasIsNoOtherCause(t *testing.T) {
	log := days(func(_ int, at float64) []Job {
		jobs := []Job{jobOf("", 2, at, at, at+8), jobOf("", 10, at+1, at+8, at+9)}
		for range 10 {
			jobs = append(jobs, jobOf("", 1, at+2, at+9, at+10))
		}
		return jobs
	})
	for _, log.StatesOrder = range []bool{false, true} {
		if cause := Of(log).Recorded().Leading(); cause.Is(metrics.CauseStrictOrder) == log.StatesOrder {
			t.Errorf("stated %v: %+v", log.StatesOrder, cause)
		}
	}
}

// Most waiting is at the limit of user a. Later, the job of d passes its like, which waits for nodes.
func TestALimitHidesNoPriorityAmongOtherJobs(t *testing.T) {
	log := Log{GPUs: 10_000, Jobs: []Job{
		jobOf("a", 2, 0, 0, 20), jobOf("a", 2, 0, 20, 21),
		jobOf("b", 10, 30, 30, 32), jobOf("c", 10, 30.5, 33, 34), jobOf("d", 10, 31, 32, 33),
	}}
	if a := Of(log); a.Waiting.UnstatedLimits() <= 0.5 || !a.ShowsPriorities() {
		t.Errorf("it shows no priorities, with %s", a.Shares())
	}
}
