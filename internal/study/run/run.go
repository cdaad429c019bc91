package run

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// Complete returns the document of a scenario's outcomes with all its notes. It adds a poor match with the log
// to the outcomes too, which store it.
// whatIf is nil if the scenario is today's cluster.
func Complete(s *scenario.Scenario, outcomes []study.Outcome, whatIf *record.WhatIf) *report.Document {
	d := study.Compare(s, outcomes)
	mismatch := record.Mismatch(s, d)
	if whatIf != nil {
		mismatch = record.ReferenceOf(s).Mismatch(nil) // other waits than the recorded ones are its point
	}
	for i := range outcomes {
		outcomes[i].Doubts.Add(mismatch...)
	}
	Warn(d, notice.Join(mismatch, whatIf.Notes()))
	return d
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
