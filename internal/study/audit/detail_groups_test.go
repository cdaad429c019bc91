package audit

import (
	"strings"
	"testing"
)

func TestTheLimitsOfSeveralArraysAreOneCause(t *testing.T) {
	a := Of(days(func(_ int, at float64) []Job {
		return []Job{jobOf("a", 1, at, at, at+2), named("1_2", jobOf("a", 1, at, at+2, at+3)),
			jobOf("b", 1, at, at, at+2), jobOf("b", 1, at, at, at+2), named("2_3", jobOf("b", 1, at, at+2, at+3)), jobOf("c", 10, at+8, at+8, at+9)}
	}))
	if got := sentenceOf(a); !strings.Contains(got, "the job arrays set their") || a.Detail.RestP95Seconds != 0 {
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
		if got := sentenceOf(a); strings.Contains(got, "(QOS long)") != isLimit {
			t.Error(got)
		}
	}
}
