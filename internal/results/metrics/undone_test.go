package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// The only job has one GPU and four hours of work.
func TestWorkThatAJobLeaves(t *testing.T) {
	for _, c := range []struct {
		name                     string
		change                   func(row *sim.JobRow)
		remaining, neverFinished float64 // GPU-hours
	}{
		{"it never starts", func(*sim.JobRow) {}, 4, 4},
		{"it finishes", func(row *sim.JobRow) { reporttest.Finish(row, 0, 4*3600) }, 0, 0},
		{"it is not submitted", func(row *sim.JobRow) { row.State = sim.Future }, 0, 0},
		{"it is cancelled", func(row *sim.JobRow) { row.State = sim.Cancelled }, 0, 4},
		{"it stops after an hour", func(row *sim.JobRow) { row.Spent.Useful.AddProduct(1000, uint64(reporttest.Hour)) }, 3, 4},
	} {
		r := reporttest.Result(1, 8)
		r.Jobs[0].Work = 4 * reporttest.Hour
		c.change(&r.Jobs[0])
		remaining, neverFinished := RemainingOf(r).Unfinished.GPUHours, NeverFinished(r)
		if remaining != c.remaining || neverFinished != c.neverFinished {
			t.Errorf("%s: %v remain and %v never finish, want %v and %v", c.name, remaining, neverFinished, c.remaining, c.neverFinished)
		}
	}
}

func TestAServiceIsNotExpectedToFinish(t *testing.T) {
	r := reporttest.Result(1, 8)
	r.Jobs[0].Work = workloads.MaxTime
	if hours := NeverFinished(r); hours != 0 {
		t.Errorf("%v GPU-hours never finish", hours)
	}
}
