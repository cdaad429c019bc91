package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestFewerNodesTakeTwoDays(t *testing.T) {
	for hours, isNamed := range map[float64]bool{47: false, 49: true} {
		end := 100 + hours
		log := Log{GPUs: 10_000, Jobs: []Job{jobOf("", 10, 0, 0, 1), jobOf("", 5, 100, 100, end), jobOf("", 2, 100, end, end+1), jobOf("", 10, 600, 600, 601)}}
		if a := Of(log); (a.Cause(metrics.CauseFewerNodes) != nil) != isNamed {
			t.Errorf("for %v hours: %s", hours, a.Shares())
		}
	}
}

func TestTheDaysAfterAGrowthRecordTheWaitsWithoutTheCeiling(t *testing.T) {
	log := Log{GPUs: 10_000}
	for day := range 14 {
		if at := float64(25 * day); day < 6 {
			log.Jobs = append(log.Jobs, jobOf("", 6, at, at, at+8), jobOf("", 2, at, at+8, at+9))
		} else {
			log.Jobs = append(log.Jobs, jobOf("", 10, at, at, at+1), jobOf("", 2, at, at+1, at+2))
		}
	}

	a := Of(log)
	if r := a.Detail.Recovery(); r == nil || r.P95BeforeSeconds != 8*hour || a.Detail.RestP95Seconds != hour {
		t.Errorf("%+v in %+v", r, a.Detail)
	}
	if !a.wasBelowCeiling(5*secondsOfDay) || a.wasBelowCeiling(6*secondsOfDay) {
		t.Errorf("other days than those of %+v say nothing about placement", a.Detail.Held.Ceiling)
	}
}
