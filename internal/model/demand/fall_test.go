package demand

import (
	"math"
	"testing"
	"time"
)

func TestAFallNeedsAQuietWeek(t *testing.T) {
	const day = int64(24 * time.Hour)
	for _, c := range []struct {
		days, lateGPUs int64
		falls          bool
	}{{30, 10, true}, {30, 50, false}, {15, 10, false}} {
		var jobs []Job
		for d := range c.days + 1 {
			j := Job{Submit: d * day, Duration: day, GPUs: 100}
			if 3*d > 2*c.days {
				j.GPUs = c.lateGPUs
			}
			jobs = append(jobs, j)
		}

		f := FallOf(jobs)
		if (f != nil) != c.falls || c.falls && (math.Round(f.Before) != 105 || math.Round(f.After) != 10 || f.Quiet != 10*day) {
			t.Errorf("%+v: got %+v", c, f)
		}
	}
}
