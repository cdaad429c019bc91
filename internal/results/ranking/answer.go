package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// Answer tells a finding on some runs. The terminal, the JSON, the page and the slides all show this one value.
//
// findings are the notes of the whole result, since one of them can stop the ranking or precede it. The further columns
// follow the p95 wait.
func Answer(f *Finding, findings notice.Findings, more ...Measure) *answer.Answer {
	columns := append([]Measure{WaitColumn}, more...)

	var b *answer.Brief
	if effect := EffectIn(f); effect != nil {
		b = briefWithEffect(f, effect, columns)
	} else {
		b = Brief(f, columns...)
	}
	addRecordedRow(b)
	return &answer.Answer{Brief: b, Findings: findings}
}

// addRecordedRow puts the log's own p95 wait under the simulated ones, if the log has been checked.
func addRecordedRow(b *answer.Brief) {
	if b.Check == nil || b.Check.P95 == nil {
		return
	}
	row := make([]string, len(b.Table.Header))
	row[0] = answer.RecordedRow
	row[slices.Index(b.Table.Header, WaitColumn.Heading)] = tableprint.Rounded(b.Check.P95.RecordedSeconds)

	at := slices.IndexFunc(b.Table.Rows, func(row []string) bool { return row[0] == WhatIfHeading })
	if at < 0 {
		at = len(b.Table.Rows)
	}
	b.Table.Rows = slices.Insert(b.Table.Rows, at, row)
}
