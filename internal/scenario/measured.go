package scenario

import (
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/sim"
)

// IsMeasured reports whether a submission, in ns, lies in a scenario's own window and before its end.
func IsMeasured(c *sim.Config, submit int64) bool {
	if c.Until > 0 && submit > c.Until {
		return false
	}
	w := c.Window
	return w.Kind != sim.WindowFixed || submit >= w.From && (w.To == 0 || submit <= w.To)
}

// MeasuredJobs returns the jobs whose submissions are measured, in order, without carried ones.
func MeasuredJobs(c *sim.Config) (jobs []demand.Job) {
	for i := range c.NumJobs() {
		if j := c.Job(i); !j.Carried && IsMeasured(c, j.Submit) {
			jobs = append(jobs, demand.JobOf(&j))
		}
	}
	return jobs
}
