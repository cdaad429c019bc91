package run

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// This file checks a ranking of policies or a what-if against the log. A note that matters more than the runs leads the brief.

const (
	leadInReplayOnly notice.Code = "lead-in-replay-only"
	realCause        notice.Code = "real-cause"
	whatIfEffect     notice.Code = "what-if-effect"
	smallerCause     notice.Code = "smaller-cause" // it follows the headline
)

// checkCause names the main cause of the recorded waiting, for a ranking in which no policy has such waits.
func checkCause(s *scenario.Scenario, d *report.Document) notice.List {
	if d.Steps != nil || d.Finding == nil || len(d.Runs) < 2 || len(d.Finding.Best) == 0 {
		return nil
	}
	meanOf := func(r *report.Run) record.Pair {
		simulated, _ := r.Metrics.Get(record.MetricOf("mean"))
		return record.Pair{Recorded: record.ReferenceOf(s).MeanWait(), Predicted: simulated}
	}
	best := lists.Find(d.Runs, func(r *report.Run) bool { return r.Policy == d.Finding.Best[0] })
	hasWaits := lists.Find(d.Runs, func(r *report.Run) bool { return !meanOf(r).TooShort() }) != nil
	if best == nil || hasWaits {
		return nil
	}

	mean := meanOf(best)
	waiting, _ := record.MissedWaiting(s, mean, record.WaitsOf(best).P95())
	if waiting.LeadingOrRest() == nil || !ranking.LacksRealCause(waiting, mean.Recorded, mean.Predicted) {
		return nil
	}
	return notice.List{notice.Doubt(realCause, "%s", ranking.RealCause(waiting, mean.Recorded, mean.Predicted))}
}

// checkWhatIf names the cause of today's waiting. That leads unless the what-if itself has longer waits, and then its effect does.
func checkWhatIf(whatIf *record.WhatIf, d *report.Document) (notes notice.List) {
	if len(d.Runs) == 0 {
		return nil
	}
	shown := &d.Runs[0]
	if steps := ranking.StepsIn(d.Finding); steps != nil {
		shown = steps.All[0].Runs[0]
	}

	waits := record.WaitsOf(shown)
	cause, isLarger := whatIf.RealCause(waits)
	if isLarger {
		return notice.List{notice.Doubt(realCause, "%s", cause)}
	}

	if effect := whatIf.Effect(waits); effect != "" && len(d.Runs) == 1 && d.Steps == nil { // its delays alone have nothing beside them
		notes.Add(notice.Doubt(whatIfEffect, "%s", effect))
	}
	if cause != "" {
		notes.Add(notice.Doubt(smallerCause, "%s", cause))
	}
	return notes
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
		return lists.Find(candidates, func(c *ranking.Candidate) bool { return c.Name == label })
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
	rivals := lists.Filter(candidates, func(c ranking.Candidate) bool { return c.Name != today.Name && slices.Contains(d.Finding.Best, c.Name) })
	if len(rivals) == 0 || len(lists.Filter(rivals, isRefuted)) < len(rivals) || !ranking.FarApart(today.Amount(metrics.JobDelay), rivals[0].Amount(metrics.JobDelay)) {
		return nil
	}
	return notice.List{notice.Doubt(leadInReplayOnly, "Keep %s: %s leads only in the replay. Its mean wait is %s, and the real one was %s.",
		today.Name, rivals[0].Name, tableprint.Rounded(meanWait(&rivals[0])), tableprint.Rounded(recorded))}
}

// leadWithRecord puts the notes of this file, or the cause of a what-if's real waiting, before the headline of the runs.
func leadWithRecord(b *answer.Brief, d *report.Document) {
	if effect := notice.List(d.Findings).Only(whatIfEffect).Sentences(); effect != nil {
		b.Headline, b.Reasons, b.KeepsLeadShort = effect, slices.Concat(b.Reasons, b.Headline), true
		return
	}

	lead := notice.List(d.Findings).Only(realCause).Sentences()
	if lead == nil {
		lead = notice.List(d.Findings).Only(leadInReplayOnly).Sentences()
	}
	if lead == nil || len(b.Headline) == 0 {
		return
	}

	first := b.Headline[0]
	if !slices.ContainsFunc(d.Runs, func(r report.Run) bool { return strings.HasPrefix(first, r.Policy) }) {
		first = strings.ToLower(first[:1]) + first[1:]
	}
	b.Reasons = slices.Concat(b.Headline[1:], b.Reasons)
	b.Headline, b.KeepsLeadShort = append(lead, "In the replay alone, "+first), true
}
