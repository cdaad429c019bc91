package traces

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// Where no title says which column is the id, the values do: it is unique, but for rows that are wholly equal and
// for the earlier records of a job that had not ended. Such a column only finds the repeats. It neither names nor
// orders the jobs, so that a log gives the same jobs with and without them.

// fewestIDs is the number of distinct values below which any column may be unique by chance.
const fewestIDs = 3

// idCandidates returns the titles of the job's name and of the unused columns, unless the id is settled.
func (r *reading) idCandidates() (titles []string) {
	if r.identifiesJobs || r.Columns["id"] != "" || r.format.columns != "" {
		return nil
	}
	for i, title := range r.header {
		if i == r.roles[roleID].column || !r.uses(i) {
			titles = append(titles, title)
		}
	}
	return titles
}

// inferRepeats returns the positions, from 1, of the stored rows that do not count.
func (r *reading) inferRepeats() map[uint32]bool {
	if slices.ContainsFunc(r.exports, func(x *export) bool { return x.identifiesJobs }) {
		return nil
	}
	shared := r.sharedTitles()
	for _, title := range lists.Filter(r.idCandidates(), r.isInAllExports) {
		idAlone := func() (int64, string) { return 0, r.cellUnder(title) }
		if !r.sharesSomeKey(idAlone) {
			continue
		}
		repeats := r.repeatsByColumn(title, shared)
		if len(repeats) > 0 {
			r.similar.lacksIDs, r.similar.isSettled = false, true
			r.assume("inferred-id", "the column %s identifies the jobs, since only repeated records share its values", quoteName(title))
			return repeats
		}
	}
	return nil
}

// sharedTitles returns those that all exports have.
func (r *reading) sharedTitles() []string { return lists.Filter(r.header, r.isInAllExports) }

func (r *reading) isInAllExports(title string) bool {
	return !slices.ContainsFunc(r.exports, func(x *export) bool { return !slices.Contains(x.header, title) })
}

// cellUnder returns a cell of the current row, or "".
func (r *reading) cellUnder(title string) string {
	at := slices.Index(r.header, title)
	if at >= len(r.cells) {
		return ""
	}
	return r.cells[at]
}

// jobRecord is a row as repeatsByColumn compares it.
type jobRecord struct {
	submit   int64
	progress int64  // ns run so far, or -1 before the start
	content  uint64 // a hash
	position uint32
	isOpen   bool

	wait          int64 // ns, or notStarted
	isInterrupted bool  // in a table whose attempts are joined
}

// resumes reports whether a record is that of a later attempt than another, and so no repeat of it.
func (j jobRecord) resumes(other jobRecord) bool {
	return other.isInterrupted && j.wait != notStarted && j.wait > other.wait
}

// repeatsByColumn returns nil if the column is no id. shared is the titles that all exports have.
func (r *reading) repeatsByColumn(title string, shared []string) map[uint32]bool {
	newest, repeats := map[uint64]jobRecord{}, map[uint32]bool{}
	var position uint32
	var blanks int
	for range r.storedRows {
		position++
		id := r.cellUnder(title)
		submit, _ := r.sortKey()
		if submit == afterAllJobs || tableread.IsMissing(id) {
			blanks++
			continue
		}
		if len(newest) < fewestIDs && r.isMeasurement(id) {
			return nil
		}
		key, row := rng.StableID(id, 0), r.recordOfRow(submit, position, shared)
		other, isKnown := newest[key]
		haveEnded := !row.isOpen && !other.isOpen
		switch {
		case !isKnown:
			newest[key] = row
		case row.submit != other.submit, haveEnded && row.content != other.content, row.resumes(other), other.resumes(row):
			return nil
		case other.isOpen && (!row.isOpen || row.progress > other.progress):
			repeats[other.position], newest[key] = true, row
		default:
			repeats[position] = true
		}
	}
	if len(newest) < max(fewestIDs, blanks) {
		return nil
	}
	return repeats
}

// isMeasurement reports whether a cell is a date or a fraction, which differ between jobs without identifying them.
func (r *reading) isMeasurement(cell string) bool {
	if tableread.IsNumber(cell) {
		return strings.Contains(strings.TrimSuffix(cell, ".0"), ".")
	}
	_, _, err := r.table.DateIn(cell, r.Location)
	return err == nil
}

// recordOfRow compares times by value, since exports may differ in their notation.
func (r *reading) recordOfRow(submit int64, position uint32, titles []string) jobRecord {
	var f facts
	r.readProgress(&f)
	r.err, r.clocks = nil, 0 // both come up again when the row is read
	row := jobRecord{submit: submit, progress: f.duration, position: position, isOpen: f.isOpen,
		content: rng.ID2(uint64(f.wait), uint64(f.duration))}
	row.wait, row.isInterrupted = f.wait, r.joinsRows() && r.state().outcome.interrupts()
	if f.wait == notStarted && r.phase() != phaseRunning {
		row.progress = -1
	}
	times := [...]string{r.nameOf(roleSubmit), r.nameOf(roleStart), r.nameOf(roleEnd), r.nameOf(roleDuration)}
	for _, title := range titles {
		isTime := title != "" && slices.Contains(times[:], title)
		if !isTime {
			row.content = rng.StableID(strings.TrimSuffix(r.cellUnder(title), ".0"), int64(row.content))
		}
	}
	return row
}
