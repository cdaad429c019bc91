package slurm

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
)

// A pending job has no run time, so a trace leaves it out. Its row still shows why it waits.

// A liveJob runs or is pending at the end of a log.
type liveJob struct {
	slurmsite.Request
	reason           string
	isPending        bool
	hasTRES          bool      // that can be read
	submit, eligible time.Time // the latter is zero while it is held, or awaits a dependency
}

// A limitChecker is the Admitter of the policy slurm, which has the hierarchy of limits.
type limitChecker interface {
	RecordedObstacles(site *slurmsite.Site, running []slurmsite.Request, pending slurmsite.Request, reason string) []obstacle.Obstacle
}

// findPending reports the pending GPU jobs of an imported site, the eligible ones first, and of those the oldest.
// It never gives an all-clear, since a log may have been taken without such jobs.
func (s *Files) findPending(site *scenario.Scenario) *stuck.Report {
	jobs, at := s.liveAtEnd()
	at = latest(at, site.LogCovers().To)

	var running []slurmsite.Request
	var eligible, held []stuck.Gang
	var unreadable []string
	isEligible := func(j liveJob) bool { return !j.eligible.IsZero() && !j.eligible.After(at) }
	for _, id := range slices.Sorted(maps.Keys(jobs)) {
		j := jobs[id]
		list, since := &held, j.submit
		if isEligible(j) {
			list, since = &eligible, j.eligible
		}
		wait, isOverdue := stuck.PendingSince(id, since, at)
		wait.Reason = j.reason

		switch {
		case !j.isPending:
			running = append(running, j.Request)
		case since.IsZero() || !j.hasTRES:
			unreadable = append(unreadable, id)
		case isOverdue && j.Amounts[slurmsite.GPU] > 0:
			*list = append(*list, wait)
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

	report := &stuck.Report{Waits: append(eligible, held...), At: at, IsPartial: true}
	checker := site.Policies[0].Declaration.New(nil).Admitter.(limitChecker)
	hasOtherTimeLimits := slices.ContainsFunc(s.Notes, func(n notice.Note) bool { return n.Code == loosenedRules })
	for i, wait := range report.NamedWaits() {
		j := jobs[wait.Name]
		if hasOtherTimeLimits {
			j.Amounts[slurmsite.Wall] = 0
		}
		showsOwners := j.User != "" && j.QOS != "" // otherwise the jobs of others would count as its user's
		if isEligible(j) && showsOwners {
			found := checker.RecordedObstacles(site.Config.Slurm, running, j.Request, j.reason)
			report.Waits[i].Answer = obstacle.Answer{Obstacles: found, IsRoomUnknown: true}
		}
	}
	return report
}

// liveAtEnd returns the jobs by id, from the file that reaches furthest, and the last time in that file. In an earlier
// export, a job may be pending that has run since.
func (s *Files) liveAtEnd() (jobs map[string]liveJob, at time.Time) {
	for _, path := range s.logs {
		live, last := map[string]liveJob{}, time.Time{}
		err := eachRecord(path, []string{"State", "Submit"}, func(cell func(string) string) {
			submit, _ := parseDate(cell("Submit")) // zero if it is no date
			start, end, hasStarted := recordedPeriod(cell)
			if elapsed, err := strconv.ParseInt(cell("ElapsedRaw"), 10, 64); err == nil && hasStarted {
				end = start.Add(time.Duration(seconds(elapsed)))
			}
			last = latest(last, submit, end)

			id, state := cmp.Or(cell("JobID"), cell("JobIDRaw")), cell("State")
			isStep := strings.Contains(id, ".")
			if (state == "PENDING" || state == "RUNNING") && !isStep {
				live[strings.Clone(id)] = liveJobOf(func(column string) string { return strings.Clone(cell(column)) })
			} else if !submit.Before(live[id].submit) { // otherwise this is an attempt before a requeue
				delete(live, id)
			}
		})
		if err == nil && !last.Before(at) { // a log in JSON, or without those columns, shows no waits
			jobs, at = live, last
		}
	}
	return jobs, at
}

// liveJobOf takes a value that it cannot read as unknown. Such a job counts against no limit on that value.
func liveJobOf(cell func(column string) string) liveJob {
	j := liveJob{isPending: cell("State") == "PENDING"}
	j.submit, _ = parseDate(cell("Submit"))
	j.eligible, _ = parseDate(cmp.Or(cell("Eligible"), cell("Submit")))
	if reason := cell("Reason"); reason != "None" {
		j.reason = reason
	}

	tres, err := slurm.ParseTRES(cmp.Or(cell("AllocTRES"), cell("ReqTRES")))
	j.hasTRES = err == nil
	timeLimit, _ := slurm.ParseTimeSpan(cell("Timelimit"))
	j.Request = slurmsite.Request{User: cell("User"), Account: cell("Account"), QOS: cell("QOS"), Partition: cell("Partition"), GPUType: tres.GPUType}
	j.Amounts = slurmsite.Amounts{
		slurmsite.Jobs:   1,
		slurmsite.CPU:    tres.CPUs * topology.Milli,
		slurmsite.Memory: tres.Memory,
		slurmsite.Nodes:  tres.Nodes,
		slurmsite.GPU:    tres.GPUs * topology.Milli,
		slurmsite.Wall:   int64(seconds(timeLimit)),
	}
	return j
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// passagesOf returns the field workload.inDump for the waits that cluster inspect names, as YAML.
func passagesOf(pending *stuck.Report) string {
	return strings.Join(lists.Map(pending.NamedWaits(), func(g stuck.Gang) string {
		return fmt.Sprintf("%q: %q\n", g.Name, g.String())
	}), "")
}
