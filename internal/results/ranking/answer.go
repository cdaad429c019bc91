package ranking

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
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
		if effect.IsOutsideLog() && effect.Leads { // its figures would pass for the effect
			b.Table, b.Legend, b.Ranges = answer.BriefTable{}, nil, ""
			return &answer.Answer{Brief: b, Findings: findings}
		}
	} else {
		b = Brief(f, columns...)
		if all := Candidates(f); len(all) > 0 {
			b.Scope = ScopeOf(all[0])
		}
	}
	AddTeams(b)
	addRecordedRow(b, f.steps != nil && f.steps.BeginsAtToday() && keepsStrictOrder(b.Check))
	a := &answer.Answer{Brief: b, Findings: findings}
	a.SettleFindings()
	return a
}

// addRecordedRow puts the log's own p95 wait under the simulated ones, if the log has been checked.
func addRecordedRow(b *answer.Brief, isToday bool) {
	if b.Check.QuotedP95() == nil || b.Check.OfPast {
		return
	}
	row := answer.Row{Kind: answer.RecordedRow, Labels: []string{answer.LogLabel}, IsToday: isToday}
	row.IsDetail = !isToday && b.Check.Match != "" && b.Check.MissedTier == nil // the line Match has its figure
	b.Table.AddOwnRow(row, map[answer.ColumnID]string{answer.WaitColumn: tableprint.Rounded(b.Check.P95.RecordedSeconds)})
}

// keepsStrictOrder reports whether the site lets no job pass, unlike its replay. Only the log's row is then today's. check may be nil.
func keepsStrictOrder(check *metrics.LogCheck) bool {
	waiting := check.Missed()
	return waiting != nil && waiting.InOrder
}
