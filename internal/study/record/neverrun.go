package record

import (
	"math"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// The waits of a run count only the jobs that start. A replay that strands the others can so match the log by chance.

// muchOfLog is the share of a log's jobs or work that a replay may not leave undone. The recorded waits may lack as much.
const muchOfLog = 0.1

// A workAmount is some measured jobs and their ideal GPU-hours.
type workAmount struct{ jobs, hours float64 }

// A completion says how much of its work a run can never finish.
type completion struct {
	all, undone workAmount
	countsJobs  bool // false beside jobs without GPUs, which say nothing about the GPUs
}

func completionOf(r *metrics.Run) completion {
	get := func(name string) float64 {
		value, _ := r.Metrics.Get(name)
		return value
	}
	return completion{
		all:        workAmount{get("work.jobs"), get("work.submitted_gpu_hours")},
		undone:     workAmount{get(metrics.UndoneJobs), get(metrics.UndoneWork)},
		countsJobs: !r.HasJobsWithoutGPUs(),
	}
}

// unstartedInLog returns the measured jobs that a log with waits never started either.
func unstartedInLog(c *sim.Config) (unstarted workAmount) {
	if !c.HasRecordedWaits() {
		return workAmount{}
	}
	for j := range c.NumJobs() {
		job := c.Job(j)
		if job.RecordedWait == 0 && !job.Carried && scenario.IsMeasured(c, job.Submit) {
			unstarted.jobs++
			unstarted.hours += float64(float64(job.TotalGPUs()) / topology.Milli * float64(job.Duration) / 3600e9)
		}
	}
	return unstarted
}

// neverRun returns the jobs that a run leaves undone, beyond those that did not run in the log. It returns nil if they are
// few and have little work.
func (c completion) neverRun(unstarted workAmount) *metrics.NeverRun {
	jobs := math.Round(c.undone.jobs - unstarted.jobs)
	if jobs <= 0 {
		return nil
	}

	var workShare float64
	if c.undone.hours > unstarted.hours {
		workShare = (c.undone.hours - unstarted.hours) / (c.all.hours - unstarted.hours)
	}
	ran := math.Round(c.all.jobs - unstarted.jobs)
	areManyJobs := c.countsJobs && jobs > max(1, muchOfLog*ran) // a single job is judged by its work
	if !areManyJobs && workShare <= muchOfLog {
		return nil
	}
	return &metrics.NeverRun{Jobs: int(jobs), OfJobs: int(ran), WorkShare: workShare}
}

// UnlikeCluster is the reason for which a record with a NeverRun supports no advice and no purchase.
const UnlikeCluster = "the simulated cluster cannot run what the real one did"

// NeverRun returns what makes the replay useless as a model of the cluster, or nil. It accepts nil.
func (r *Record) NeverRun() *metrics.NeverRun {
	if r == nil || r.Changed { // a tested scenario may since have been changed on purpose
		return nil
	}
	return r.completion.neverRun(r.unstarted)
}
