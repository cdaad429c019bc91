package traces

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// facts tell a retry or another task from a repeated record.
type facts struct {
	wait, duration int64 // ns; notStarted and 0 if the row has none
	isOpen         bool  // the job had not ended
	isRunning      bool  // and it had started

	parts, size, tenant, layout uint64 // hashes
}

const notStarted = math.MaxInt64

// readFacts compares values where it can, since exports may differ in their notation.
func (r *reading) readFacts(row *storedRow) {
	r.load(row.export, row.packed)
	clocks := r.clocks
	r.err = nil
	row.facts = facts{parts: r.withParts(0), layout: r.layout}
	r.readProgress(&row.facts)
	for _, cell := range r.cells {
		row.cells = rng.StableID(cell, int64(row.cells))
	}
	for _, field := range [...]string{"gpus", "pods", "gpus_per_pod", podSetsKey} {
		cell := r.valueOf(field)
		if c := parseGPUCell(cell); c.isText() && r.format.name != "sacct" {
			cell = c.number
		}
		number, _ := r.table.Number(cell)
		row.size = rng.StableID(strings.TrimSuffix(number, ".0"), int64(row.size))
	}
	row.tenant = rng.StableID(tableread.Composed(r.valueOf("tenant")), 0)
	if r.err != nil { // no other row may hide the error
		row.parts = row.cells
	}
	r.err, r.clocks = nil, clocks
}

// valueOf returns the text of a field in the current row, or "".
func (r *reading) valueOf(field string) string {
	if b, isBound := r.bound[field]; isBound {
		return b.valueIn(r.cells)
	}
	return ""
}

// readProgress sets how far the job of the current row has come.
func (r *reading) readProgress(f *facts) {
	submit := r.instant(roleSubmit, absent)
	start := r.instant(roleStart, submit)
	end := r.instant(roleEnd, max(submit, start))
	f.wait, f.duration = r.length(roleWait), r.length(roleDuration)
	if start != absent {
		f.wait = start - max(0, submit)
	}
	if !r.has(roleStart) {
		start = submit
	}
	if f.duration == absent && start != absent && end != absent {
		f.duration = end - start
	}
	lacksEnd := end == absent && (r.has(roleEnd) || f.duration == absent)
	f.duration = max(0, f.duration)

	phase := r.phase()
	isWaiting := phase == phaseWaiting
	if f.wait == absent || isWaiting { // the start of a waiting job is an estimate
		f.wait = notStarted
	}
	f.isOpen = isWaiting || phase == phaseRunning || lacksEnd && phase != phaseEnded
	f.isRunning = phase == phaseRunning || f.isOpen && f.wait != notStarted
}

// withParts adds to a hash the cells that tell apart the rows with one id.
func (r *reading) withParts(hash uint64) uint64 {
	for _, column := range r.partColumns {
		hash = rng.StableID(r.cells[column], int64(hash))
	}
	return hash
}

// ofPart matches the columns that tell apart the tasks of an array, or other rows with one id.
var ofPart = regexp.MustCompile(`\b(task|array|instance|rank|replica|step|attempt|trial|cluster|namespace|node ?list|hostname)|^(node|host|pod|worker) ?(name|id)?$`)

// ofAttempt matches those of them in which the attempts of one job can differ.
var ofAttempt = regexp.MustCompile(`attempt|node|host|^pod|^row$`)

// findIdentity decides by which columns a record is repeated. Many jobs can share a name.
func (r *reading) findIdentity() {
	var parts []int
	for i, name := range r.header {
		if i != r.roles[roleID].column && (name == "row" || i == r.roles[roleCluster].column || ofPart.MatchString(inWords(name))) {
			parts = append(parts, i)
		}
	}
	slices.SortFunc(parts, func(a, b int) int { return cmp.Compare(r.header[a], r.header[b]) })
	r.taskColumns = lists.Filter(parts, func(column int) bool { return !ofAttempt.MatchString(inWords(r.header[column])) })
	r.sureTaskColumns = r.columnsOfTasks()
	if !r.has(roleID) {
		return
	}

	isName := strings.HasSuffix(tableread.Key(r.header[r.roles[roleID].column]), "name")
	r.identifiesJobs = !isName || r.Columns["id"] != "" || r.format.columns != ""
	r.partColumns = parts
	r.layout = rng.StableID(strings.Join(slices.Sorted(slices.Values(r.header)), "\n"), 0)
}
