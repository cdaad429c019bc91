package metrics

import (
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
)

// isService reports whether the job at a position is one of demand.Services. Such a job has no weight in the delays and
// slowdowns, in which its stated duration would outweigh all other jobs.
func isService(r *sim.Result, j int) bool {
	if r.Config == nil || hardware.Of(r.Config).Services == nil || !hasJobs(r) {
		return false
	}
	job := r.Config.Job(j)
	return hardware.Of(r.Config).Services.Has(&job)
}

// loadOf returns the ideal ns for which a job counts as load. Of a service, that is the part within the period.
func loadOf(r *sim.Result, j int, row *sim.JobRow) int64 {
	if !isService(r, j) {
		return row.Work
	}
	end := min(hardware.Of(r.Config).Services.End, r.Window.To)
	return max(0, min(row.Work, end-row.Submit))
}

// addJob takes the results of sim.Result.Outcome for the job at a position. A service adds only its load, which is undone
// work if the service can never finish.
func (d *delays) addJob(r *sim.Result, j int, row *sim.JobRow, final bool) {
	if !isService(r, j) || isEndless(row) {
		d.add(row, final)
		return
	}

	work := uint128.Product(uint64(row.GPUs), uint64(loadOf(r, j, row)))
	d.jobs++
	d.submittedWork.Add(work)
	if final && row.Finish < 0 && row.State != sim.Cancelled {
		d.undone++
		d.undoneWork.Add(work)
	}
}
