package deck

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/size"
)

// decidedRow returns the recommended row, or the row of a what-if, or nil.
func decidedRow(result answer.Result) *answer.Row {
	isOfWhatIf := func(row *answer.Row) bool { return result.Ruling.Kind == answer.Effect && !row.IsBase && !row.IsDetail }
	return cmp.Or(answer.AdvisedRow(result.Rows, result.Ruling), lists.Find(result.Rows, isOfWhatIf))
}

// A measure is the figure by which a review compares rows.
type measure struct {
	title string
	of    func(answer.Row) *figure.Range // nil for a row that lacks it

	isDeciding bool // it is the rows' Deciding figure
}

// measure returns the expected value of the first target if some row has one, and else the figure by which the headline compares.
func (r Result) measure(rows []answer.Row) measure {
	if target := r.target(); target != nil && slices.ContainsFunc(rows, func(row answer.Row) bool { return row.ExpectedWait != nil }) {
		return measure{title: metrics.Title(target.Metric), of: expectedWaitOf}
	}
	if len(rows) > 0 && rows[0].Deciding != nil {
		return measure{title: rows[0].Deciding.Title, of: decidingOf, isDeciding: true}
	}
	return measure{title: metrics.Title(metrics.WorkDelay), of: workDelayOf}
}

// target returns the first, or nil.
func (r Result) target() *size.Target {
	targets := r.targets()
	if len(targets) == 0 {
		return nil
	}
	return &targets[0]
}

func expectedWaitOf(row answer.Row) *figure.Range {
	if row.ExpectedWait == nil {
		return nil
	}
	return &figure.Range{Low: row.ExpectedWait.Low, High: row.ExpectedWait.High}
}

func workDelayOf(row answer.Row) *figure.Range {
	seconds := row.Means.Known(metrics.MeanWorkDelayKey)
	if seconds == nil {
		return nil
	}
	return &figure.Range{Low: *seconds, High: *seconds}
}

func decidingOf(row answer.Row) *figure.Range {
	if row.Deciding == nil {
		return nil
	}
	return &figure.Range{Low: row.Deciding.Value, High: row.Deciding.Value}
}

func (m measure) text(row answer.Row) string {
	r := m.of(row)
	if r == nil {
		return tableprint.None
	}
	if m.isDeciding {
		return row.Deciding.Text
	}
	if row.MeanDecides && row.ExpectedWait != nil {
		return tableprint.Rounded(row.ExpectedWait.Expected)
	}
	return text.Span([]float64{r.Low, r.High}, tableprint.Rounded)
}
