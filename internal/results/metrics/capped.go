package metrics

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// Capped has the jobs of a run that maxTime has stopped at least once. Carried jobs and services do not count.
type Capped struct {
	Jobs      int     `json:"jobs"`
	WorkShare float64 `json:"share_of_work"` // of all submitted jobs
}

// cappedOf returns nil for a run without a cap.
func cappedOf(r *sim.Result) *Capped {
	spec := hardware.Of(r.Config)
	if spec.Cap == nil {
		return nil
	}

	var stopped Capped
	var all, ofStopped float64
	for j, row := range r.Rows() {
		job := r.Config.Job(j)
		if row.State == sim.Future || row.Carried || job.Duration >= workloads.MaxTime || spec.Services.Has(&job) {
			continue
		}
		work := float64(float64(row.GPUs) * float64(row.Work))
		all += work

		// The job's own time limit has the same cause, and is the last that can evict it.
		stops := row.Evictions[sim.CauseDeadline]
		if row.State == sim.Failed || row.State == sim.Deactivated {
			stops--
		}
		if stops > 0 && spec.IsCapped(&job) {
			stopped.Jobs++
			ofStopped += work
		}
	}
	stopped.WorkShare = ofStopped / max(1, all)
	return &stopped
}

// Sentence says how many jobs the cap stops. isOfLog says that the jobs are those of a log.
func (c *Capped) Sentence(isOfLog bool) string {
	switch {
	case c.Jobs > 0:
		return fmt.Sprintf("The cap stops %s, with %s%% of the work.", text.Count(c.Jobs, "job"), text.Number(100*c.WorkShare, 0))
	case isOfLog:
		return "The cap stops no job, and a log cannot show what users would do with a higher limit than today's."
	}
	return "The cap stops no job."
}
