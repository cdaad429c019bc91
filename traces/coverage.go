package traces

import (
	"fmt"
	"io"
	"math"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/joblist"
)

// Coverage returns what the file says or shows that it covers. Its holes are among the Warnings.
func (t *Trace) Coverage() coverage.Coverage { return t.coverage }

// WriteCovered writes jobs as csv, jsonl or parquet, so that reading them back gives equal jobs if they are in the order of
// workloads.Sort and the reader finds their models by name. Optional columns that no job uses are left out. The first job
// also has what the jobs cover, in a further column, unless c is the zero value.
//
// A job that the format cannot express is an error that names it, and nothing is written. In CSV, text that a spreadsheet
// would evaluate gets a leading apostrophe, which the reader removes. Parquet fails on 32-bit processors.
func WriteCovered(w io.Writer, format string, jobs *joblist.List, c coverage.Coverage) error {
	switch format {
	case "csv":
		return writeCSV(w, jobs, c.Cell())
	case "jsonl":
		return writeJSONL(w, jobs, c.Cell())
	case "parquet":
		return writeParquet(w, jobs, c.Cell())
	}
	return fmt.Errorf("format %q: expected csv, jsonl or parquet", format)
}

// readCoverageCell keeps what the current row says that its log covers. Joined logs have several such rows.
func (r *reading) readCoverageCell(column int) {
	if column >= 0 && column < len(r.cells) {
		r.table.Annotations = append(r.table.Annotations, coverage.CellLines(r.cells[column])...)
	}
}

// concludeCoverage joins what the file states with what its rows have shown.
func (r *reading) concludeCoverage() error {
	t := r.trace
	shown := t.coverage
	if r.table != nil {
		stated, err := coverage.Parse(r.table.Annotations)
		if err != nil {
			return r.table.Errorf(1, 1, "", "%v", err)
		}
		t.coverage = stated
		t.coverage.Add(shown.Holes...)
		t.coverage.OverlaysFiles = shown.OverlaysFiles
	}
	t.coverage.Pending = r.pendingJobs()

	// A job that ended before the stated period shows that older rows were added to the file.
	c := &t.coverage
	if r.Arrivals != "" {
		c.CompleteFrom = 0
	}
	statedHolds := !c.From.IsZero() && (r.firstEnd == 0 || r.firstEnd >= c.From.UnixNano()-minute)
	switch {
	case t.Origin == 0: // the jobs have no dates, or have lost them
		c.From, c.To = time.Time{}, time.Time{}
	case !statedHolds:
		c.From, c.To, c.EndIsInferred = shown.From, shown.To, shown.EndIsInferred
	}
	t.warnings = notice.Join(c.Notes(), t.warnings)
	return nil
}

// logStart finds the start of a log that was taken with sacct -S and does not state it. That option selects
// the jobs that had not ended by a date, so the log is complete from its earliest end on.
type logStart struct {
	submits           []int64
	runs              []coverage.Run
	firstEnd, lastEnd int64
}

func (l *logStart) addEnd(end int64) {
	if l.lastEnd == 0 {
		l.firstEnd = math.MaxInt64
	}
	l.firstEnd, l.lastEnd = min(l.firstEnd, end), max(l.lastEnd, end)
}

// isCut reports whether jobs are missing before the earliest end. A lull of under six hours is common in a complete log.
func (l *logStart) isCut() bool { return coverage.IsCut(l.submits, l.runs, l.firstEnd, 6*time.Hour) }
