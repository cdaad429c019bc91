package audit

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASlowStartDelaysEveryJob(t *testing.T) {
	for _, c := range []struct {
		waits   [2]float64 // hours, on alternate days
		least   float64    // of the second
		isNamed bool
	}{{[2]float64{0.25, 0.5}, 1800, true}, {[2]float64{0.25, 3}, 900, false}, {[2]float64{0, 0.5}, 0, false}, {[2]float64{2, 2}, 0, false}} {
		a := Of(days(func(day int, at float64) []Job { return []Job{jobOf("", 1, at, at+c.waits[day%2], at+4)} }))
		if a.Waits()[1].Least() != c.least || (a.Cause(metrics.CauseSlowStart) != nil) != c.isNamed {
			t.Errorf("%+v: %+v, %s", c, a.Waits()[1], sentenceOf(a))
		}
	}
}

func TestOneHeldJobBesideABacklogIsNoSlowStart(t *testing.T) {
	log := Log{GPUs: 10_000, Jobs: []Job{jobOf("", 1, 0, 5, 6)}}
	for at := 10.0; at < 110; at++ {
		log.Jobs = append(log.Jobs, jobOf("", 10, at, at+0.5, at+1.5))
	}
	if got := Of(log).slowStart; got != nil {
		t.Errorf("%+v", got)
	}
}

func TestAStartUpOfOverAMinuteIsNamed(t *testing.T) {
	for _, c := range []struct {
		name           string
		fastest, usual float64 // seconds
		heldHours      float64 // of one further job
		want           bool
	}{
		{"always over a minute", 70, 480, 0, true},
		{"usually over a minute", 45, 90, 0, true},
		{"under a minute", 30, 55, 0, false},
		{"some jobs start at once", 5, 90, 0, false},
		{"a scheduler's pass beside long waits", 33, 70, 10, false},
	} {
		log := days(func(day int, at float64) []Job {
			wait := c.usual
			if day%4 == 0 {
				wait = c.fastest
			}
			return []Job{jobOf("", 1, at, at+wait/hour, at+4)}
		})
		if c.heldHours > 0 {
			log.Jobs = slices.Insert(log.Jobs, 1, jobOf("", 2, 5, 5+c.heldHours, 20))
		}

		a := Of(log)
		if (a.slowStart != nil) != c.want || (a.Cause(metrics.CauseSlowStart) != nil) != c.want {
			t.Errorf("%s: slow start = %+v with the causes %+v, want one = %v", c.name, a.slowStart, a.Causes, c.want)
		}
	}
}
