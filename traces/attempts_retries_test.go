package traces

import (
	"slices"
	"strings"
	"testing"
)

func TestARetryWaitsOnlyAfterTheAttemptBeforeIt(t *testing.T) {
	// The first row runs from hour 5 to 6, and the second starts at 7.
	rowsEnding := func(first, last string) string { return "a,5,5,6,8," + first + "\na,5,7,9,8," + last + "\n" }
	const arrays = "b,1,1,3,8,Passed\nb,1,1,4,8,Passed\nc,2,2,3,8,Passed\nc,2,2,4,8,Passed\n"
	const asRetry, asTask = 1, 2 // hours of waiting
	for _, c := range []struct {
		name, title, states, rows string
		waitHours                 int64
		isUnclear                 bool
	}{
		{"a failure", "job_id", "state", rowsEnding("Failed", "Completed"), asRetry, false},
		{"the last state on each row", "job_id", "state", rowsEnding("Killed", "Killed"), asRetry, false},
		{"an unknown word", "id", "state", rowsEnding("Passed", "Passed"), asRetry, false},
		{"a name", "name", "state", rowsEnding("Failed", "Failed"), asRetry, false},
		{"the latest first", "job_id", "state", "a,5,7,9,8,Failed\na,5,5,6,8,Failed\n", asRetry, false},
		{"a failure among arrays", "job_id", "state", arrays + rowsEnding("Failed", "Passed"), asRetry, false},
		{"no states", "job_id", "note", "a,5,5,7,8,x\na,5,7,9,8,x\n", 0, true},
		{"completed rows beside retries", "job_id", "state", rowsEnding("Completed", "Completed") + "b,1,1,2,8,Failed\nb,1,2,3,8,Failed\n", asTask, true},
		{"an unknown word among arrays", "job_id", "state", arrays + rowsEnding("Passed", "Passed"), asTask, true},
		{"a name without states", "name", "note", "a,5,5,7,8,x\na,5,7,9,8,x\n", asTask, true},

		{"its own submission", "job_id", "state", "a,5,5,6,8,Failed\na,6,7,9,8,Failed\n", asRetry, false},
		{"tasks that overlap", "job_id", "state", "a,5,5,8,8,Failed\na,5,7,9,8,Failed\n", asTask, false},
		{"tasks with an index", "job_id", "state,task_id", rowsEnding("Failed,0", "Failed,1"), asTask, false},
		{"completed tasks", "job_id", "state", rowsEnding("Completed", "Completed"), asTask, false},
		{"the same in an unused column", "job_id", "outcome", rowsEnding("Completed", "Completed"), asTask, false},
	} {
		trace, err := Read(strings.NewReader(afterOthers(c.title+seriesColumns+c.states, c.rows)), "log.csv", "", Options{})
		if err != nil {
			t.Fatal(err)
		}

		const hour = 60 * minute
		at := slices.IndexFunc(trace.Jobs, func(j job) bool { return j.Submit+j.RecordedWait.Or(0) == 7*hour })
		if at < 0 {
			t.Fatalf("%s: no job starts at hour 7", c.name)
		}
		wait, isUnclear := trace.Jobs[at].RecordedWait.Or(0), trace.warnings.Has(unclearRetries)
		if wait != c.waitHours*hour || isUnclear != c.isUnclear {
			t.Errorf("%s: the wait is %d hours with the warnings %q, want %d and unclear = %v", c.name, wait/hour, trace.Warnings, c.waitHours, c.isUnclear)
		}
	}
}
