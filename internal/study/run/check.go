package run

import (
	"cmp"
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/report"
)

// This file checks the runs of a scenario against its log.

const leadInReplayOnly notice.Code = "lead-in-replay-only"

// storeCheck gives the run that stands for today its metrics.LogCheck. In a comparison without steps, only a poor match is worth an audit.
func storeCheck(s *scenario.Scenario, d *report.Document, whatIf *record.WhatIf, isPoor bool) {
	if len(d.Runs) == 0 || whatIf == nil && !record.Exists(s) {
		return
	}

	run := runOfToday(s, d.Runs)
	isOneOfSeveral := len(d.Runs) > 1
	steps := ranking.StepsIn(d.Finding)
	if steps != nil {
		run = steps.All[0].Runs[0]
		isOneOfSeveral = !steps.BeginsAtToday()
	}
	if whatIf != nil {
		run.Setup.Check = withoutModels(whatIf.Check())
		return
	}

	check := gradeOf(s, run, steps != nil || isPoor || !isOneOfSeveral)
	if check == nil {
		return
	}
	if steps != nil && check.LacksWaiting { // that has the result of a higher limit
		check.Waiting = cmp.Or(run.Setup.Step.RecordedWaiting, check.Waiting)
	}
	if isOneOfSeveral {
		check.Scheduler = ranking.SchedulerOf(run.Policy)
	}
	run.Setup.Check = check
}

// withoutModels lets the brief of a what-if show its own waits by GPU model, and not the recorded ones. It accepts nil.
func withoutModels(check *metrics.LogCheck) *metrics.LogCheck {
	if check == nil {
		return nil
	}
	own := *check
	own.P95ByModel = nil
	return &own
}

// CheckToday runs today's scheduler if that is known and a comparison lacks it, and stores its match with the first outcome.
// The other rows say nothing about the model of the site. It fails with the error of that run.
func CheckToday(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome) error {
	isComparison := len(outcomes) > 1 && !s.Parsed().Steps
	lacksToday := s.Today().IsKnown() && outcomeOf(outcomes, labelOfToday(s)) == nil
	if !isComparison || !lacksToday || !record.Exists(s) {
		return nil
	}

	s = s.AsItWas()
	label := s.Today().Policy
	today, unknown := steps.Under(s, label, nil)
	if unknown != nil { // a stored run may name a policy that its list no longer has
		return nil
	}
	own, err := study.Run(ctx, today.Config, study.Choices(today), study.Options{Replays: s.Replays})
	if err != nil {
		return err
	}

	check := gradeOf(s, own[0].Measure(), false)
	if check != nil {
		check.Scheduler = ranking.SchedulerOf(label)
		outcomes[0].Setup = new(*outcomes[0].Setup)
		outcomes[0].Setup.Check = check
	}
	return nil
}

// gradeOf says how well a run matches the recorded waits, or returns nil if the log has none. It adds the causes of those
// waits if the caller wants them, or the match is poor.
func gradeOf(s *scenario.Scenario, run *metrics.Run, wantsCauses bool) *metrics.LogCheck {
	check := record.ReferenceOf(s).Grade(record.WaitsOf(run))
	if check == nil {
		return nil
	}
	if wantsCauses || check.Match == string(record.Poor) {
		return record.Check(s, record.WaitsOf(run))
	}
	record.AddHistory(check, s, run)
	return check
}

// labelOfToday lets Slurm stand for the batch scheduler of a log, in a comparison that has only the former.
func labelOfToday(s *scenario.Scenario) string {
	today := s.Today().Policy
	isCompared := slices.ContainsFunc(s.Policies, func(p scenario.PolicyChoice) bool { return p.Label == today })
	if today == scenario.Batch && !isCompared {
		return "slurm"
	}
	return today
}

// runOfToday returns that of today's scheduler or, if that is unknown, the closest to the log.
func runOfToday(s *scenario.Scenario, runs []metrics.Run) *metrics.Run {
	today := lists.Find(runs, func(r *metrics.Run) bool { return r.Policy == labelOfToday(s) })
	if today != nil && s.Today().IsKnown() {
		return today
	}
	return &runs[record.ReferenceOf(s).Closest(runs, labelOfToday(s))]
}

// checkLead serves a ranking of today's scheduler and others. The model of today's can wait longer than the site does, and
// another policy then leads without beating the site. The note says so if that holds for all of the best but today's.
func checkLead(s *scenario.Scenario, d *report.Document) notice.List {
	recorded := record.ReferenceOf(s).MeanWait()
	if d.Finding == nil || ranking.StepsIn(d.Finding) != nil || !s.Today().IsKnown() || recorded < record.Slack {
		return nil
	}
	candidates := ranking.ByPolicy(d.Runs)
	today := lists.Find(candidates, func(c *ranking.Candidate) bool { return c.Label() == labelOfToday(s) })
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
