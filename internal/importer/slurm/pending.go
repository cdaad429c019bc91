package slurm

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
)

// A pending job has no run time, so a trace leaves it out. Its row still shows why it waits.

// A limitChecker is the Admitter of the policy slurm, which has the hierarchy of limits.
type limitChecker interface {
	RecordedObstacles(site *slurmsite.Site, running []slurmsite.Request, pending slurmsite.Request, reason string) []obstacle.Obstacle
}

// findPending reports the pending GPU jobs of an imported site, the eligible ones first, and of those the oldest.
// It gives an all-clear only with squeue, since a log may have been taken without such jobs.
func (s *Files) findPending(site *scenario.Scenario) *stuck.Report {
	byID, at := s.liveJobs()
	at = latest(at, site.LogCovers().To)
	jobs := slices.SortedFunc(maps.Values(byID), byTurn)
	now := s.presentOf(site, jobs, at)

	var eligible, held []stuck.Gang
	var unreadable []string
	for _, j := range lists.Filter(jobs, func(j *liveJob) bool { return j.isPending }) {
		wait, isOverdue := now.waitOf(j)
		switch {
		case wait.Since.IsZero() || !j.hasTRES:
			unreadable = append(unreadable, j.id)
		case !isOverdue || j.Amounts[slurmsite.GPU] == 0:
		case wait.Cause == stuck.Held:
			held = append(held, wait)
		default:
			eligible = append(eligible, wait)
		}
	}
	if unreadable != nil {
		const listed = 3
		s.Notes.Add(notice.Warning("unreadable-pending-jobs",
			"%s not explained (%s): expected a Submit such as 2026-03-02T09:00:00 and a ReqTRES such as gres/gpu=8",
			text.CountOf(len(unreadable), "pending job is", "pending jobs are"), text.OneLine(text.Few(unreadable, listed))))
	}

	oldestFirst := func(a, b stuck.Gang) int { return a.Since.Compare(b.Since) }
	slices.SortStableFunc(eligible, oldestFirst)
	slices.SortStableFunc(held, oldestFirst)
	for rank, wait := range eligible[:min(stuck.MaxSearches, len(eligible))] {
		eligible[rank] = s.explain(now, byID[wait.Name], wait, rank)
	}

	report := &stuck.Report{Waits: append(eligible, held...), At: at, LacksSqueue: s.queue == nil}
	report.IsPartial = report.LacksSqueue || unreadable != nil || site.LogCovers().Lacks(coverage.OtherUsers)
	return report
}

// waitOf returns the wait of a pending job, and whether that is long enough to report.
func (p *present) waitOf(j *liveJob) (wait stuck.Gang, isOverdue bool) {
	if !p.isEligible(j) {
		wait, isOverdue = stuck.PendingSince(j.id, j.submit, p.at)
		wait.Cause, wait.Reason = stuck.Held, j.reason
	} else {
		wait, isOverdue = stuck.PendingSince(j.id, j.eligible, p.at)
	}
	if j.isFromSqueue { // the accounting keeps the reason of an eligible job long after it has ended
		wait.Reason = j.reason
	}
	wait.UnderSlurm.IsReasonPresent = j.isFromSqueue
	return wait, isOverdue
}

// explain names the limit that an eligible job would exceed, or else searches the nodes for room.
func (s *Files) explain(now *present, j *liveJob, wait stuck.Gang, rank int) stuck.Gang {
	request := j.Request
	if slices.ContainsFunc(s.Notes, func(n notice.Note) bool { return n.Code == loosenedRules }) { // the scenario has other time limits
		request.Amounts[slurmsite.Wall] = 0
	}

	var limits []obstacle.Obstacle
	showsOwners := j.User != "" && j.QOS != "" // otherwise the jobs of others would count as its user's
	if showsOwners {
		checker := now.site.Policies[0].Declaration.New(nil).Admitter.(limitChecker)
		limits = checker.RecordedObstacles(now.site.Config.Slurm, now.running, request, j.reason)
	}

	switch {
	case limits != nil:
		wait.Answer = obstacle.Answer{Obstacles: limits, IsRoomUnknown: true}
		if !stuck.IsHold(j.reason) {
			wait.Reason = j.reason
		}
		return wait
	case j.isFromSqueue && !j.mayLackNodes():
		return wait
	}
	return now.search(j, wait, rank)
}

// passagesOf returns the field workload.inDump for the waits that cluster inspect names, as YAML.
func passagesOf(pending *stuck.Report) string {
	return strings.Join(lists.Map(pending.NamedWaits(), func(g stuck.Gang) string {
		return fmt.Sprintf("%q: %q\n", g.Name, g.String())
	}), "")
}
