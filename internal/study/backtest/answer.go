package backtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Formats returns the formats of Render, the default first.
func Formats() []string { return []string{"brief", "table", "json", "markdown"} }

// Answer presents a report.
func (r *Report) Answer() *answer.Answer {
	part := answer.Part{
		Title: fmt.Sprintf("%s · learned from %s before %s · scored on %s after it", ranking.SchedulerOf(r.Policy),
			r.countJobs(r.Learned), tableprint.Duration(r.Cut), r.countJobs(r.Scored)),
		Details: r.Sentences[r.Headline:],
	}
	g := tableprint.Grid{Header: []string{"size", "wait", "jobs", "recorded", "simulated", "corrected", "naive"}}
	for _, row := range r.Rows {
		cells := []string{metrics.SizeLabelOf(row.Size), row.Statistic, text.Number(float64(row.Jobs), 0)}
		for _, seconds := range []float64{row.Recorded, row.Raw, row.Corrected, row.Naive} {
			cells = append(cells, tableprint.Duration(seconds))
		}
		g.Rows = append(g.Rows, cells)
	}
	if r.Stated {
		const measured = 5 // columns
		part.Title = ranking.SchedulerOf(r.Policy) + tableprint.Separator + r.countJobs(r.Scored) + " against the stated figures"
		g.Header, g.Rows = tableprint.Columns(&g, measured, measured, measured)
	}
	part.Tables = []answer.Table{{Grid: g}}
	a := &answer.Answer{Parts: []answer.Part{part}, Findings: r.Findings, Assumptions: r.Assumptions, Warnings: r.Warnings}
	a.Brief = r.brief()
	return a
}

// brief presents the report on one screen.
func (r *Report) brief() *answer.Brief {
	match := notice.List(r.Findings).Only(r.Match.Code())
	b := &answer.Brief{
		Subject:   "Replayed a log under " + ranking.SchedulerOf(r.Policy) + ".",
		Sentences: slices.Concat(answer.Decision.Of(r.advice()), answer.Figures.OfNotes(match)),
		Stated:    []notice.Code{r.Match.Code()},
	}
	b.Scope.Period = r.Log.PeriodOrNil()
	b.Models = answer.ModelsOfBase(r.ModelLoads, false)
	b.Tiers = answer.TiersOfBase(r.TierFigures, false)
	if r.Log != nil {
		b.Subject = fmt.Sprintf("Replayed %s under %s, and compared the waits of its %s with the logged ones.",
			r.Log.Name, ranking.SchedulerOf(r.Policy), cmp.Or(metrics.JobsApart(r.Log), text.Count(r.Log.Jobs, "job")))
		if begin := r.Log.Beginning(); begin != "" {
			b.Subject += fmt.Sprintf(" They cover %s from %s.", tableprint.Rounded(r.Log.Seconds), begin)
		}
	}
	if r.Check != nil { // the headline has the match
		b.Check = &metrics.LogCheck{Waiting: r.Check.Waiting, LacksWaiting: r.Check.LacksWaiting, NeverRun: r.Check.NeverRun, LogHistory: r.Check.LogHistory}
	}

	waits := tableprint.Grid{Header: []string{"", "your log", "replay"}, Words: 1}
	for _, row := range r.rowsOfAllJobs() {
		waits.Rows = append(waits.Rows, []string{row.Statistic + " wait", tableprint.Rounded(row.Recorded), tableprint.Rounded(row.Raw)})
	}
	b.Table = answer.TableOf(waits)
	legend := []string{"The table has the last " + r.countJobs(r.Scored) + " of the log."}
	if !r.StatesLimits {
		legend[0] += " gangplan inferred its settings only from the earlier jobs, so these are a fair test."
	}
	if c := r.Check; c != nil { // run grades by this figure
		wait, recorded, replayed := c.Figures()
		legend = append(legend, fmt.Sprintf("For all jobs, the %s is %s in your log, and %s in the replay.", wait, tableprint.Rounded(recorded), tableprint.Rounded(replayed)))
	}
	if r.sizesDecide() {
		legend = append(legend, "The factor compares each size of job separately, as -o table shows.")
	}
	if r.Stated {
		legend = []string{"The table compares the replay of all " + r.countJobs(r.Scored) + " with the waits that you stated.",
			"For the factor, gangplan adds ten minutes to each wait, so that short waits count little."}
	}
	legend = append(legend, "The p95 wait is the time within which 95% of the jobs started.")
	b.Legend = answer.Plain(legend...)
	return b
}

func (r *Report) rowsOfAllJobs() []Row {
	return lists.Filter(r.Rows, func(row Row) bool { return row.Size == file.AllSizes })
}

// sizesDecide reports whether the rows of all jobs, which are all that a brief has, are clearly closer than the error says.
func (r *Report) sizesDecide() bool {
	const clearly = 1.25
	return r.Error.Raw > clearly*errorOf(r.rowsOfAllJobs(), rawWait)
}

func (r *Report) countJobs(n int) string {
	if r.GPUJobsOnly {
		return text.Count(n, "GPU job")
	}
	return text.Count(n, "job")
}

// matchAdvice says what a scenario with a match is good for.
var matchAdvice = map[record.Match]string{
	record.Good: "You can rely on the replay, both to compare settings and to size the cluster.",
	record.Fair: "You can use the replay to compare settings. To size the cluster, use plan or size, which correct the simulated waits by your log.",
	record.Poor: "Use the replay only to compare settings, and do not buy or give up nodes on its waits alone.",
}

// advice says what the scenario is good for.
func (r *Report) advice() string {
	switch reason := whyNoProof(notice.List(r.Findings)); {
	case r.Match == record.Poor, r.Check != nil && r.Check.Match == string(record.Poor):
		return matchAdvice[record.Poor]
	case reason != "":
		return "Do not rely on this match, because " + reason + "."
	case r.Match == record.Good && notice.List(r.Findings).Has(notice.ManyGuessedDurations):
		return "You can use the replay to compare settings. Do not size the cluster on it alone, because gangplan guessed many run times."
	case r.Match == record.Good && r.Stated && r.record != nil && !slices.Contains(r.record.Compared(), "p95"):
		return "You can use the replay to compare settings. Before you size the cluster, also give your p95 wait in --recorded, because gangplan has not checked it."
	}
	return matchAdvice[r.Match]
}

// conclusion has the first of the Sentences.
func (r *Report) conclusion() []string {
	notes := notice.List(r.Findings)
	sentences := (&answer.Answer{Brief: r.brief(), Findings: r.Findings}).Conclusion(nil)
	if r.HasWaiting() && !notes.Has(notice.UnexplainedWaits) { // that note has the same words
		sentences = append(sentences, r.Shares())
	}
	return sentences
}

// conclude stores the notes, and writes the sentences. The headline has the match and all that qualifies it.
func (r *Report) conclude(notes notice.List) {
	r.Findings = record.Findings(notes, r.Assumptions, r.Warnings)
	matched := &answer.Answer{Brief: r.brief(), Findings: r.Findings}
	matched.SettleFindings()
	r.Findings = matched.Findings

	list := append([]string{strings.Join(r.conclusion(), " ")}, notes.Without(r.Match.Code()).Sentences()...)
	r.Headline = len(list)
	if r.Stated {
		r.Sentences = append(list, r.startSentence())
		return
	}

	e := r.Error
	list = append(list, fmt.Sprintf("Simulated waits miss the recorded ones by a factor of %.2f, and by %.2f once they are corrected "+
		"from the first part. Repeating the first part's waits (naive) misses by %.2f.", e.Raw, e.Corrected, e.Naive))
	if e.Naive < min(e.Raw, e.Corrected) {
		list = append(list, "Naive wins: on this log the simulation predicts waits worse than their own past does.")
	}
	r.Sentences = slices.Concat(list, []string{r.startSentence()}, useSentences(&r.Use))
}

func (r *Report) startSentence() string { return "The run that was scored starts " + r.Start + "." }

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
