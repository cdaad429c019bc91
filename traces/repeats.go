package traces

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
)

// repeatedRecord is the reason for a row that an earlier one has stated, as happens where exports overlap.
const repeatedRecord skip = "repeated record"

// isRepeated reports whether an earlier record had the same key, submission and further facts. A retry has other times.
func (r *reading) isRepeated(key string, submit int64, facts uint64) bool {
	return !r.seen.add(rng.ID2(rng.StableID(key, submit), facts))
}

// A storedRow is one of the rows with the same id and submission.
type storedRow struct {
	export   *export
	packed   string
	position uint32 // in all files, from 1
	block    uint32 // the same for adjacent rows
	isRepeat bool

	facts
	cells uint64 // a hash, by which equal rows are chosen in any order of the files
}

func factsOf(row *storedRow) facts    { return row.facts }
func layoutOf(row *storedRow) uint64  { return row.layout }
func exportOf(row *storedRow) *export { return row.export }

// markRepeats sorts the rows of one id and submission by their content, and marks those that do not count.
func (r *reading) markRepeats(group []storedRow) []storedRow {
	if len(group) == 1 {
		group[0].export.copies = 1
		return group
	}
	numberBlocks(group)
	rows := make([]*storedRow, len(group))
	for i := range group {
		rows[i] = &group[i]
		r.readFacts(rows[i])
	}
	slices.SortStableFunc(group, func(a, b storedRow) int {
		return cmp.Or(cmp.Compare(a.wait, b.wait), cmp.Compare(a.duration, b.duration), cmp.Compare(a.parts, b.parts),
			cmp.Compare(a.size, b.size), cmp.Compare(a.tenant, b.tenant), cmp.Compare(a.cells, b.cells))
	})

	for _, part := range groupBy(rows, func(row *storedRow) uint64 { return row.parts }) {
		// 1. A job that waited or ran when one export was taken has a newer record in the next.
		markOutdated(part)

		// 2. Equal records count once, except in an array.
		for _, same := range groupBy(counting(part), layoutOf) {
			if isArray(same) {
				markRepeatedTasks(same)
				continue
			}
			for _, equal := range groupBy(same, factsOf) {
				countCopies(equal)
				mark(equal[1:])
			}
		}
	}

	// 3. Files with different columns are compared by the facts that every table has.
	common := func(row *storedRow) facts { return facts{duration: row.duration, size: row.size} }
	keepLargest(counting(rows), common, layoutOf)

	// 4. A row that only another export keeps shows that those exports overlap.
	r.exportsOverlap = r.exportsOverlap || len(groupBy(counting(rows), exportOf)) < len(groupBy(rows, exportOf))
	return group
}

// markOutdated marks the records of attempts that have come further in another record. Without starts, a short
// running retry looks like an earlier record of the failed attempt, and overlapping exports make the latter more likely.
func markOutdated(rows []*storedRow) {
	if !slices.ContainsFunc(rows, func(row *storedRow) bool { return row.isOpen }) {
		return
	}
	progress := func(row *storedRow) int64 {
		if row.isOpen {
			return row.duration
		}
		return row.duration + 1
	}
	byProgress := func(a, b *storedRow) int { return cmp.Compare(progress(a), progress(b)) }
	someStarted := rows[0].wait != notStarted || slices.ContainsFunc(rows, func(row *storedRow) bool { return row.isRunning })

	// An export with one row a job shows only its latest attempt, so the end of an earlier one stays unknown.
	var lastWait int64 = absent
	if len(groupBy(rows, exportOf)) == len(rows) {
		for _, row := range rows {
			if row.wait != notStarted {
				lastWait = max(lastWait, row.wait)
			}
		}
	}
	for _, attempt := range groupBy(rows, func(row *storedRow) int64 { return row.wait }) {
		furthest := progress(slices.MaxFunc(attempt, byProgress))
		for _, row := range attempt {
			hasStartedSince := someStarted && row.wait == notStarted && !row.isRunning
			wasRestarted := row.duration == 0 && row.wait < lastWait
			row.isRepeat = row.isOpen && (hasStartedSince || wasRestarted || progress(row) < furthest)
		}
	}
}

// keepLargest keeps, of the rows with one key, those of the source that has most.
func keepLargest[S comparable](rows []*storedRow, key func(*storedRow) facts, source func(*storedRow) S) {
	for _, equal := range groupBy(rows, key) {
		largest := slices.MaxFunc(groupBy(equal, source), func(a, b []*storedRow) int { return len(a) - len(b) })
		for _, row := range equal {
			row.isRepeat = source(row) != source(largest[0])
		}
	}
}

// groupBy is lists.GroupBy without a map for a single group, which most calls have.
func groupBy[K comparable](rows []*storedRow, key func(*storedRow) K) [][]*storedRow {
	differs := func(row *storedRow) bool { return key(row) != key(rows[0]) }
	if len(rows) > 0 && !slices.ContainsFunc(rows, differs) {
		return [][]*storedRow{rows}
	}
	return lists.GroupBy(rows, key)
}

func mark(repeats []*storedRow) {
	for _, row := range repeats {
		row.isRepeat = true
	}
}

func counting(rows []*storedRow) []*storedRow {
	return lists.Filter(rows, func(row *storedRow) bool { return !row.isRepeat })
}

// repeatsSomeJob reports whether a row that would make a job is a repeat.
func (r *reading) repeatsSomeJob() bool {
	// Each test spares most logs the next, which takes longer: parsing the times, and sorting.
	idAlone := func() (int64, string) { return 0, r.comparableID() }
	if !r.sharesSomeKey(idAlone) || !r.sharesSomeKey(r.sortKey) {
		return false
	}
	wouldCount := func(row storedRow) bool {
		// The reader of sacct leaves out the copies of an ended job in any order.
		return row.isRepeat && (row.isRunning || row.duration > 0 && r.format.name != "sacct")
	}
	for group := range r.groups(r.sortRows()) {
		if slices.ContainsFunc(group, wouldCount) {
			return true
		}
	}
	return false
}

// sharesSomeKey reports whether two rows with an id may have the same key.
func (r *reading) sharesSomeKey(keyOfRow func() (submit int64, id string)) bool {
	var keys hashSet
	for range r.storedRows {
		submit, id := keyOfRow()
		if id != "" && !keys.add(rng.StableID(id, submit)) {
			return true
		}
	}
	return false
}
