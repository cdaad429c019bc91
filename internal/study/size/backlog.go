package size

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario"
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
	toServe := float64(largeBacklog(q.given) * growth / growthToServeAll)
	served := withoutJobs(candidate, func(j *workloads.Job) bool {
		work := backlogOf(candidate, j)
		toServe -= work
		return work > 0 && toServe >= 0
	})
	hardware.Of(served.Config).Use = hardware.Of(candidate.Config).Use // it has only the lasting part of the backlog
	return served
}

// withoutJobs returns a copy of a scenario without some jobs, and without the events that name them. leavesOut sees each job once, in order.
func withoutJobs(s *scenario.Scenario, leavesOut func(*workloads.Job) bool) *scenario.Scenario {
	own, c := *s, *s.Config
	kept, positions := &joblist.List{}, map[int32]int32{-1: -1}
	for j := range c.NumJobs() {
		if job := c.Job(j); !leavesOut(&job) {
			positions[int32(j)] = int32(kept.Len())
			kept.Append(&job)
		}
	}
	c.Source, c.Actions = kept, nil
	hardware.Of(&c).Use = nil // it counts those jobs
	for _, a := range s.Config.Actions {
		if position, isKept := positions[a.Job]; isKept {
			a.Job = position
			c.Actions = append(c.Actions, a)
		}
	}
	own.Config = &c
	return &own
}
