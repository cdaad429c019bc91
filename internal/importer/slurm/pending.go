package slurm

import (
	"fmt"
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
	"github.com/gangplan/gangplan/topology"
)

// A pending job has no run time, so a trace leaves it out. Its row still shows why it waits.

// A limitChecker is the Admitter of the policy slurm, which has the hierarchy of limits.
type limitChecker interface {
	RecordedObstacles(site *slurmsite.Site, running []slurmsite.Request, pending slurmsite.Request, reason string) []obstacle.Obstacle
}

// findPending reports the pending GPU jobs of an imported site, the eligible ones first, and of those the oldest.
// It gives an all-clear only with squeue, since a log may have been taken without such jobs.
func (s *Files) findPending(site *scenario.Scenario) *stuck.Report {
	now := s.presentOf(site)

	byID := map[string]*liveJob{}
	var eligible, held []stuck.Gang
	var unreadable []string
	for _, j := range lists.Filter(now.jobs, func(j *liveJob) bool { return j.isPending }) {
		byID[j.id] = j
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
	waits := append(eligible, held...)

	report := &stuck.Report{Waits: slices.Clone(waits), At: now.at, LacksSqueue: s.queue == nil, OutOfService: s.outOfService()}
	report.ExplainKinds(func(i, rank int) stuck.Gang { return s.explain(now, byID[waits[i].Name], waits[i], rank) })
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
	wait.Demand = demandOf(j, wait)
	return wait, isOverdue
}

func demandOf(j *liveJob, wait stuck.Gang) stuck.Demand {
	tasks := lists.Map(j.tasks(), func(r taskRange) int { return (r.last-r.first)/r.step + 1 })
	d := stuck.Demand{Queue: stuck.Key(j.Partition, j.GPUType), Jobs: max(1, lists.Sum(tasks))}
	d.GPUs = float64(d.Jobs) * float64(j.Amounts[slurmsite.GPU]) / topology.Milli

	switch {
	case wait.Cause == stuck.Held:
		d.Shape = stuck.Key(j.reason)
	case !j.mayLackNodes(): // Slurm's reason shows the cause for every size
		d.Shape = stuck.Key(j.reason, j.User, j.Account, j.QOS)
	default:
		d.Shape = stuck.Key(j.reason, j.Request, j.nodes, j.memoryPerGPU, j.options)
	}
	return d
}

// explain names the limit that an eligible job would exceed, or else searches the nodes for room.
func (s *Files) explain(now *present, j *liveJob, wait stuck.Gang, rank int) stuck.Gang {
	if wait.Cause == stuck.Held {
		return wait
	}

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
