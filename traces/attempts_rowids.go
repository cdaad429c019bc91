package traces

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// A table of a database has a key for each row, and so for each attempt. This file notices such a key, so that the names join the
// attempts as they do in a table without ids.

const attemptsByName notice.Code = "attempts-by-name"

// leastContinuedTenths is the share of interrupted rows that a name must continue. Nearly every interrupted job runs again, so a
// lower share suggests that the rows are jobs, and that some share a name by chance.
const leastContinuedTenths = 9

// dropRowIDs makes the stored rows those of a table without ids, if their ids only number them.
func (r *reading) dropRowIDs() {
	if !r.joining.byID { // no row with an id was interrupted
		return
	}

	// 1. A title such as job_id names a job, and so does any column that the user has chosen.
	title := r.exports[0].nameOf(roleID)
	isOpen := tableread.Key(title) == "id" && r.Columns["id"] == "" && r.format.columns == ""
	hasOtherID := func(x *export) bool { return x.nameOf(roleID) != title }
	if !isOpen || slices.ContainsFunc(r.exports, hasOtherID) {
		return
	}

	// 2. An id that several attempts share is that of their job. Only the copies in overlapping exports may repeat a row's key.
	var repeats map[uint32]bool
	idAlone := func() (int64, string) { return 0, r.comparableID() }
	if r.sharesSomeKey(idAlone) {
		repeats = r.repeatsByColumn(title, r.sharedTitles())
		if repeats == nil {
			return
		}
	}

	// 3. Try the table without its ids, and keep that reading if the names continue nearly all interrupted rows.
	r.setRowIDs(title)
	continued := r.findSeries(repeats).continuedRows()
	if continued == 0 || 10*continued < leastContinuedTenths*r.interruptedRows(repeats) {
		r.setRowIDs("")
	}
}

// setRowIDs takes the title of the ids that only number the rows, or "" if they identify jobs.
func (r *reading) setRowIDs(title string) {
	r.joining.rowIDs = title
	for _, x := range r.exports {
		x.identifiesJobs = title == ""
	}
}

// continuedRows counts the interrupted rows that another follows.
func (f foundSeries) continuedRows() (rows int) {
	for _, s := range f.series {
		for _, row := range s.earlier() {
			if row.outcome.interrupts() {
				rows++
			}
		}
	}
	return rows
}

// interruptedRows counts the stored rows that were preempted or requeued, without the repeats.
func (r *reading) interruptedRows(isRepeat map[uint32]bool) (rows int) {
	var position uint32
	for range r.storedRows {
		position++
		if len(r.cells) > 0 && !isRepeat[position] && r.state().outcome.interrupts() {
			rows++
		}
	}
	return rows
}

// noteJoiningByName says which column has joined the attempts, and how to overrule that if the table has ids.
func (r *reading) noteJoiningByName() {
	names, ids := quoteName(r.joining.names), quoteName(r.joining.rowIDs)
	if r.joining.rowIDs == "" {
		r.assume(attemptsByName, "rows with the same %s and submission that follow an interrupted one are its further attempts", names)
		return
	}

	n := notice.Warning(attemptsByName, "the column %s only numbers the rows, so rows with the same %s and submission are joined as attempts of one job", ids, names)
	r.trace.warnings.Add(n.WithRemedy("; ", "to keep them apart, give --columns id=%s", ids))
}
