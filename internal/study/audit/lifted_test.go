package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// limitedUntil has a user who submits four jobs a day, and may run only some at a time before a day.
func limitedUntil(lastDay, atOnce int, laterHours, laterWait float64) Log {
	return days(func(day int, at float64) []Job {
		jobs := []Job{jobOf("b", 10, at+20, at+20, at+21)}
		for i := range 4 {
			wait, hours := float64(i/atOnce), 1.0
			if day >= lastDay {
				wait, hours = laterWait, laterHours
			}
			jobs = append(jobs, jobOf("a", 1, at, at+wait, at+wait+hours))
		}
		return jobs
	})
}

func TestALimitThatWasRaisedIsNoCauseOfToday(t *testing.T) {
	waiting := Of(limitedUntil(6, 2, 1, 0)).Recorded()
	const want = "100% of the waiting was at a limit of 2 GPUs or 2 running jobs (user a) that seems to have been raised: rely only on the days after day 7."
	if got := waiting.Leading().Sentence(); got != want {
		t.Fatal(got)
	}
	if l := waiting.Detail.Held.Lifted; l.P95BeforeSeconds != hour || l.P95SinceSeconds != 0 {
		t.Errorf("%+v", l)
	}
}

func TestWaitsCanEndWithoutARaisedLimit(t *testing.T) {
	exempted := limitedUntil(6, 2, 2, 0)
	exempted.Jobs = exempted.Jobs[:7*5]
	for day := 7.0; day < 12; day++ {
		exempted.Jobs = append(exempted.Jobs, jobOf("a", 1, 24*day, 24*day, 24*day+4))
	}

	for name, log := range map[string]Log{
		"one exemption":       exempted,
		"too few days before": limitedUntil(2, 2, 1, 0),
		"too few days since":  limitedUntil(10, 2, 1, 0),
		"a chain of jobs":     limitedUntil(6, 1, 1, 0),
		"less work since":     limitedUntil(6, 2, 0.2, 0),
		"similar waits since": limitedUntil(6, 2, 1, 0.8),
	} {
		if l := Of(log).Cause(metrics.CauseLiftedLimit); l != nil {
			t.Errorf("%s: %+v", name, l)
		}
	}
}

func TestAStatedQuotaCanBeLiftedToo(t *testing.T) {
	log := limitedUntil(6, 2, 1, 0)
	for i := range log.Jobs {
		j := &log.Jobs[i]
		j.User, j.Queue, j.Quota = "", j.User, 2000
	}
	if l := Of(log).Cause(metrics.CauseLiftedLimit); l == nil || !l.Evidence.Held.Lifted.Limit.IsQuota() {
		t.Errorf("%+v", l)
	}
}

// A job arrives each hour. The waits fall from 50 hours to none at hour 100.
func TestABacklogLastsUntilTheQueueIsAsUsual(t *testing.T) {
	log := Log{GPUs: 10_000}
	for i := range 400 {
		submit := float64(i)
		start := max(submit, 50+submit/2)
		log.Jobs = append(log.Jobs, jobOf("", 10, submit, start, start+0.5))
	}
	if _, s := divide(log); s.endOfBacklog(10*hour) != 99.5*hour {
		t.Error(s.endOfBacklog(10*hour) / hour)
	}
}

// Another audit of the earlier days is the costliest evidence of all.
func TestALiftedLimitIsNotLookedForIfOtherCausesHaveTheWaiting(t *testing.T) {
	for left, isFound := range map[float64]bool{0.21: true, 0.19: false} {
		q := newInquiry(divide(limitedUntil(6, 2, 1, 0)))
		for i := range q.open {
			q.open[i].add(q.open[i], left-1)
		}
		if got := q.liftedLimit() != nil; got != isFound {
			t.Errorf("with %v of the waiting left, found = %v, want %v", left, got, isFound)
		}
	}
}
