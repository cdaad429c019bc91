package backtest

import (
	"fmt"
	"io"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// Formats returns the formats of Render, the default first.
func Formats() []string { return []string{"table", "json", "markdown"} }

// Render writes the report in a format.
func (r *Report) Render(w io.Writer, format string) error {
	if format == "json" {
		return tableprint.WriteJSON(w, r)
	}
	return r.Answer().Write(w, format)
}

// Answer presents the report.
func (r *Report) Answer() *answer.Answer {
	part := answer.Part{
		Title: fmt.Sprintf("%s · learned from %s before %s · scored on %s after it", r.Policy,
			text.Count(r.Learned, "job"), tableprint.Duration(r.Cut), text.Count(r.Scored, "job")),
	}
	part.Conclude(r.Sentences, r.headline)
	g := tableprint.Grid{Header: []string{"size", "wait", "jobs", "recorded", "raw", "corrected", "naive"}}
	for _, row := range r.Rows {
		cells := []string{row.label, row.Statistic, text.Number(float64(row.Jobs), 0)}
		for _, seconds := range []float64{row.Recorded, row.Raw, row.Corrected, row.Naive} {
			cells = append(cells, tableprint.Duration(seconds))
		}
		g.Rows = append(g.Rows, cells)
	}
	part.Tables = []answer.Table{{Grid: g}}
	return &answer.Answer{Parts: []answer.Part{part}, Assumptions: r.Assumptions, Warnings: r.Warnings}
}

// conclude writes the sentences. All but those on the recorded use qualify the result.
func (r *Report) conclude() {
	e, mean := r.Error, &r.Rows[0]
	list := []string{fmt.Sprintf("Simulated waits miss the recorded ones by a factor of %.2f, and by %.2f once they are corrected "+
		"from the first part. Repeating the first part's waits (naive) misses by %.2f.", e.Raw, e.Corrected, e.Naive)}
	if e.Naive < min(e.Raw, e.Corrected) {
		list = append(list, "Naive wins: on this log the simulation predicts waits worse than their own past does.")
	}
	list = append(list, r.quotaSentences()...)
	const clearly = 1.25
	switch ratio := (mean.Recorded + slack) / (mean.Raw + slack); {
	case ratio > clearly:
		list = append(list, "The simulated mean wait is too short, so size would answer with too small a cluster. "+
			"The scenario may lack quotas, limits per user, dependencies or outages.")
	case ratio < 1/clearly:
		list = append(list, "The simulated mean wait is too long, so size would answer with too large a cluster. "+
			"Check the nodes and the policy.")
	}
	if mean.Recorded < slack && mean.Raw < slack {
		list = append(list, "Jobs hardly wait in this log, so it does not show how well waits under contention are predicted.")
	}
	if r.Scored < fewestInClass {
		list = append(list, "With "+text.Count(r.Scored, "job")+" scored, these factors are mostly chance.")
	}
	if r.Learned < fewestInClass && r.Scored >= fewestInClass {
		list = append(list, "With "+text.Count(r.Learned, "job")+" to learn from, the correction is mostly chance.")
	}
	if r.Unstarted > 0 {
		list = append(list, "The figures leave out "+text.Count(r.Unstarted, "job")+" that really ran but never start in the simulation: check the nodes.")
	}
	r.headline, r.Sentences = len(list), append(list, r.Use.sentences()...)
}

func (r *Report) quotaSentences() []string {
	if len(r.Quotas) == 0 {
		return nil
	}
	const shown = 6
	var quotas []string
	for _, q := range r.Quotas {
		quotas = append(quotas, fmt.Sprintf("%s (%g GPUs)", q.Name, q.GPUs))
	}
	proposed := fmt.Sprintf("Each %s whose jobs waited", r.Quotas[0].Kind)
	limits := fmt.Sprintf("its peak use in the first part: %s.", text.Few(quotas, shown))
	if !r.QuotasUsed {
		return []string{proposed + " may have been limited to " + limits + " Those quotas fit the first part no better, so they are not used."}
	}
	return []string{fmt.Sprintf("%s is limited to %s Without these quotas the factors are %.2f and %.2f. If you know the real "+
		"limits, state them as queues.", proposed, limits, r.PooledError.Raw, r.PooledError.Corrected)}
}

func (u *Use) sentences() (list []string) {
	low, high := slices.Min(u.MonthlyPeaks), slices.Max(u.MonthlyPeaks)
	peak := fmt.Sprintf("The recorded use peaks at %g of the %g GPUs.", high, u.GPUs)
	if low < high {
		peak = fmt.Sprintf("The monthly peaks of the recorded use lie between %g and %g of the %g GPUs.", low, high, u.GPUs)
	}
	const nearlyAll = 0.9
	if low < nearlyAll*u.GPUs {
		peak += " If jobs waited meanwhile, fewer GPUs may have been usable."
	}
	list = append(list, peak)
	if len(u.Outages) == 0 {
		return list
	}
	var seconds float64
	for _, o := range u.Outages {
		seconds += o.To - o.From
	}
	return append(list, fmt.Sprintf("The log shows %s, of %s in all, in which jobs waited on a nearly idle cluster. "+
		"The simulation has them only if the scenario does.", text.Count(len(u.Outages), "outage"), tableprint.Duration(seconds)))
}
