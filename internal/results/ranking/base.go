package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A base is the row against which every format sets the advice of a comparison.
type base struct {
	*Candidate
	isRival bool   // the site is not known to run it
	metric  string // by which it loses; "" if it does not
}

// base returns today's row if that is known, even if it is the best. Otherwise it returns the row that the headline compares with.
// If no row is behind, it returns the one that matches the log or an advised one, so that no level rival poses as the state before.
func (f *Finding) base() base {
	rows := TableRows(f)
	if len(rows) == 0 {
		return base{}
	}
	if !f.offersChoice() {
		row, _ := describedRow(rows)
		return base{Candidate: row}
	}

	h, c := f.headline, f.headline.contest
	row := c.today
	for _, next := range []int{h.baseline, c.closest, h.advisedRow(), h.named[0]} {
		if row == NoRow {
			row = next
		}
	}

	b := base{Candidate: c.row(row), isRival: row != c.startingRow()}
	switch {
	case row == h.baseline:
		b.metric = (&headlineWriter{Headline: h}).decidingMetric(h.quoted, row)
	case slices.Contains(h.unfinished, row):
		b.metric = metrics.UndoneWork
	}
	return b
}

// mark sets the rows of an answer against the base. They are those of the candidates, in the same order.
func (b base) mark(rows []answer.Row, candidates []*Candidate) {
	at := slices.IndexFunc(candidates, func(c *Candidate) bool { return c.Runs[0] == b.Runs[0] })
	if at < 0 {
		return
	}
	answer.SetAgainst(rows, rows[at])
	rows[at].IsRival = b.isRival

	for i, c := range candidates {
		figure := &answer.Figure{Value: c.Amount(b.metric)}
		switch b.metric {
		case metrics.JobDelay:
			figure.Title, figure.Text = metrics.Title(b.metric), quote(c, b.metric)
		case metrics.UndoneWork:
			figure.Title, figure.Text = "undone work", quote(c, b.metric)+" GPU-h"
		case completion:
			figure.Title, figure.Text = "time from submission to end", quote(c, b.metric)
		default:
			return
		}
		rows[i].Deciding = figure
	}
}
