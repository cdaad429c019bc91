package traces

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
)

// A job that waits or runs when one export is taken is in the next export too, with other times. The newer record
// then replaces the older one, and takes its row number.

// maxOpenRecords bounds the memory for a log in which no job has an end.
const maxOpenRecords = 1 << 16

// An openRecord is the row of a job that had not ended.
type openRecord struct {
	row    int64
	file   int  // the files that were unread then
	reason skip // why it was left out; or else
	job    *job // its run so far, which counts unless another file has more
}

func (r *reading) expectsUpdates() bool { return len(r.More) > 0 && r.identifiesJobs }

// recordKey covers the cells of the current row that stay the same while its job waits and runs.
func (r *reading) recordKey() uint64 {
	submit := r.submit
	if r.format.read != nil { // such a reader may skip a row before it reads the times
		submit = int64(rng.StableID(r.cell(roleSubmit), 0))
	}
	return r.withParts(rng.StableID(strings.TrimSuffix(r.cell(roleID), ".0"), submit))
}

// olderRecord returns the open record that an earlier file has for the job of the current row, or nil.
func (r *reading) olderRecord() *openRecord {
	if len(r.openRecords) == 0 {
		return nil
	}
	if older := r.openRecords[r.recordKey()]; older != nil && older.file != len(r.unread) {
		return older
	}
	return nil
}

// keepOpen reports whether it has stored the record of the current row.
func (r *reading) keepOpen(record openRecord) bool {
	key := r.recordKey()
	if r.openRecords[key] != nil || len(r.openRecords) >= maxOpenRecords {
		return false
	}
	if r.openRecords == nil {
		r.openRecords = map[uint64]*openRecord{}
	}
	record.file = len(r.unread)
	r.openRecords[key] = &record
	return true
}

// replaceOlder puts the job of the current row in the place of its older record, which then counts as repeated.
func (r *reading) replaceOlder(j *job) {
	older := r.olderRecord()
	if older == nil {
		return
	}
	delete(r.openRecords, r.recordKey())
	j.Row = older.row
	r.countSkipped(repeatedRecord)
	if reason := string(older.reason); r.trace.Skipped[reason] > 1 {
		r.trace.Skipped[reason]--
	} else {
		delete(r.trace.Skipped, reason)
	}
}

func (r *reading) isOpen(e *entry) bool {
	state := r.cell(roleState)
	isState := func(s string) bool { return strings.EqualFold(s, state) }
	return slices.ContainsFunc(openStates, isState) || r.has(roleEnd) && e.end == absent
}

var openStates = []string{"running", "pending", "queued", "suspended"}

// suspectJoinedExports notes a row that continues an open record of its own file. It may also be a retry, so it stays.
func (r *reading) suspectJoinedExports(e *entry) {
	switch {
	case !r.identifiesJobs || r.format.public:
	case len(r.openRecords) > 0 && r.openRecords[r.recordKey()] != nil:
		r.suspect("counted again after a row in which the job had not ended; if exports were joined, give them as separate files")
	case r.isOpen(e):
		r.keepOpen(openRecord{})
	}
}

// emitNewest passes on the job of a table, or keeps it while a further file may have its end. The error is
// repeatedRecord if an earlier file had a newer record.
func (r *reading) emitNewest(e *entry) error {
	j, key := &e.job, r.recordKey()
	inThisFile := rng.ID2(key, uint64(len(r.unread)))
	isOpen := r.isOpen(e)
	if isOpen {
		older := r.olderRecord()
		ranLonger := older != nil && older.job != nil && older.job.Duration > j.Duration
		endedElsewhere := r.ended.has(key) && !r.ended.has(inThisFile) // within one file, this is a retry
		if ranLonger || endedElsewhere {
			return repeatedRecord
		}
	}
	r.replaceOlder(j)
	if !isOpen || !r.keepOpen(openRecord{row: j.Row, job: new(*j)}) {
		r.emit(j)
	}
	return nil
}

// noteEnded remembers a job that has ended, since a further file may be an older export.
func (r *reading) noteEnded(e *entry) {
	canBeOpen := r.has(roleDuration) && (r.has(roleState) || r.has(roleEnd))
	if r.expectsUpdates() && canBeOpen && !r.isOpen(e) {
		key := r.recordKey()
		r.ended.add(key)
		r.ended.add(rng.ID2(key, uint64(len(r.unread))))
	}
}

// emitOpen passes on the jobs whose end is in no file.
func (r *reading) emitOpen() {
	unsorted, mostBack := r.unsorted, r.mostBack // their rows were not late
	byRow := func(a, b *openRecord) int { return cmp.Compare(a.row, b.row) }
	for _, record := range slices.SortedFunc(maps.Values(r.openRecords), byRow) {
		if record.job != nil {
			r.emit(record.job)
		}
	}
	r.unsorted, r.mostBack = unsorted, mostBack
}
