package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
)

// The first of three jobs is the log's.
func TestAddedJobsDiluteNoWait(t *testing.T) {
	const never = -1
	for _, c := range []struct {
		waits  [3]int64 // seconds
		metric string
		want   float64
	}{
		{[3]int64{900, 0, 0}, "wait.mean_seconds", 900},
		{[3]int64{900, 0, 0}, "queue.default.wait.p50_seconds", 900},
		{[3]int64{900, 0, 0}, "jct.mean_seconds", 1000},
		{[3]int64{900, 0, 0}, JobDelay, 900},
		{[3]int64{900, 0, 0}, "jobs.submitted", 3},
		{[3]int64{0, 900, 900}, "wait.mean_seconds", 600},
		{[3]int64{never, 0, 0}, "wait.p50_seconds", never},
	} {
		r := reporttest.Result(3, 8)
		r.End = reporttest.Hour
		for j, wait := range c.waits {
			if wait != never {
				reporttest.Finish(&r.Jobs[j], wait, 100)
			}
		}
		run := NewRun("", r, nil)
		Undilute(&run, r, []bool{false, true, true}, nil)
		if err := Resolve([]string{c.metric}, &run); err != nil {
			t.Fatal(err)
		}
		got, known := run.Metrics.Get(c.metric)
		if !known {
			got = never
		}
		if got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
