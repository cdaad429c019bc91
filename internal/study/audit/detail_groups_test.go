package audit

import (
	"slices"
	"strings"
	"testing"
)

func TestOneJobAmongManyCanHaveMostOfTheWaiting(t *testing.T) {
	for perDay, want := range map[int]string{10: "look for holds on the 1 job with 100% of the waiting", 2: "see why GPUs were free in 100% of the waiting"} {
		log := days(func(_ int, at float64) []Job { return slices.Repeat([]Job{jobOf("", 1, at, at, at+0.1)}, perDay) })
		log.Jobs = append(log.Jobs, named("held", jobOf("", 1, 101, 115, 116)))

		waiting := Of(log).Recorded()
		if got := waiting.BriefRemedy(); got != want || !strings.Contains(waiting.Remedy(), "job held") {
			t.Errorf("%s; %s", got, waiting.Remedy())
		}
	}
}

func TestTheLimitsOfSeveralArraysAreOneCause(t *testing.T) {
	a := Of(days(func(_ int, at float64) []Job {
		return []Job{jobOf("a", 1, at, at, at+2), named("1_2", jobOf("a", 1, at, at+2, at+3)),
			jobOf("b", 1, at, at, at+2), jobOf("b", 1, at, at, at+2), named("2_3", jobOf("b", 1, at, at+2, at+3)), jobOf("c", 10, at+8, at+8, at+9)}
	}))
	if got := a.Recorded().Remedy(); !strings.Contains(got, "and others throttle themselves") || a.Detail.RestP95Seconds != 0 {
		t.Errorf("%s, which leaves %v s", got, a.Detail.RestP95Seconds)
	}
}

func TestAQOSHasALimitOnlyIfOtherJobsUseFarMoreGPUs(t *testing.T) {
	for othersGPUs, isLimit := range map[int64]bool{10: true, 5: false} {
		a := Of(days(func(_ int, at float64) []Job {
			jobs := []Job{jobOf("", 4, at, at, at+2), jobOf("", 4, at, at+2, at+3), jobOf("", othersGPUs, at+8, at+8, at+9)}
			jobs[0].QOS, jobs[1].QOS = "long", "long"
			return jobs
		}))
		if got := a.Recorded().Remedy(); strings.HasSuffix(got, "at which QOS long waited") != isLimit {
			t.Error(got)
		}
	}
}
