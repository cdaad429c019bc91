package run

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// Complete returns the document of a scenario's outcomes with all its notes. It adds a poor match with the log
// to the outcomes too, which store it.
// whatIf is nil if the scenario is today's cluster.
func Complete(s *scenario.Scenario, outcomes []study.Outcome, whatIf *record.WhatIf) *report.Document {
	d := study.Compare(s, outcomes)
	mismatch := mismatchOf(s, outcomes, d)
	if whatIf != nil {
		mismatch = record.ReferenceOf(s).Mismatch(nil) // other waits than the recorded ones are its point
	}
	if mismatch != nil && s.Record.Match == nil { // a tested scenario may since have been changed on purpose
		setMissedWait(d)
	}
	for i := range outcomes {
		outcomes[i].Doubts.Add(mismatch...)
	}
	Warn(d, notice.Join(mismatch, whatIf.Notes()))
	return d
}

// setMissedWait stores the recorded mean wait with the first step, if a document has both.
func setMissedWait(d *report.Document) {
	steps := ranking.StepsIn(d.Finding)
	if steps == nil || len(d.Backtest) == 0 {
		return
	}
	recorded := d.Backtest[len(d.Backtest)-1].Recorded
	if recorded != nil && recorded.Mean != nil {
		steps.All[0].Runs[0].Setup.Step.MissedWaitSeconds = *recorded.Mean
	}
}

// mismatchOf compares the recorded waits with those of today's scheduler, if the steps begin at that. Otherwise any
// scheduler of the comparison may be the site's.
func mismatchOf(s *scenario.Scenario, outcomes []study.Outcome, d *report.Document) notice.List {
	ofAny := record.Mismatch(s, d)
	today := todayAmong(outcomes, s.Today().Policy)
	if !s.Parsed().Steps || today == nil || ofAny == nil && !s.Today().IsKnown() {
		return ofAny
	}

	alone := &report.Document{Runs: []report.Run{*today.Measure()}}
	alone.AddGroups([]*sim.Result{today.Result})
	ofToday := record.Mismatch(s, alone)
	if s.Today().IsKnown() || ofToday == nil {
		return ofToday
	}
	return ofAny
}

func todayAmong(outcomes []study.Outcome, label string) *study.Outcome {
	for i := range outcomes {
		if outcomes[i].Today != nil {
			return outcomes[i].Today
		}
	}
	return lists.Find(outcomes, func(o *study.Outcome) bool { return o.Label == label })
}

// Warn adds warnings to a document.
func Warn(d *report.Document, warnings notice.List) {
	d.Warnings = append(d.Warnings, warnings.Strings()...)
	d.Findings = notice.Collect(notice.List(d.Findings), warnings, nil, nil)
}

// Answer presents a document.
func Answer(d *report.Document, medium answer.Medium) *answer.Answer {
	//lint:ignore SA1019 it is deprecated for other modules, which cannot name its types
	return report.AnswerOf(d, medium) //nolint:staticcheck // as above
}
