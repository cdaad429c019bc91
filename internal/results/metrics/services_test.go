package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

func TestAServiceCountsOnlyAsLoadOfThePeriod(t *testing.T) {
	const hour = int64(3600e9)
	r := &sim.Result{
		Config: &sim.Config{Jobs: []workloads.Job{{ID: "train", Duration: hour}, {ID: "serve", Duration: 1000 * hour}}},
		Jobs: []sim.JobRow{
			{State: sim.Finished, GPUs: 1000, Work: hour, Finish: 3 * hour},
			{State: sim.Finished, GPUs: 1000, Work: 1000 * hour, Finish: 1005 * hour},
		},
	}
	r.Window.To = 20 * hour
	hardware.Of(r.Config).Services = &demand.Services{IDs: map[string]bool{"serve": true}, End: 10 * hour}
	sum := func() (d delays) {
		for j, row := range r.Rows() {
			d.addJob(r, j, row, true)
		}
		return d
	}

	d := sum()
	work, _ := d.workDelay()
	job, _ := d.jobDelay()
	if work != 7200 || job != 7200 || Hours(d.submittedWork) != 11 {
		t.Errorf("delays = %gs and %gs for %g GPU-hours, want 7200s twice for 11", work, job, Hours(d.submittedWork))
	}

	r.Jobs[1].Finish = -1
	if undone := Hours(sum().undoneWork); undone != 10 {
		t.Errorf("undone work of a service that never runs = %g GPU-hours, want 10", undone)
	}
}
