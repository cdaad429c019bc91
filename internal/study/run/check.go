package run

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// This file checks the runs of a scenario against its log.

const leadInReplayOnly notice.Code = "lead-in-replay-only"

// storeCheck gives the run that stands for today its metrics.LogCheck. Without steps, only a poor match is worth an audit.
func storeCheck(s *scenario.Scenario, d *report.Document, whatIf *record.WhatIf, isPoor bool) {
	if len(d.Runs) == 0 || whatIf == nil && !record.Exists(s) {
		return
	}

	log := record.ReferenceOf(s)
	run := closestRun(log, d.Runs)
	isOneOfSeveral := len(d.Runs) > 1
	steps := ranking.StepsIn(d.Finding)
	if steps != nil {
		run = steps.All[0].Runs[0]
		isOneOfSeveral = !steps.BeginsAtToday()
	}
	if whatIf != nil {
		run.Setup.Check = whatIf.Check()
		return
	}

	check := log.Grade(record.WaitsOf(run))
	if check == nil {
		return
	}
	if steps != nil || isPoor {
		check = record.Check(s, record.WaitsOf(run))
	} else {
		check.LogHistory = record.HistoryOf(s)
	}
	if steps != nil && check.LacksWaiting { // that has the result of a higher limit
		check.Waiting = cmp.Or(run.Setup.Step.RecordedWaiting, check.Waiting)
	}
	if isOneOfSeveral {
		check.Scheduler = ranking.SchedulerOf(run.Policy)
	}
	run.Setup.Check = check
}

// closestRun returns the one whose mean wait is nearest to the recorded one, since any of their schedulers may be the site's.
func closestRun(log record.Reference, runs []report.Run) *report.Run {
	errorOf := func(i int) float64 {
		simulated, _ := metrics.RankedValues(&runs[i]).Get(record.MetricOf("mean"))
		return record.Error([]record.Pair{{Recorded: log.MeanWait(), Predicted: simulated}})
	}
	return &runs[lists.Order(len(runs), errorOf)[0]]
}

// checkLead serves a ranking of today's scheduler and others. The model of today's can wait longer than the site does, and
// another policy then leads without beating the site. The note says so if that holds for all of the best but today's.
func checkLead(s *scenario.Scenario, d *report.Document) notice.List {
	recorded := record.ReferenceOf(s).MeanWait()
	if d.Steps != nil || d.Finding == nil || !s.Today().IsKnown() || recorded < record.Slack {
		return nil
	}
	candidates := ranking.ByPolicy(d.Runs)
	named := func(label string) *ranking.Candidate {
		return lists.Find(candidates, func(c *ranking.Candidate) bool { return c.Label() == label })
	}
	today := named(s.Today().Policy)
	if today == nil && s.Today().Policy == scenario.Batch {
		today = named("slurm")
	}
	if today == nil {
		return nil
	}

	// A lead in the work delay does not show in the mean wait, so the record cannot refute it.
	meanWait := func(c *ranking.Candidate) float64 { return c.Amount(record.MetricOf("mean")) }
	isRefuted := func(c ranking.Candidate) bool {
		leadsByJobsAlone := meanWait(&c) < meanWait(today) && c.Amount(metrics.WorkDelay) >= today.Amount(metrics.WorkDelay)
		return leadsByJobsAlone && meanWait(&c) >= recorded
	}
	rivals := lists.Filter(candidates, func(c ranking.Candidate) bool {
		return c.Name != today.Name && slices.Contains(d.Finding.Best, c.Label())
	})
	if len(rivals) == 0 || len(lists.Filter(rivals, isRefuted)) < len(rivals) || !ranking.FarApart(today.Amount(metrics.JobDelay), rivals[0].Amount(metrics.JobDelay)) {
		return nil
	}
	return notice.List{notice.Doubt(leadInReplayOnly, "%s beats %s only in the replay: its mean wait is %s, and the real one was %s.",
		rivals[0].Name, today.Name, tableprint.Rounded(meanWait(&rivals[0])), tableprint.Rounded(recorded))}
}
