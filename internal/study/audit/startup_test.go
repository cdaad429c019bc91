package audit

import (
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
