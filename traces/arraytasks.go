package traces

import (
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// arrayTasks keeps the tasks of an array apart where a log gives them all the array's id, so that some of their rows
// are equal by chance. An array shows in two adjacent rows of one id and submission that differ, yet ran side by side.
type arrayTasks struct {
	last       taskRecord
	start, end int64 // of the last, in ns after its submission
	arrays     hashSet
	equal      map[taskRecord]uint64
}

type taskRecord struct {
	file         *tableread.Reader
	array, facts uint64
}

// equalBefore counts the earlier tasks in a file that have a job's facts. It is 0 for a job outside any array.
func (t *arrayTasks) equalBefore(file *tableread.Reader, j *job, facts uint64) (tasks uint64) {
	record, start := taskRecord{file, rng.StableID(j.ID, j.Submit), facts}, j.RecordedWait.Or(0)
	isSibling := file == t.last.file && record.array == t.last.array && facts != t.last.facts
	ranBeside := j.RecordedWait != 0 && start < t.end && t.start < start+j.Duration
	if isSibling && ranBeside && t.arrays.add(record.array) {
		t.count(t.last)
	}
	t.last, t.start, t.end = record, start, start+j.Duration
	if !t.arrays.has(record.array) {
		return 0
	}
	return t.count(record)
}

func (t *arrayTasks) count(record taskRecord) (before uint64) {
	if t.equal == nil {
		t.equal = map[taskRecord]uint64{}
	}
	t.equal[record]++
	return t.equal[record] - 1
}
