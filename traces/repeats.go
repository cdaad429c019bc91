package traces

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// repeatedRecord is the reason for a row that an earlier one has stated, as happens where exports overlap.
const repeatedRecord skip = "repeated record"

// isRepeated reports whether an earlier record had the same key, submission and further facts. A retry has other times.
func (r *reading) isRepeated(key string, submit int64, facts uint64) bool {
	return !r.seen.add(rng.ID2(rng.StableID(key, submit), facts))
}

// repeatsJob is isRepeated for the job of a table. Equal rows without an id are distinct jobs.
func (r *reading) repeatsJob(j *job) bool {
	if !r.identifiesJobs && len(r.More) == 0 {
		return false
	}
	facts := r.withParts(rng.ID2(rng.ID2(uint64(j.Duration), uint64(j.RecordedWait)), rng.StableID(j.Tenant, milliGPUs(j))))
	if r.identifiesJobs {
		id := strings.TrimSuffix(j.ID, ".0") // one export may have ids as floats
		return r.repeatsOtherLayout(id, j) || r.isRepeated(id, j.Submit, facts+r.tasks.equalBefore(r.table, j, facts))
	}
	inSomeFile, inThisFile := r.isRepeated("", j.Submit, facts), r.isRepeated(r.table.Name, j.Submit, facts)
	if inSomeFile && !inThisFile {
		r.equalWithoutID++
	}
	return false
}

// repeatsOtherLayout compares a job with those of files that have other columns, by the facts that every table has.
func (r *reading) repeatsOtherLayout(id string, j *job) bool {
	if !r.layoutsDiffer {
		return false
	}
	key := rng.ID2(rng.StableID(id, j.Submit), rng.ID2(uint64(j.Duration), uint64(milliGPUs(j))))
	inSomeLayout, inThisLayout := key, rng.ID2(key, r.layout)
	if r.seen.has(inSomeLayout) && !r.seen.has(inThisLayout) {
		return true
	}
	r.seen.add(inSomeLayout)
	r.seen.add(inThisLayout)
	return false
}

// withParts adds to a hash the cells that tell apart the rows with one id.
func (r *reading) withParts(hash uint64) uint64 {
	for _, column := range r.partColumns {
		hash = rng.StableID(r.cells[column], int64(hash))
	}
	return hash
}

// countSkipped counts the current row under a reason. A row that repeats another gets no number of its own, so
// the later jobs draw as they do without it.
func (r *reading) countSkipped(reason skip) {
	keepsNumbers := r.format.name == "sacct" && len(r.More) == 0 // as in the stored runs of releases
	mayEndLater := r.expectsUpdates() && (reason == unfinished || reason == neverStarted)
	if mayEndLater && r.olderRecord() != nil {
		reason = repeatedRecord
	}
	if !keepsNumbers && r.identifiesJobs && (reason == repeatedRecord || r.isRepeated(strings.Join(r.cells, "\n"), 0, 0)) {
		reason = repeatedRecord
		r.repeats++
	} else if mayEndLater {
		r.keepOpen(openRecord{row: r.trace.Rows - r.repeats, reason: reason})
	}
	r.trace.Skipped[string(reason)]++
}

// ofPart matches the columns that tell apart the tasks of an array, or other rows with one id.
var ofPart = regexp.MustCompile(`\b(task|array|instance|rank|replica|step|attempt|trial|cluster|namespace|node ?list|hostname)`)

// findIdentity decides by which columns a record is repeated. Many jobs can share a name.
func (r *reading) findIdentity() {
	if !r.has(roleID) {
		return
	}
	isName := strings.HasSuffix(tableread.Key(r.header[r.roles[roleID].column]), "name")
	r.identifiesJobs = !isName || r.Columns["id"] != "" || r.format.columns != ""
	for i, name := range r.header {
		if i != r.roles[roleID].column && (name == "row" || i == r.roles[roleCluster].column || ofPart.MatchString(inWords(name))) {
			r.partColumns = append(r.partColumns, i)
		}
	}
	slices.SortFunc(r.partColumns, func(a, b int) int { return cmp.Compare(r.header[a], r.header[b]) })
	r.layout = rng.StableID(strings.Join(slices.Sorted(slices.Values(r.header)), "\n"), 0)
}
