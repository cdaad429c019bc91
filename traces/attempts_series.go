package traces

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// A series is the rows of a table that share a name, a submission, an owner and a size, and ran one after the other. They are
// the attempts of one job, unless they are the tasks of an array. This file finds them among the stored rows, before any job is
// read. The name may be an id.

// A seriesRow is a row that has started.
type seriesRow struct {
	export   *export
	packed   string
	position uint32 // in all files, from 1

	wait, duration int64 // ns
	isRunning      bool
	outcome        outcome
}

// A series has two or more rows, the earliest first.
type series []seriesRow

// earlier returns the rows that another follows.
func (s series) earlier() []seriesRow { return s[:len(s)-1] }

// isArray reports whether some row started before an earlier one had ended, or after one had completed.
func (s series) isArray() bool {
	return s.overlaps() || slices.ContainsFunc(s.earlier(), func(row seriesRow) bool { return row.outcome == completed })
}

// overlaps reports whether some row started before an earlier one had ended.
func (s series) overlaps() bool {
	for i, before := range s.earlier() {
		if before.isRunning || s[i+1].wait < before.wait+before.duration-minute {
			return true
		}
	}
	return false
}

// foundSeries is what one column of names shows.
type foundSeries struct {
	title     string
	series    []series
	arrays    int // the other groups of rows with one name and submission
	inTurn    int // those of the arrays whose tasks seem to have run one at a time
	names     int // distinct
	submitted int // distinct pairs of a name and a submission
}

// furtherRows counts the rows that follow another of their series.
func (f foundSeries) furtherRows() int {
	return lists.Sum(lists.Map(f.series, func(s series) int { return len(s) - 1 }))
}

// titleOfNames matches the titles of a job's name or id that commonNames lacks.
var titleOfNames = regexp.MustCompile(`\b(workload|job|run|experiment|pod ?group)( ?(name|id))?$|^(display ?name|metadata name)$|\buu?id$`)

// findSeries returns those of the column that names the jobs. isRepeat has the positions of the rows that do not count.
func (r *reading) findSeries(isRepeat map[uint32]bool) foundSeries {
	if r.identifiesJobs {
		if !r.order.isDoubtful { // no two rows share their id and submission
			return foundSeries{}
		}
		return r.seriesBy(r.nameOf(roleID), r.comparableID, isRepeat)
	}

	// 1. Try the columns whose titles are those of names.
	lacksColumn := func(title string) bool {
		return slices.ContainsFunc(r.exports, func(x *export) bool { return x.identifiesJobs || !slices.Contains(x.header, title) })
	}
	titles := slices.DeleteFunc(r.idCandidates(), lacksColumn)
	seriesOf := func(title string) foundSeries {
		return r.seriesBy(title, func() string { return r.cellUnder(title) }, isRepeat)
	}
	all := lists.Map(lists.Filter(titles, r.isTitleOfNames), seriesOf)

	// 2. Without any, the values tell. They differ between most submissions, and most interrupted rows have a successor.
	if len(all) == 0 && r.joining.interrupted > 0 {
		all = lists.Filter(lists.Map(lists.Filter(titles, r.mayHoldNames), seriesOf), func(f foundSeries) bool {
			areDistinct := f.names >= fewestIDs && 2*f.names > f.submitted
			return areDistinct && 2*f.furtherRows() > r.joining.interrupted
		})
	}
	if len(all) == 0 {
		return foundSeries{}
	}

	// 3. A column with a value for each attempt has few series. Of the others, that with most values also tells tasks apart.
	most := slices.Max(lists.Map(all, foundSeries.furtherRows))
	all = lists.Filter(all, func(f foundSeries) bool { return 2*f.furtherRows() >= most })
	return slices.MaxFunc(all, func(a, b foundSeries) int {
		return cmp.Or(cmp.Compare(a.names, b.names), cmp.Compare(a.furtherRows(), b.furtherRows()))
	})
}

// isTitleOfNames reports whether a title is that of a job's name or id.
func (r *reading) isTitleOfNames(title string) bool {
	if titleOfNames.MatchString(inWords(title)) {
		return true
	}
	if r.joining.rowIDs != "" { // the ids have taken the field from any column of commonNames
		return title != r.joining.rowIDs && slices.Contains(strings.Fields(idColumns), tableread.TitleKey(title))
	}
	return title != "" && title == r.nameOf(roleID)
}

// mayHoldNames spares most unused columns a pass over all rows. It rules out those of a job's parts, and those whose first
// values are measurements or a few that recur.
func (r *reading) mayHoldNames(title string) bool {
	if title == "" || ofPart.MatchString(inWords(title)) {
		return false
	}

	const sampled = 1000
	var distinct hashSet
	rows, names := 0, 0
	for range r.storedRows {
		cell := r.cellUnder(title)
		if names < fewestIDs && r.isMeasurement(cell) {
			return false
		}
		if distinct.add(rng.StableID(cell, 0)) {
			names++
		}
		rows++
		if rows == sampled {
			break
		}
	}
	return 10*names > rows
}

// seriesBy takes a function that gives the name in the current row.
func (r *reading) seriesBy(title string, name func() string, isRepeat map[uint32]bool) foundSeries {
	found := foundSeries{title: title}
	nameAlone := func() (int64, string) { return 0, name() }
	if !r.sharesSomeKey(nameAlone) { // this spares most logs the parsing of their times
		return found
	}

	// 1. Find the names and submissions that several rows have, so that only those rows are kept in memory.
	var names, submitted, repeated hashSet
	isShared := false
	for range r.storedRows {
		key, hasKey := r.submissionKey(name())
		switch {
		case !hasKey:
		case submitted.add(key):
			found.submitted++
			if names.add(rng.StableID(name(), 0)) {
				found.names++
			}
		default:
			repeated.add(key)
			isShared = true
		}
	}
	if !isShared {
		return found
	}

	// 2. Group those rows, and keep the groups that are no arrays.
	counts := func(position uint32) (uint64, bool) {
		key, hasKey := r.submissionKey(name())
		return key, hasKey && repeated.has(key) && !isRepeat[position]
	}
	for _, g := range r.groupsOfJobs(counts) {
		slices.SortStableFunc(g.rows, byStart)
		switch {
		case g.isArray || len(g.rows) > 1 && g.rows.isArray():
			found.arrays++
			if g.isArray && !g.overlaps || !g.isArray && !g.rows.overlaps() {
				found.inTurn++
			}
		case len(g.rows) > 1:
			found.series = append(found.series, g.rows)
		}
	}
	return found
}

func byStart(a, b seriesRow) int {
	return cmp.Or(cmp.Compare(a.wait, b.wait), cmp.Compare(a.duration, b.duration))
}

// A rowGroup has the rows that may be a series, in the order of the files.
type rowGroup struct {
	rows     series
	isArray  bool // evidently, so the rows are not kept
	overlaps bool // the two rows that have shown that ran at once
}

// add compares a row only with the previous one. That finds most arrays early, and arrays can be most of a large log.
func (g *rowGroup) add(row seriesRow) {
	if len(g.rows) > 0 {
		pair := series{g.rows[len(g.rows)-1], row}
		slices.SortFunc(pair, byStart)
		g.isArray, g.overlaps = pair.isArray(), pair.overlaps()
	}
	if g.isArray {
		g.rows = nil
		return
	}

	row.packed = strings.Clone(row.packed)
	g.rows = append(g.rows, row)
}

// groupsOfJobs groups the rows that have started by a key, and by all else that the attempts of a job share. keyOf reports false
// if the current row does not count.
func (r *reading) groupsOfJobs(keyOf func(position uint32) (uint64, bool)) (groups []rowGroup) {
	groupOf := map[uint64]int{}
	var position uint32
	for i, packed := range r.storedRows {
		position++
		key, counts := keyOf(position)
		if !counts {
			continue
		}

		var f facts
		r.readProgress(&f)
		key = r.withFactsOfJob(key)
		r.err, r.clocks = nil, 0 // both come up again when the row is read
		if f.wait == notStarted {
			continue
		}

		at, isKnown := groupOf[key]
		if !isKnown {
			at = len(groups)
			groupOf[key] = at
			groups = append(groups, rowGroup{})
		}
		groups[at].add(seriesRow{
			export: r.exports[i], packed: packed, position: position,
			wait: f.wait, duration: f.duration, isRunning: f.isRunning, outcome: r.state().outcome,
		})
	}
	return groups
}

// submissionKey hashes a name with the submission of the current row. It reports false if either is missing.
func (r *reading) submissionKey(name string) (uint64, bool) {
	submit, _ := r.sortKey()
	return rng.StableID(name, submit), submit != afterAllJobs && !tableread.IsMissing(name)
}

// ofAttemptOrTask matches the columns of ofPart that can be either, such as instance_id and last_step. Only the times tell.
var ofAttemptOrTask = regexp.MustCompile(`\b(instance|step)`)

// ofArrayIndex matches further titles of the index of an array's task.
var ofArrayIndex = regexp.MustCompile(`^(job )?(index|idx)$|\b(completion ?index|shard|seed|fold)\b`)

// columnsOfTasks returns those in which the attempts of one job never differ, and the tasks of an array may.
func (m *mapping) columnsOfTasks() []int {
	columns := lists.Filter(m.taskColumns, func(column int) bool { return !ofAttemptOrTask.MatchString(inWords(m.header[column])) })
	for column, title := range m.header {
		mayNumberRows := column == 0 // a data frame writes its own index there
		if !mayNumberRows && ofArrayIndex.MatchString(inWords(title)) {
			columns = lists.AppendNew(columns, column)
		}
	}

	slices.SortFunc(columns, func(a, b int) int { return cmp.Compare(m.header[a], m.header[b]) }) // files may differ in their order
	return columns
}

// withFactsOfJob adds the size, the owner and the task of the current row to a hash. It may set r.err.
func (r *reading) withFactsOfJob(hash uint64) uint64 {
	hash = rng.ID2(hash, uint64(r.sizeOfRow()))
	for _, field := range [...]string{"tenant", "user", "queue", "recorded_queue"} {
		hash = rng.StableID(tableread.Composed(r.valueOf(field)), int64(hash))
	}
	for _, column := range r.sureTaskColumns {
		hash = rng.StableID(r.cells[column], int64(hash))
	}
	return hash
}

// keysOfSeries returns, by position, a key for the rows of each series in which some interrupted row has a successor.
func (r *reading) keysOfSeries(found foundSeries) map[uint32]string {
	isInterrupted := func(row seriesRow) bool { return row.outcome.interrupts() }
	keys := map[uint32]string{}
	for i, s := range found.series {
		if !slices.ContainsFunc(s.earlier(), isInterrupted) {
			continue
		}

		r.load(s[0].export, s[0].packed)
		key := "\n" + strconv.Itoa(i) // no id has a line break
		if r.identifiesJobs {         // a row that was submitted again may continue the series
			key = r.keyOfTask()
		}
		for _, row := range s {
			keys[row.position] = key
		}
	}
	return keys
}
