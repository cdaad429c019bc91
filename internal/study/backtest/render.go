package backtest

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Formats returns the formats of Render, the default first.
func Formats() []string { return []string{"table", "json", "markdown", "brief"} }

// Answer presents a report that Run has returned.
func (r *Report) Answer() *answer.Answer {
	a := r.Findings()
	a.Brief = r.brief()
	return a
}

// Findings presents any report, without a brief.
func (r *Report) Findings() *answer.Answer {
	part := answer.Part{
		Title: fmt.Sprintf("%s · learned from %s before %s · scored on %s after it", r.Policy,
			text.Count(r.Learned, "job"), tableprint.Duration(r.Cut), text.Count(r.Scored, "job")),
	}
	part.Conclude(r.Sentences, r.Headline)
	g := tableprint.Grid{Header: []string{"size", "wait", "jobs", "recorded", "raw", "corrected", "naive"}}
	for _, row := range r.Rows {
		cells := []string{metrics.SizeLabelOf(row.Size), row.Statistic, text.Number(float64(row.Jobs), 0)}
		for _, seconds := range []float64{row.Recorded, row.Raw, row.Corrected, row.Naive} {
			cells = append(cells, tableprint.Duration(seconds))
		}
		g.Rows = append(g.Rows, cells)
	}
	if r.Stated {
		const measured = 5 // columns
		part.Title = r.Policy + tableprint.Separator + text.Count(r.Scored, "job") + " against the stated figures"
		g.Header, g.Rows = tableprint.Columns(&g, measured, measured, measured)
	}
	part.Tables = []answer.Table{{Grid: g}}
	return &answer.Answer{Parts: []answer.Part{part}, Assumptions: r.Assumptions, Warnings: r.Warnings}
}

// matchAdvice says what a scenario with a match is good for.
var matchAdvice = map[record.Match]string{
	record.Good: "Use this scenario to compare settings and to size the cluster.",
	record.Fair: "Use this scenario to compare settings, and size the cluster by the corrected waits.",
	record.Poor: "Use this scenario to compare settings at most, and do not buy or give up nodes on its waits alone.",
}

// overall sums the rows of all jobs, which tells in which direction the simulation errs.
func (r *Report) overall() (sum record.Pair) {
	for _, row := range r.Rows {
		if row.Size == file.AllSizes {
			sum.Recorded += row.Recorded
			sum.Predicted += row.Raw
		}
	}
	return sum
}

// conclude writes the sentences. The headline has the match and all that qualifies it.
func (r *Report) conclude() {
	e, mean := r.Error, &r.Rows[0]
	direction, cause := "", ""
	switch overall := r.overall(); {
	case r.Match == record.Good:
	case overall.TooShort():
		direction, cause = ", and mostly too short", r.record.Cause()
	case overall.TooLong():
		direction, cause = ", and mostly too long", "Check the nodes and the policy."
	}
	list := []string{fmt.Sprintf("%s: simulated waits are off by a factor of %.2f%s. %s", r.Match.Opening(), e.Raw, direction, matchAdvice[r.Match])}
	if cause != "" {
		list = append(list, cause)
	}
	list = append(list, r.tailSentences()...)
	if r.limits != "" {
		list = append(list, r.limits)
	}
	if r.QuotasUsed {
		list = append(list, r.quotaSentence())
	}
	if r.Stated {
		list = append(list, "This compares the whole log with the figures that you stated, and no later jobs were kept apart to check it.")
		r.Headline, r.Sentences = len(list), append(list, r.startSentence())
		return
	}
	if mean.Recorded < record.Slack && mean.Raw < record.Slack {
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
	r.Headline = len(list)

	list = append(list, fmt.Sprintf("Simulated waits miss the recorded ones by a factor of %.2f, and by %.2f once they are corrected "+
		"from the first part. Repeating the first part's waits (naive) misses by %.2f.", e.Raw, e.Corrected, e.Naive))
	if e.Naive < min(e.Raw, e.Corrected) {
		list = append(list, "Naive wins: on this log the simulation predicts waits worse than their own past does.")
	}
	if len(r.Quotas) > 0 && !r.QuotasUsed {
		list = append(list, r.quotaSentence())
	}
	if r.UserLimit > 0 {
		list = append(list, fmt.Sprintf("No user had more than %g GPUs, and jobs mostly waited while their user was at that. "+
			"Such a limit is simulated only if you state it, as an import of a Slurm site does.", r.UserLimit))
	}
	r.Sentences = slices.Concat(list, []string{r.startSentence()}, useSentences(&r.Use))
}

// poorTail returns the row of a p95 that is further off than the match suggests, or nil. Most targets are
// on the p95.
func (r *Report) poorTail() *Row {
	at := slices.IndexFunc(r.Rows, func(row Row) bool { return row.Size == file.AllSizes && row.Statistic == "p95" })
	if at < 0 || r.Match == record.Poor {
		return nil
	}
	row := &r.Rows[at]
	if record.MatchOf(record.Error([]record.Pair{{Recorded: row.Recorded, Predicted: row.Raw}})) != record.Poor {
		return nil
	}
	return row
}

func (r *Report) tailSentences() []string {
	row := r.poorTail()
	if row == nil {
		return nil
	}
	return []string{fmt.Sprintf("The p95 wait matches poorly all the same: it was %s, and is %s in the simulation.",
		tableprint.Duration(row.Recorded), tableprint.Duration(row.Raw))}
}

func (r *Report) startSentence() string { return "The run that was scored starts " + r.Start + "." }

func (r *Report) quotaSentence() string {
	const shown = 6
	var quotas []string
	for _, q := range r.Quotas {
		quotas = append(quotas, fmt.Sprintf("%s (%g GPUs)", q.Name, q.GPUs))
	}
	proposed := fmt.Sprintf("Each %s whose jobs waited", r.Quotas[0].Kind)
	limits := fmt.Sprintf("its peak use in the first part: %s.", text.Few(quotas, shown))
	if !r.QuotasUsed {
		return proposed + " may have been limited to " + limits + " Those quotas fit the first part no better, so they are not used."
	}
	return fmt.Sprintf("%s is guessed to be limited to %s Without these quotas the factor is %.2f. If you know the real "+
		"limits, state them with --quotas.", proposed, limits, r.PooledError.Raw)
}

func useSentences(u *record.Use) (list []string) {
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
	return append(list, fmt.Sprintf("The log shows %s, of %s in all, in which jobs waited on a nearly idle cluster. "+
		"The simulation has them only if the scenario does.", text.Count(len(u.Outages), "outage"), tableprint.Duration(u.OutageSeconds())))
}
