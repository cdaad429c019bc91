package traces

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/spool"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// An export is a sequence of rows under one header: a file, or one of those that were joined into a file.
type export struct {
	*mapping
	table            *tableread.Reader
	rows             *spool.List // packed; a row that cannot be split has no cells
	earliest, latest int64       // submissions, once the rows are sorted
	copies           int         // see countCopies
}

// include extends the period of an export to a result of sortKey.
func (x *export) include(submit int64) {
	if submit != afterAllJobs {
		x.earliest, x.latest = min(x.earliest, submit), max(x.latest, submit)
	}
}

// storeRows reads the rows of all files into r.exports.
func (r *reading) storeRows() error {
	var tables tableread.Set
	for {
		before := len(r.exports)
		if err := r.storeTable(); err != nil {
			return err
		}
		own := r.exports[before:]
		tables.Add(r.table, func(yield func(string) bool) {
			for _, x := range own {
				for packed := range x.rows.All() {
					if !yield(packed) {
						return
					}
				}
			}
		})
		if len(r.unread) == 0 {
			return nil
		}
		if err := r.nextFile(); err != nil {
			return err
		}
	}
}

func (r *reading) storeTable() error {
	var x *export
	var packed []byte
	for headers := 0; ; {
		more, err := r.nextRow()
		if !more {
			return err
		}
		if err != nil {
			r.cells, r.firstUnsplit = nil, cmp.Or(r.firstUnsplit, err)
		}
		if x == nil || x.mapping != r.mapping || headers != r.table.RepeatedHeaders {
			x = &export{mapping: r.mapping, table: r.table, rows: r.spool.NewList(), earliest: math.MaxInt64}
			r.exports, headers = append(r.exports, x), r.table.RepeatedHeaders
		}
		r.similar.lacksIDs = r.similar.lacksIDs || !r.identifiesJobs
		packed = r.table.Pack(packed[:0], r.cells)
		x.rows.Add(packed)
		r.checkOrder()
		r.noteInterruption()
	}
}

// load makes a stored row the current one.
func (r *reading) load(x *export, packed string) {
	r.mapping, r.table, r.cells = x.mapping, x.table, x.table.Unpack(packed)
}

// nextFile makes the next unread file the table. It keeps what conclude needs of the last one.
func (r *reading) nextFile() error {
	last, format, next := r.table, r.format, r.unread[0]
	r.unread = r.unread[1:]
	r.mapping = unmapped()
	src, err := last.OpenNext(next.Content, next.Name)
	if err != nil {
		return err
	}
	if err := r.openTable(src); err != nil {
		return err
	}
	switch hasOwnReader := format.read != nil; {
	case r.format != format:
		return r.table.HeaderError(-1, "", "the file has another format than %s: expected the files of one log; leave any other out", last.Name)
	case hasOwnReader && !slices.Equal(r.table.Header, last.Header):
		return r.table.HeaderError(-1, "", "the file has other columns than %s: expected the same, in the same order; export it again", last.Name)
	case format.name == "sacct" && r.table.Kind == "csv" && r.tres == nil:
		slurm.RestoreSacctRows(r.table)
	}
	r.table.Filler, r.table.Warnings = last.Filler, notice.Join(last.Warnings, r.table.Warnings)
	r.table.Annotations = append(last.Annotations, r.table.Annotations...)
	r.startTable()
	return nil
}

// noteOverlap warns where a log may hold the same period twice, or only seems to.
func (r *reading) noteOverlap() {
	// Exports are expected to overlap. Within one, the rows may also be tasks under the id of their job.
	if areMany := 10*r.repeats > r.trace.Rows; areMany && len(r.exports) == 1 && r.format.name != "sacct" {
		r.trace.warnings.Add(notice.Doubt("repeated-records", "%d of %d rows repeat an earlier job, and were left out", r.repeats, r.trace.Rows).
			WithRemedy(": ", "if they are distinct jobs, give --columns id=none"))
	}
	r.noteSimilar()
	sharesClock := r.clocks != relative || r.exportsOverlap || !r.idsUnordered
	coincides := func(first, reached int64) bool { // the second case is a month that begins together with a week
		return reached-first > r.latest/2 || first < reached/10
	}
	if len(r.More) > 0 && !sharesClock && r.someExportBegins(coincides) {
		r.trace.coverage.OverlaysFiles = true
		r.trace.warnings.Add(notice.Doubt("overlapping-files", "the times of several files count from 0, so their jobs run side by side").
			WithRemedy(": ", "if they cover different periods, export them with dates"))
	}
}

// someExportBegins reports whether the first submission of an export meets a condition. reached is the last submission of the
// exports that begin earlier, or 0.
func (r *reading) someExportBegins(isEarly func(first, reached int64) bool) bool {
	byStart := func(a, b *export) int { return cmp.Compare(a.earliest, b.earliest) }
	var reached int64
	for _, x := range slices.SortedFunc(slices.Values(r.exports), byStart) {
		if isEarly(x.earliest, reached) {
			return true
		}
		reached = max(reached, x.latest)
	}
	return false
}
