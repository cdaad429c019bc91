package report

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// brief adds the waits to the short form of a finding, with those of the log beside them.
func (d *Document) brief(f *ranking.Finding) *answer.Brief {
	const tail = "wait.p95_seconds"
	logged := d.loggedWaits()

	// Rows that stand against the record have only the jobs with a recorded start. Steps and what-ifs stand against today's run.
	comparesWithRecord := logged != nil && ranking.StepsIn(f) == nil && !notice.List(d.Findings).Has(notice.WhatIf)
	waits := ranking.Measure{Heading: "p95 wait", Cell: func(c *ranking.Candidate) string {
		if replayed := c.ReplayedWaits(tail); replayed != nil {
			return tableprint.Rounded(stats.Mean(replayed))
		}
		at := slices.Index(policyLabels(d.Runs), c.Label())
		if comparesWithRecord && slices.Contains(ranking.Candidates(f), c) { // the row with packing has only the waits of all jobs
			return tableprint.RoundedWait(logged.Runs[at].P95)
		}
		values := metrics.RankedValues(c.Runs[0])
		if bound, cutOff := values.AtLeast(tail); cutOff {
			return "≥" + tableprint.Rounded(bound)
		}
		if v, ok := values.Get(tail); ok {
			return tableprint.Rounded(v)
		}
		return writeWait(nil, 0, false, values)
	}}
	b := ranking.Brief(f, waits)
	if effect := ranking.EffectIn(f); effect != nil {
		b = ranking.BriefWithEffect(f, effect)
	}
	if logged == nil {
		return b
	}
	row := make([]string, len(b.Table.Header))
	row[0], row[slices.Index(b.Table.Header, waits.Heading)] = "recorded", tableprint.RoundedWait(logged.Recorded.P95)
	at := slices.IndexFunc(b.Table.Rows, func(row []string) bool { return row[0] == ranking.WhatIfHeading })
	if at < 0 {
		at = len(b.Table.Rows)
	}
	b.Table.Rows = slices.Insert(b.Table.Rows, at, row)
	return b
}

// loggedWaits returns MatchedJobs if that has the waits of the log and of every run, or nil.
func (d *Document) loggedWaits() *Group {
	all := d.MatchedJobs()
	if all == nil || all.Recorded == nil || len(all.Runs) != len(d.Runs) {
		return nil
	}
	return all
}
