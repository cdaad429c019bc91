package traces

import (
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/workloads"
)

// A retry after a failure stays a job of its own, but its row may repeat the first submission. This file submits it when the
// attempt before it ended, so that the running time of that attempt does not count as waiting.

const (
	retriesInRows  notice.Code = "retries-in-rows"
	unclearRetries notice.Code = "unclear-retries"
)

// saysFailed matches the tableread.Key of a state after which a job is often tried again.
var saysFailed = regexp.MustCompile(`fail|error|crash|kill|abort|timed?out|outofmem|^(oom|lost|f|to)$`)

// findRetries takes the series that stay separate jobs, and sets joining.retries.
func (r *reading) findRetries(found foundSeries) {
	// 1. A row that has completed is followed by a task, and not by a retry. An unused column can say so too.
	titles := r.titlesOfStates()
	inSomeColumn := func(row seriesRow, says func(key string) bool) bool {
		return slices.ContainsFunc(titles, func(title string) bool { return says(r.keyIn(row, title)) })
	}
	hasCompleted := func(row seriesRow) bool {
		return inSomeColumn(row, func(key string) bool { return outcomesOfTable[key] == completed })
	}
	candidates := lists.Filter(found.series, func(s series) bool { return !slices.ContainsFunc(s.earlier(), hasCompleted) })

	// 2. A state of failure is evidence of a retry. Otherwise the rows may be tasks that ran in turn by chance, which is likely
	// among many arrays. It is also likely if they share only a name, and have no states.
	state := r.nameOf(roleState)
	lacksFailure := func(row seriesRow) bool { return !r.has(roleState) || !saysFailed.MatchString(r.keyIn(row, state)) }
	suggestsRetries := found.arrays <= len(candidates) && (r.identifiesJobs || r.has(roleState))

	r.joining.retries = map[uint32]int64{}
	unclear, changesState := 0, false
	for _, s := range candidates {
		isRetried := suggestsRetries || !slices.ContainsFunc(s.earlier(), lacksFailure)
		if !isRetried {
			unclear += len(s) - 1
			continue
		}
		for i, before := range s.earlier() {
			r.joining.retries[s[i+1].position] = before.wait + before.duration
		}
		changesState = changesState || r.has(roleState) && r.keyIn(s[0], state) != r.keyIn(s[len(s)-1], state)
	}

	// 3. Say how the rows were read, and where that is unsure. noteUnjoined may have doubted the same rows.
	retries, title := len(r.joining.retries), quoteName(found.title)
	if retries > 0 {
		r.assume(retriesInRows, "%s the %s and the submission of an earlier row, so gangplan takes each for a retry that was submitted when that row ended",
			text.CountOf(retries, "row repeats", "rows repeat"), title)
	}
	warn := func(rows int, n notice.Note) {
		if areMany := 50*int64(rows) >= r.rowsRead; areMany {
			n = n.Weighing(notice.MayReverse)
		}
		r.trace.warnings.Add(n)
	}
	const remedy = "give each retry the time at which it was queued, or give the tasks a column task_id"
	switch {
	case r.trace.warnings.Has(unjoinedAttempts):
	case retries > 0 && !r.has(roleState):
		warn(retries, notice.Warning(unclearRetries, "gangplan takes %s with a repeated %s for retries, which understates their waits if they are the tasks of arrays",
			text.Count(retries, "row"), title).WithRemedy("; ", remedy))
	case unclear > 0:
		warn(unclear, notice.Warning(unclearRetries, "gangplan takes %s with a repeated %s for the tasks of arrays, which overstates their waits if they are retries",
			text.Count(unclear, "row"), title).WithRemedy("; ", remedy))
	case retries > 0 && !changesState && found.inTurn > 0: // the export may repeat the state of a retry that has succeeded
		warn(found.inTurn, notice.Warning(unclearRetries, "gangplan takes the completed rows of %s for the tasks of arrays, which overstates their waits if they are retries",
			text.Count(found.inTurn, "job")).WithRemedy("; ", remedy))
	}
}

// delayRetry moves the submission of the current row's job if that is a retry. Its start stays.
func (r *reading) delayRetry(j *job) {
	wait := j.RecordedWait.Or(0)
	delay := min(r.joining.retries[r.position], wait) // a log may round its times
	if delay <= 0 {
		return
	}

	j.Submit += delay
	j.RecordedWait = workloads.DelayOf(wait - delay)
	if c := j.Conditions; c != nil {
		c.Begin, c.RecordedHold = max(0, c.Begin-delay), max(0, c.RecordedHold-delay)
	}
}
