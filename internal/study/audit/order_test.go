package audit

import "testing"

func TestAStrictOrderNeedsManyJobsThatDidNotPass(t *testing.T) {
	for _, c := range []struct {
		jobs, passing int
		want          bool
	}{{300, 0, true}, {300, 1, true}, {300, 10, false}, {50, 0, false}} {
		var jobs []Job
		for i := range c.jobs {
			j := Job{Submit: float64(i), Start: float64(3600 * i)}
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
			jobs = append(jobs, Job{Submit: at, Start: 3600 * at, Queue: "busy", Quota: quota}, Job{Submit: at, Start: at, Queue: "idle", Quota: quota})
		}
		if got := startsInOrder(jobs); got != want {
			t.Errorf("with a quota of %d: got %v", quota, got)
		}
	}
}
