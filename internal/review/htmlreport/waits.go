package htmlreport

import (
	"cmp"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/internal/review/explain"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file lists the longest waits of each policy of a timeline.

// shortestListed leaves out the waits that the control plane alone may cause.
const shortestListed = time.Minute

// A longWait is one of the longest under a policy.
type longWait struct {
	job    int32
	nanos  int64  // until its first start, or else until the end of the run
	reason string // a clause; "" if it is not known
}

// Waited implements study.AllocationWatcher.
func (p *panel) Waited(mainReasons map[int32]waitreason.Reason) { p.reasons = mainReasons }

// findLongWaits lists the jobs that `explain --worst wait` names. The replay must have ended.
func (p *panel) findLongWaits() {
	for _, j := range explain.LongestWaits(p.result, waitreason.Longest) {
		row := p.result.Row(int(j))
		w := longWait{job: j, nanos: row.Wait(), reason: reasonInWords(p.reasons[j])}
		if w.nanos < 0 {
			w.nanos = p.result.End - row.Eligible()
		}
		if w.nanos >= int64(shortestListed) {
			p.longWaits = append(p.longWaits, w)
		}
	}
}

// fewJobs is the number up to which the timeline labels every job, as FEW_JOBS in timeline.js says.
const fewJobs = 12

// nameBlockers adds to each reason the job that stood in the way, as explain names it. That takes further replays, so only a
// scenario of a few jobs gets it.
func (p *panel) nameBlockers(cfg *sim.Config, replay explain.Replay) error {
	if cfg.NumJobs() > fewJobs || len(p.longWaits) == 0 {
		return nil
	}
	told, err := (&explain.Question{Worst: "wait", Top: waitreason.Longest}).Answer(p.name, cfg, replay)
	if err != nil {
		return err
	}
	for _, job := range told.Jobs {
		w := lists.Find(p.longWaits, func(w *longWait) bool { return w.job == job.Index })
		if blocker := job.Blocker(p.reasons[job.Index].Name); w != nil && blocker != "" {
			w.reason += ", and job " + blocker + " is in its way"
		}
	}
	return nil
}

// reasonInWords names a scheduler's limit, to which the meaning of the reason only refers.
func reasonInWords(r waitreason.Reason) string {
	if r.Name == "quota" && r.OfScheduler != "" {
		return "it would exceed the limit " + r.OfScheduler
	}
	return r.Meaning()
}

// waitText says how long a job has waited for its first start. It is "" if the job never starts.
func (p *panel) waitText(job int) string {
	if row := p.result.Row(job); row.FirstStart >= 0 {
		return tableprint.Duration(seconds(row.Wait()))
	}
	return ""
}

// A waitList is the table of the longest waits.
type waitList struct {
	HasTeams bool
	Policies []policyWaits // one for each panel
}

type policyWaits struct {
	Name string
	Rows []waitRow // one for each of the panel's longWaits
}

type waitRow struct{ Job, Team, GPUs, Submitted, Waited, Reason string }

// waitList returns nil if no job waits long, and for a nil timeline.
func (t *timeline) waitList() *waitList {
	if t == nil || len(t.hosts.rows) == 0 {
		return nil
	}
	teamOf, hasTeams := metrics.TeamsOfJobs(t.cfg)
	list, isEmpty := &waitList{HasTeams: hasTeams}, true
	for _, p := range t.panels {
		own := policyWaits{Name: p.name}
		for _, w := range p.longWaits {
			job := t.cfg.Job(int(w.job))
			submitted := tableprint.Duration(seconds(job.Submit))
			if !t.start.IsZero() {
				submitted = t.start.Add(time.Duration(job.Submit)).Format("2006-01-02 15:04")
			}
			own.Rows = append(own.Rows, waitRow{Job: job.ID, Team: teamOf(int(w.job)), GPUs: tableprint.Decimal(float64(job.TotalGPUs()) / topology.Milli),
				Submitted: submitted, Waited: cmp.Or(p.waitText(int(w.job)), "never started"), Reason: text.Sentence(cmp.Or(w.reason, "the replay does not show it"))})
			isEmpty = false
		}
		list.Policies = append(list.Policies, own)
	}
	if isEmpty {
		return nil
	}
	return list
}
