package ranking

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Row is a candidate in the table of a brief, with a cell for each heading of the labels.
type Row struct {
	Labels []string
	*Candidate
}

// Cells returns the labels of the row, and then its figure in each of some columns.
func (r Row) Cells(columns []Measure) []string {
	return slices.Concat(r.Labels, lists.Map(columns, func(m Measure) string { return m.Cell(r.Candidate) }))
}

// CandidatesOf returns that of each row.
func CandidatesOf(rows []Row) []*Candidate {
	return lists.Map(rows, func(r Row) *Candidate { return r.Candidate })
}

// Measure is a column in the table of a brief.
type Measure struct {
	Heading string
	Cell    func(*Candidate) string
}

// BriefTable returns the one table of a comparison, and the definitions that it needs. The further
// measures follow the delays.
func BriefTable(headings []string, rows []Row, more ...Measure) (g tableprint.Grid, legend []string) {
	columns, legend := BriefMeasures(rows, more...)
	return fittedGrid(headings, rows, columns), legend
}

// fittedGrid is GridOf for a screen. A table that is too wide gives up the figures that have no values.
func fittedGrid(headings []string, rows []Row, columns []Measure) tableprint.Grid {
	rows = markedRows(rows)
	isBlank := func(m Measure) bool {
		return !slices.ContainsFunc(rows, func(r Row) bool { return m.Cell(r.Candidate) != tableprint.None })
	}
	spare := lists.Filter(columns[len(columns)-len(Figures()):], isBlank)
	for _, dropped := range spare {
		if answer.Fits(GridOf(headings, rows, columns)) {
			break
		}
		columns = slices.DeleteFunc(columns, func(m Measure) bool { return m.Heading == dropped.Heading })
	}
	return GridOf(headings, rows, columns)
}

func markedRows(rows []Row) []Row {
	all := CandidatesOf(rows)
	return lists.Map(rows, func(r Row) Row {
		r.Labels = slices.Clone(r.Labels)
		last := &r.Labels[len(r.Labels)-1]
		*last = Marked(*last, r.Candidate, all)
		return r
	})
}

const undoneHeading = "undone GPU-h"

func (c *Candidate) leavesJobsUndone() bool { return c.mostUndoneJobs() > 0 }

// BriefMeasures returns the columns of BriefTable, of which SideEffects are the last.
func BriefMeasures(rows []Row, more ...Measure) (columns []Measure, legend []string) {
	some := func(is func(*Candidate) bool) bool {
		return slices.ContainsFunc(rows, func(r Row) bool { return is(r.Candidate) })
	}
	if some((*Candidate).measured) {
		columns = []Measure{delayColumn(metrics.WorkDelay), delayColumn(metrics.JobDelay)}
		legend = []string{DelayLegend}
	}
	for _, m := range slices.Concat(more, billColumns(rows)) {
		if !slices.ContainsFunc(columns, func(have Measure) bool { return have.Heading == m.Heading }) {
			columns = append(columns, m)
		}
	}
	if some((*Candidate).leavesJobsUndone) {
		columns = append(columns, meanColumn(undoneHeading, metrics.UndoneWork, hours))
	}
	all := CandidatesOf(rows)
	for _, m := range SideEffects(all...) {
		if m.Heading == Free.Heading { // a headline quotes their sum with the held ones
			m = Measure{Idle.Heading, Idle.Text}
		}
		columns = append(columns, m)
	}
	legend = slices.Concat(QuotaLegend(all), DashLegend(all), legend, []string{IdleLegend}, PreemptionsLegend(all), GPUJobsLegend(all))
	if len(all) > 0 && MeansLegend(all) != "" {
		legend = append(legend, MeansLegend(all))
	}
	return columns, legend
}

// GPUJobsLegend is nil unless the rows leave out a log's jobs without GPUs.
func GPUJobsLegend(rows []*Candidate) []string {
	if !slices.ContainsFunc(rows, func(c *Candidate) bool { return c.Runs[0].GPUJobs != nil }) {
		return nil
	}
	return []string{"The delays and waits are those of the jobs with GPUs."}
}

// GridOf lays out the labels of the rows under the headings, and then a column for each measure.
func GridOf(headings []string, rows []Row, columns []Measure) tableprint.Grid {
	g := tableprint.Grid{Header: slices.Clone(headings), Words: len(headings)}
	for _, m := range columns {
		g.Header = append(g.Header, m.Heading)
	}
	for _, r := range rows {
		g.Rows = append(g.Rows, r.Cells(columns))
	}
	return g
}

// namedRow is the row of a candidate with its name as the only label.
func namedRow(c *Candidate) Row { return Row{Labels: []string{c.Name}, Candidate: c} }

// Outline returns as much of a run as SideEffects read, its counts of jobs and the first verdict of each kind, for a
// caller with many runs.
func Outline(r *metrics.Run) *metrics.Run {
	isUnread := func(v metrics.Value) bool {
		countsJobs := slices.Contains([]string{metrics.UndoneJobs, submittedJobs, finishedJobs, cancelledJobs}, v.Name)
		return !ShownInBrief(v.Name) && !metrics.IsPartOfFigure(v.Name) && !countsJobs
	}
	outline := &metrics.Run{Window: r.Window, Metrics: slices.Clone(slices.DeleteFunc(slices.Clone(r.Metrics), isUnread))}
	for _, same := range lists.GroupBy(r.Verdicts, shownKind) {
		outline.Verdicts = append(outline.Verdicts, same[0])
	}
	return outline
}

// DelayLegend defines both delays.
const DelayLegend = "Delay: how much later a job ends than on an empty cluster. The work delay weights each job by its GPU-hours."

// deadlockHidesDelays reports whether a deadlock leaves jobs undone. The few finished ones may then look perfect.
func (c *Candidate) deadlockHidesDelays() bool {
	return c.verdict(deadlock) != nil && c.mostUndoneJobs() > 0
}

func delayColumn(metric string) Measure {
	return Measure{metrics.Title(metric), func(c *Candidate) string {
		if c.deadlockHidesDelays() {
			return deadlock
		}
		return rounded(c, metric)
	}}
}

func meanColumn(heading, metric string, format func(float64) string) Measure {
	return Measure{heading, func(c *Candidate) string { return c.meanText(metric, format) }}
}

// CompletionColumn has the figure by which faster GPUs win, which the delays leave out.
var CompletionColumn = meanColumn("submission to end", completion, tableprint.Rounded)

func whole(v float64) string { return text.Number(v, 0) }

// ShortValue writes a value of a metric for a brief.
func ShortValue(m *metrics.Metric, v float64) string {
	switch {
	case math.IsNaN(v):
		return tableprint.None
	case math.IsInf(v, 1):
		return "never"
	case m.Unit == "s":
		return tableprint.Rounded(v)
	case m.Unit == "GPU-hours":
		return hours(v)
	case m.Unit == metrics.Money:
		return sumOfMoney(v)
	case strings.HasSuffix(m.Name, "utilisation"), strings.HasSuffix(m.Name, metrics.WindowShare):
		return tableprint.Percent(v, 1)
	case m.Unit != "ratio" && math.Abs(v) >= 10: // the mean of a count
		return m.Text(math.Round(10*v)/10, true)
	}
	return m.Text(v, true)
}

// ShownInBrief reports whether BriefTable has a column for a metric without being asked.
func ShownInBrief(metric string) bool {
	return slices.Contains([]string{metrics.WorkDelay, metrics.JobDelay, accountMetric(ledger.Held), "allreduce_slowdown.mean", "requeues"}, metric)
}
