package report

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// brief adds the waits to the short form of a finding, with those of the log beside them.
func (d *Document) brief(f *ranking.Finding) *answer.Brief {
	b := ranking.Brief(f, ranking.WaitColumn)
	if effect := ranking.EffectIn(f); effect != nil {
		b = ranking.BriefWithEffect(f, effect)
	}

	asksOnlyForToday := d.Added != nil && len(d.Runs) == len(d.Added)+1
	if asksOnlyForToday && b.OtherSchedulers.FromRow != "" {
		b.LacksOtherSchedulers = true
		b.Rows = lists.Filter(b.Rows, func(r answer.Row) bool { return slices.Contains(b.OtherSchedulers.Policies, r.Policy) })
	}

	logged := d.loggedWaits()
	if logged == nil {
		return b
	}
	row := make([]string, len(b.Table.Header))
	row[0], row[slices.Index(b.Table.Header, ranking.WaitColumn.Heading)] = answer.RecordedRow, tableprint.RoundedWait(logged.Recorded.P95)
	at := slices.IndexFunc(b.Table.Rows, func(row []string) bool { return row[0] == ranking.WhatIfHeading })
	if at < 0 {
		at = len(b.Table.Rows)
	}
	b.Table.Rows = slices.Insert(b.Table.Rows, at, row)
	return b
}

// loggedWaits returns MatchedJobs if that has the waits of the log and of every run, or nil. Some added runs may lack figures.
func (d *Document) loggedWaits() *Group {
	all := d.MatchedJobs()
	if all == nil || all.Recorded == nil {
		return nil
	}
	lacksFigures := slices.ContainsFunc(d.Runs, func(r Run) bool { return r.LacksFigures })
	if len(all.Runs) != len(d.Runs) && !lacksFigures {
		return nil
	}
	return all
}
