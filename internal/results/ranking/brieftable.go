package ranking

import (
	"cmp"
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
	Kind               answer.RowKind
	Marks              string // see MarksOf
	IsToday, IsAdvised bool
	IsLikeToday        bool // see answer.LikeTodayMark
}

// With returns the row with its figures as data, and with its cell in each of some columns.
func (r Row) With(columns []Measure) answer.Row {
	row := answer.Row{Name: r.Name, Advised: r.IsAdvised}
	if !r.lacksFigures() {
		row = r.AsRow(cmp.Or(r.Name, r.Labels[0]), r.IsAdvised)
	}
	if r.Kind == answer.PackedRow || r.needsPacking() {
		row.Changes = []string{string(metrics.PackingStep)}
	}
	row.Kind, row.IsToday, row.IsLikeToday = r.Kind, r.IsToday, r.IsLikeToday
	row.Labels, row.Marks = r.Labels, r.Marks
	row.Cells = lists.Map(columns, func(m Measure) string { return m.Cell(r.Candidate) })
	return row
}

// CandidatesOf returns that of each row.
func CandidatesOf(rows []Row) []*Candidate {
	return lists.Map(rows, func(r Row) *Candidate { return r.Candidate })
}

// Measure is a column in the table of a brief.
type Measure struct {
	ID      answer.ColumnID // may be "" if no writer asks for the column
	Heading string
	Cell    func(*Candidate) string
}

// Column identifies a measure without an ID by its heading.
func (m Measure) Column() answer.Column {
	return answer.Column{ID: cmp.Or(m.ID, answer.ColumnID(m.Heading)), Heading: m.Heading}
}

// BriefTable returns the one table of a comparison, and the definitions that it needs. The further
// measures follow the delays.
func BriefTable(headings []string, rows []Row, more ...Measure) (t answer.BriefTable, legend []answer.Sentence) {
	columns, all := BriefMeasures(rows, more...), CandidatesOf(rows)
	legend = append(Legend(all, columns), MeansEntry(all)...)
	return fittedTable(headings, rows, columns), legend
}

// fittedTable is TableOf for a screen. A table that is too wide gives up the figures that have no values.
func fittedTable(headings []string, rows []Row, columns []Measure) answer.BriefTable {
	rows = markedRows(rows)
	isBlank := func(m Measure) bool {
		return !slices.ContainsFunc(rows, func(r Row) bool { return m.Cell(r.Candidate) != tableprint.None })
	}
	isSideEffect := func(m Measure) bool {
		return slices.Contains([]answer.ColumnID{Held.ID, Idle.ID, Slowdown.ID, Requeues.ID}, m.ID)
	}
	spare := lists.Filter(lists.Filter(columns, isSideEffect), isBlank)
	for _, dropped := range spare {
		if answer.Fits(TableOf(headings, rows, columns).Grid()) {
			break
		}
		columns = slices.DeleteFunc(columns, func(m Measure) bool { return m.ID == dropped.ID })
	}

	t := TableOf(headings, rows, columns)
	slowdown := lists.Find(t.Columns, func(c *answer.Column) bool { return c.ID == Slowdown.ID })
	if slowdown != nil && tableprint.LeastWidth(new(t.Grid()))+len(answer.AdvisedMark) > answer.ScreenWidth {
		slowdown.Heading = Slowdown.ShortHeading()
	}
	return t
}

func markedRows(rows []Row) []Row {
	all := CandidatesOf(rows)
	return lists.Map(rows, func(r Row) Row {
		r.Marks = MarksOf(r.Candidate, all)
		return r
	})
}

var undoneColumn = meanColumn(answer.UndoneColumn, "undone GPU-h", metrics.UndoneWork, hours)

func (c *Candidate) leavesJobsUndone() bool { return c.mostUndoneJobs() > 0 }

// BriefMeasures returns the columns of BriefTable, of which SideEffects and any preemptions are the last.
func BriefMeasures(rows []Row, more ...Measure) (columns []Measure) {
	some := func(is func(*Candidate) bool) bool {
		return slices.ContainsFunc(rows, func(r Row) bool { return is(r.Candidate) })
	}
	if some((*Candidate).measured) {
		columns = []Measure{delayColumn(answer.WorkDelayColumn, metrics.WorkDelay), delayColumn(answer.JobDelayColumn, metrics.JobDelay)}
	}
	for _, m := range slices.Concat(more, addedWaitColumn(CandidatesOf(rows)), billColumns(rows)) {
		if !slices.ContainsFunc(columns, func(have Measure) bool { return have.Heading == m.Heading }) {
			columns = append(columns, m)
		}
	}
	if some((*Candidate).leavesJobsUndone) {
		columns = append(columns, undoneColumn)
	}
	all := CandidatesOf(rows)
	for _, m := range SideEffects(all...) {
		if m.ID == Free.ID { // a headline quotes their sum with the held ones
			m = Idle.Measure()
		}
		columns = append(columns, m)
	}
	isAsked := slices.ContainsFunc(columns, func(m Measure) bool { return m.Heading == Preemptions.Heading })
	if HasPreemptions(all) && !isAsked {
		columns = append(columns, Preemptions.Measure())
	}
	return columns
}

// GPUJobsLegend is nil unless the rows leave out a log's jobs without GPUs, or the jobs that a what-if adds.
func GPUJobsLegend(rows []*Candidate) []string {
	isMixed := slices.ContainsFunc(rows, func(c *Candidate) bool { return c.Runs[0].HasJobsWithoutGPUs() })
	hasAdded := slices.ContainsFunc(rows, func(c *Candidate) bool { return c.Runs[0].Added != nil })
	switch {
	case isMixed && hasAdded:
		return []string{"The delays and waits are those of the log's jobs with GPUs."}
	case hasAdded:
		return []string{"The delays and waits are those of the log's jobs."}
	case isMixed:
		return []string{"The delays and waits are those of the jobs with GPUs."}
	}
	return nil
}

// TableOf has the labels of the rows under the headings, and then a column for each measure.
func TableOf(headings []string, rows []Row, columns []Measure) answer.BriefTable {
	t := answer.BriefTable{Headings: headings, Columns: lists.Map(columns, Measure.Column)}
	for _, r := range rows {
		t.Rows = append(t.Rows, r.With(columns))
	}
	return t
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
	outline := &metrics.Run{Window: r.Window, PreemptionFailures: r.PreemptionFailures, Metrics: slices.Clone(slices.DeleteFunc(slices.Clone(r.Metrics), isUnread))}
	for _, same := range lists.GroupBy(r.Verdicts, shownKind) {
		outline.Verdicts = append(outline.Verdicts, same[0])
	}
	return outline
}

// deadlockHidesDelays reports whether a deadlock leaves jobs undone. The few finished ones may then look perfect.
func (c *Candidate) deadlockHidesDelays() bool {
	return c.verdict(deadlock) != nil && c.mostUndoneJobs() > 0
}

func delayColumn(id answer.ColumnID, metric string) Measure {
	return Measure{id, metrics.Title(metric), func(c *Candidate) string {
		if c.deadlockHidesDelays() {
			return deadlock
		}
		return rounded(c, metric)
	}}
}

func meanColumn(id answer.ColumnID, heading, metric string, format func(float64) string) Measure {
	return Measure{id, heading, func(c *Candidate) string { return c.meanText(metric, format) }}
}

// CompletionColumn has the figure by which faster GPUs win, which the delays leave out.
var CompletionColumn = meanColumn("", "submission to end", completion, tableprint.Rounded)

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
