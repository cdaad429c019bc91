package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file explains the columns and the marks of a table.

// The definitions of the figures, for a chart.
const (
	DelayDefinition = "Delay: how much later a job ends than on an empty cluster."
	DelayLegend     = DelayDefinition + " The work delay weights each job by its GPU-hours."
	IdleDefinition  = "Idle: unused although waiting jobs need them."
	IdleLegend      = IdleDefinition + " Held: idle in jobs that have only some of their pods."
)

// columnDefinitions explains the columns of a table, apart from the delays.
var columnDefinitions = []answer.Sentence{
	answer.Definition(answer.WaitColumn, "p95 wait", "95% of the jobs start within this time").AsBackground(),
	answer.Definition(answer.BusyColumn, "busy", "the share of the cluster's GPU time that jobs use").AsBackground(),
	answer.Definition(answer.UndoneColumn, "undone", "the GPU-hours of the jobs that never finish"),
	answer.Definition(answer.IdleColumn, "idle", "GPU-hours that went unused although waiting jobs needed them"),
	answer.Definition(answer.HeldColumn, "held", "the idle GPU-hours of jobs that had started only some pods"),
	answer.Definition(answer.SlowdownColumn, "slowdown", "communication time, compared with the best placement"),
	answer.Definition(answer.RequeuesColumn, "requeues", "how often a job was evicted and queued again"),
	answer.Definition(answer.PreemptionsColumn, "preemptions", "how often a job was evicted to make room for another"),
}

// The codes of the entries that may be of other schedulers alone.
const (
	onLooserRules notice.Code = "on-looser-rules"
	onMeans       notice.Code = "on-means"
)

// Legend explains a table of some rows, which has some columns.
func Legend(rows []*Candidate, columns []Measure) []answer.Sentence {
	has := func(id answer.ColumnID) bool {
		return slices.ContainsFunc(columns, func(m Measure) bool { return m.ID == id })
	}

	legend := slices.Concat(answer.Coded(onLooserRules, QuotaLegend(rows)...), dashLegend(rows))
	legend = append(legend, changesLegend(rows)...)
	switch {
	case has(answer.WorkDelayColumn) && has(answer.JobDelayColumn):
		legend = append(legend, // the second needs the first, even in a table that leaves the job delay out
			answer.Definition(answer.WorkDelayColumn, "job delay", "how much later the average job ends than on an empty cluster"),
			answer.Definition(answer.WorkDelayColumn, "work delay", "the same, weighted by GPU-hours, so that large jobs count more"))
	case has(answer.WorkDelayColumn):
		legend = append(legend, answer.Definition(answer.WorkDelayColumn, "work delay",
			"how much later jobs end than on an empty cluster, on average; each job is weighted by its GPU-hours"))
	}
	for _, d := range ColumnDefinitions(has) {
		hasOnlyDashes := slices.ContainsFunc(legend, func(s answer.Sentence) bool { return s.Code == answer.RuledOut && s.Of == d.Of })
		d.IsBackground = d.IsBackground || hasOnlyDashes
		legend = append(legend, d)
	}
	return slices.Concat(legend, answer.Plain(GPUJobsLegend(rows)...))
}

// ColumnDefinitions explains the usual columns that a table has, apart from the delays.
func ColumnDefinitions(has func(answer.ColumnID) bool) []answer.Sentence {
	return lists.Filter(columnDefinitions, func(d answer.Sentence) bool { return has(d.Of) })
}

// WithoutMarks drops the entry on the mark of looser rules, for a table whose labels have words for those.
func WithoutMarks(legend []answer.Sentence) []answer.Sentence {
	return lists.Filter(legend, func(s answer.Sentence) bool { return s.Code != onLooserRules })
}

// MeansEntry returns the MeansLegend of some rows, or nil. It is a detail if it only counts their replays.
func MeansEntry(rows []*Candidate) []answer.Sentence {
	if len(rows) == 0 || MeansLegend(rows) == "" {
		return nil
	}
	return []answer.Sentence{{Text: MeansLegend(rows), Code: onMeans, IsDetail: hasPlainMeans(rows)}}
}

func hasPlainMeans(rows []*Candidate) bool {
	first := rows[0].Runs[0]
	hasAllFigures := first.RanOnce() || replaysHaveFigures(first) && first.Replays[1].Waits != nil
	return len(rows[0].Runs) == 1 && marksLegend(rows) == "" && hasAllFigures
}

// dashLegend explains the columns of SideEffects that have dashes.
func dashLegend(all []*Candidate) (legend []answer.Sentence) {
	for _, f := range Figures() {
		if exclusion, isRuledOut := f.exclusionAmong(all); isRuledOut {
			words := exclusionSentences[exclusion]
			fact := fmt.Sprintf("%s. The column %q therefore has only dashes.", words.clause, f.ShortHeading())
			legend = append(legend, answer.Sentence{Text: fact, Hint: ". " + words.remedy, Code: answer.RuledOut, Of: f.ID})
		}
	}
	return legend
}

// whyNotFastest says why the row with the lowest work delay is not the recommended one among some rows of one scheduler. It is nil
// if the recommended row reads as low, or if a note or the headline gives the reason.
func whyNotFastest(rows []*Candidate, recommended *Candidate, r *metrics.Recommendation) []answer.Sentence {
	rows = lists.Filter(rows, func(c *Candidate) bool { return c.hasWorkDelay() && !c.deadlockHidesDelays() })
	if r == nil || r.MendsOnlyReplay() || r.NarrowUplinks != nil || !slices.Contains(rows, recommended) {
		return nil
	}
	fastest := slices.MinFunc(rows, byAmount(metrics.WorkDelay))
	if rounded(fastest, metrics.WorkDelay) == rounded(recommended, metrics.WorkDelay) {
		return nil
	}

	reason := "its gain is too small or too uncertain to be worth the change"
	switch {
	case r.Declined != nil && r.Declined.After == fastest.delays():
		reason = cmp.Or(declineReasons[r.Declined.Reason], reason)
	case fastest.leavesMoreUndoneThan(recommended):
		reason = "it leaves more work undone"
	case fastest.Interventions() > recommended.Interventions():
		reason = "its gangs block each other more often"
	case fastest.score() > recommended.score():
		reason = "its job delay is higher"
	case compared(fastest, recommended).Winner == A && DifferTwofold(fastest.score(), recommended.score()): // no gain of this size is small
		return nil
	}
	return answer.Plain(fmt.Sprintf("The row %q has a lower work delay than the recommended row, but %s.", fastest.Name, reason))
}
