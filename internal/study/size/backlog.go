package size

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A log of a busy cluster begins with the jobs that were waiting then. A larger cluster would have served those earlier. With
// the whole backlog, its first days would decide a percentile, and nodes would be bought to clear one queue quickly.

const (
	leastBacklog     = 12 * hour // of today's whole cluster; less is gone too soon to matter
	growthToServeAll = 0.25      // the growth with which no backlog is left
)

// backlogOf returns the milli-GPU x ns of a job if it was waiting for GPUs when the log of a scenario began, and otherwise 0.
func backlogOf(s *scenario.Scenario, j *workloads.Job) float64 {
	earlier, _ := s.Recorded().EarlierOf(j)
	if !earlier.IsBacklog() || j.Conditions != nil {
		return 0
	}
	return float64(float64(j.TotalGPUs()) * float64(j.Duration))
}

func gpusOf(s *scenario.Scenario) float64 {
	return float64(scenario.InService(s.Config).Total()[topology.GPU])
}

// largeBacklog sums backlogOf. It is 0 if that is small, or if no command has made the scenario from its log.
func largeBacklog(s *scenario.Scenario) (work float64) {
	if !s.Config.Warm || s.Parsed().Workload.Logged == nil || gpusOf(s) == 0 {
		return 0
	}
	for i := range s.Config.NumJobs() {
		work += backlogOf(s, new(s.Config.Job(i)))
	}
	if work < gpusOf(s)*float64(leastBacklog) {
		return 0
	}
	return work
}

// BacklogNotes states what a search for nodes assumes about the backlog of today's scenario, if that is large.
func BacklogNotes(today *scenario.Scenario) notice.List {
	work := largeBacklog(today)
	if work == 0 {
		return nil
	}
	return notice.List{notice.Assumption("served-backlog", "the log begins with a backlog of %s, of which a cluster with a quarter more GPUs has none, "+
		"and a smaller one its share", tableprint.Rounded(work/gpusOf(today)/1e9))}
}

// withOwnBacklog returns a candidate with the part of the backlog that its size leaves, which is the latest jobs.
func (q *Question) withOwnBacklog(candidate *scenario.Scenario) *scenario.Scenario {
	if q.given == nil || largeBacklog(q.given) == 0 || gpusOf(candidate) <= gpusOf(q.given) {
		return candidate
	}

	growth := gpusOf(candidate)/gpusOf(q.given) - 1
	backlogToServe := float64(largeBacklog(q.given) * growth / growthToServeAll)
	return withEditedJobs(candidate, func(jobs sim.JobSource) *joblist.List { // the recorded use has only the lasting part, and stays
		toServe := backlogToServe
		return jobsWithout(jobs, func(j *workloads.Job) bool {
			work := backlogOf(candidate, j)
			toServe -= work
			return work > 0 && toServe >= 0
		})
	})
}

// withoutJobs returns a copy of a scenario without some jobs, and without the events that name them.
func withoutJobs(s *scenario.Scenario, leavesOut func(*workloads.Job) bool) *scenario.Scenario {
	own := withEditedJobs(s, func(jobs sim.JobSource) *joblist.List { return jobsWithout(jobs, leavesOut) })
	hardware.Of(own.Config).Use = nil // it counts those jobs
	return own
}

// jobsWithout shows each job to leavesOut once, in order.
func jobsWithout(jobs sim.JobSource, leavesOut func(*workloads.Job) bool) *joblist.List {
	kept := &joblist.List{}
	for j := range jobs.Len() {
		if job := jobs.Job(j); !leavesOut(&job) {
			kept.Append(&job)
		}
	}
	return kept
}

// withEditedJobs returns a copy of a scenario in which edit has made a new list of the jobs of each replay.
func withEditedJobs(s *scenario.Scenario, edit func(sim.JobSource) *joblist.List) *scenario.Scenario {
	jobs := edit(s.Config.Source)
	if copies := joblist.CopiesIn(s.Config.Source); copies != nil {
		jobs.Copies = &joblist.Copies{Factors: copies.Factors, Draw: func(replay int) *joblist.List { return edit(copies.Draw(replay)) }}
	}
	own := *s
	own.Config = study.WithJobs(s.Config, jobs)
	return &own
}
