package audit

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// On each day, a job waits on an idle cluster from the morning on. The cluster is full at another time, so no ceiling explains that.
func TestJobsThatStartAtOneTimeOfDayShowARule(t *testing.T) {
	ownUser := func(day int) string { return fmt.Sprint("u", day) }
	for name, c := range map[string]struct {
		jobOn  func(day int, at float64) Job
		isRule bool
	}{
		"every evening":   {func(day int, at float64) Job { return jobOf(ownUser(day), 1, at+6, at+18.1, at+19) }, true},
		"at midnight":     {func(day int, at float64) Job { return jobOf(ownUser(day), 1, at+6, at+23.9+float64(day%2)/5, at+25) }, true},
		"at any time":     {func(day int, at float64) Job { return jobOf(ownUser(day), 1, at+6, at+10+float64(day), at+23) }, false},
		"only one user":   {func(_ int, at float64) Job { return jobOf("a", 1, at+6, at+18.1, at+19) }, false},
		"submitted daily": {func(day int, at float64) Job { return jobOf(ownUser(day), 1, at+17, at+18.1, at+19) }, false},
		"only on one day": {func(day int, at float64) Job { return jobOf(ownUser(day), 1, 5*24+6, 5*24+18.1, 5*24+19) }, false},
	} {
		log := days(func(day int, at float64) []Job { return []Job{c.jobOn(day, at), jobOf("", 9, at+2, at+2, at+3)} })
		if waiting := Of(log).Recorded(); waiting.Leading().Is(metrics.CauseDailyRule) != c.isRule {
			t.Errorf("%s: %+v", name, waiting)
		}
	}
}

// The last job comes with the last submission, so its wait has no cause of its own.
func TestADailyRuleHasItsTimeAndOnlyTheWaitOfItsJobs(t *testing.T) {
	log := days(func(day int, at float64) []Job {
		return []Job{named("held", jobOf(fmt.Sprint("u", day), 1, at+6, at+18.1, at+19)), jobOf("", 1, at+1, at+2, at+2.5), jobOf("", 10, at+4, at+4, at+5)}
	})
	a := Of(log)
	if got := sentenceOf(a); !strings.Contains(got, "11 jobs held until the hour at which job held started") || a.Detail.RestP95Seconds != hour {
		t.Errorf("%q, which leaves %v s", got, a.Detail.RestP95Seconds)
	}

	log.Origin = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
	if got := sentenceOf(Of(log)); !strings.Contains(got, "(11 jobs held until 19:00)") {
		t.Error(got)
	}
}
