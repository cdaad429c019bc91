package audit

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A crowd is some users who each run a number of equal jobs at once every day, while as many further jobs wait for those.
type crowd struct {
	users, jobs int
	gpus        int64
}

func logOfCrowds(crowds ...crowd) Log {
	log := Log{GPUs: 1000_000}
	for day := range 12 {
		at := 24 * float64(day)
		for i, c := range crowds {
			for user := range c.users {
				name := fmt.Sprintf("u%d-%d", i, user)
				for range c.jobs {
					log.Jobs = append(log.Jobs, jobOf(name, c.gpus, at, at, at+2), jobOf(name, c.gpus, at, at+2, at+4))
				}
			}
		}
	}
	return log
}

func TestAFewRaisedLimitsDoNotHideTheCommonOne(t *testing.T) {
	type found struct {
		gpus              float64
		jobs              int64
		users, exceptions int
	}
	for _, c := range []struct {
		name   string
		crowds []crowd
		want   found
	}{
		{"nobody has more", []crowd{{4, 8, 1}, {4, 4, 2}}, found{8, 0, 8, 0}},
		{"three have more", []crowd{{4, 8, 1}, {4, 4, 2}, {3, 12, 2}}, found{8, 0, 8, 3}},
		{"two have more, and most of the waiting", []crowd{{4, 8, 1}, {4, 4, 2}, {2, 64, 1}}, found{8, 0, 8, 2}},
		{"a limit of jobs, which larger jobs do not raise", []crowd{{8, 8, 1}, {3, 8, 4}}, found{0, 8, 11, 0}},
		{"a limit of jobs with exceptions", []crowd{{4, 4, 1}, {4, 4, 2}, {3, 16, 1}}, found{0, 4, 8, 3}},
	} {
		cause := Of(logOfCrowds(c.crowds...)).Cause(metrics.CauseLimit)
		if cause == nil {
			t.Errorf("%s: no limit, want %+v", c.name, c.want)
			continue
		}
		l := cause.Evidence.Limit
		if got := (found{l.GPUs, l.Jobs, len(l.Names), len(l.Exceptions)}); got != c.want || cause.Share < 0.99 {
			t.Errorf("%s: %+v has %.2f of the waiting, want all at %+v", c.name, got, cause.Share, c.want)
		}
	}
}

func TestWeakEvidenceShowsNoCommonLimit(t *testing.T) {
	for name, crowds := range map[string][]crowd{
		"chains of one job at a time": {{8, 1, 2}, {3, 1, 4}},
		"too few users":               {{4, 4, 2}, {1, 6, 4}},
		"too many exceptions":         {{5, 4, 2}, {3, 6, 4}},
	} {
		if _, s := divide(logOfCrowds(crowds...)); s.commonLimit != (usage{}) {
			t.Errorf("%s: the common limit is %+v, want none", name, s.commonLimit)
		}
	}
}

// Two users wait at 8 GPUs. Six more reach that peak once without waiting, and one other has more.
func TestACountOfUsersShowsTheCommonLimit(t *testing.T) {
	log := logOfCrowds(crowd{1, 8, 1}, crowd{1, 4, 2}, crowd{1, 6, 4})
	for user := range 6 {
		name := fmt.Sprint("quiet", user)
		log.Jobs = append(log.Jobs, jobOf(name, 4, 0, 0, 1), jobOf(name, 4, 0, 0, 1))
	}
	if _, s := divide(log); s.commonLimit != (usage{gpus: 8000}) {
		t.Errorf("the common limit is %+v, want 8 GPUs", s.commonLimit)
	}
}

func TestAShortJobBesideALimitDoesNotHideIt(t *testing.T) {
	log := logOfCrowds(crowd{4, 8, 1}, crowd{4, 4, 2})
	log.Jobs = append(log.Jobs, jobOf("u0-0", 1, 0.5, 0.5, 1))
	if cause := Of(log).Cause(metrics.CauseLimit); cause == nil || cause.Share < 0.99 {
		t.Errorf("cause = %+v, want all waiting at the limit", cause)
	}

	for i := range log.Jobs {
		log.Jobs[i].UserLimit = 8000
	}
	if a := Of(log); a.UserLimitShare < 0.99 || len(a.Causes) > 0 {
		t.Errorf("%.2f of the waiting is at the stated limit, beside the causes %v, want all of it", a.UserLimitShare, a.Causes)
	}
}
