package traces

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

const attemptsHeader = "job_id,submit_hours,start_hours,end_hours,gpus,state,attempt\n"

func readWithTiers(t *testing.T, log string) *Trace {
	t.Helper()
	trace, err := Read(strings.NewReader(log), "log.csv", "", Options{})
	if err != nil {
		t.Fatal(err)
	}
	return trace
}

func TestATableJoinsTheAttemptsOfAJob(t *testing.T) {
	for _, c := range []struct {
		name, rows string
		hours      []int64 // of work, by job
		attempts   string  // of the first job
	}{
		{"preempted", "1,0,1,2,8,Preempted,1\n1,0,3,6,8,Completed,2\n", []int64{3}, "preempted:3600+3600|completed:10800+10800"},
		{"the latest first", "1,0,3,6,8,Completed,2\n1,0,1,2,8,Evicted,1\n", []int64{3}, "preempted:3600+3600|completed:10800+10800"},
		{"submitted again", "1,0,1,2,8,PREEMPTED,1\n1,2,3,6,8,Failed,2\n", []int64{3}, "preempted:3600+3600|other:10800+10800"},
		{"a failed node", "1,0,1,2,8,NODE_FAIL,1\n1,0,3,6,8,Completed,2\n", []int64{4}, "requeued:3600+3600|completed:10800+10800"},
		{"still running", "1,0,1,2,8,Preempted,1\n1,0,3,,8,Running,2\n2,1,1,5,8,Completed,1\n", []int64{2, 4}, "preempted:3600+3600|other:10800+7200"},
		{"side by side", "1,0,1,2,8,Preempted,1\n1,0,1,6,8,Completed,1\n", []int64{1, 5}, "preempted:3600+3600"},
		{"not interrupted", "1,0,1,2,8,Failed,1\n1,0,3,6,8,Completed,2\n", []int64{1, 3}, ""},
	} {
		jobs := readWithTiers(t, attemptsHeader+c.rows).Jobs
		hours := lists.Map(jobs, func(j job) int64 { return j.Duration / hour })
		attempts := strings.Join(lists.Map(attemptsOf(&jobs[0]), attemptText), "|")
		if !slices.Equal(hours, c.hours) || attempts != c.attempts {
			t.Errorf("%s: work = %v and attempts = %q, want %v and %q", c.name, hours, attempts, c.hours, c.attempts)
		}

		var converted strings.Builder
		if err := asCSV(&converted, jobs); err != nil {
			t.Fatal(err)
		}
		if back := readWithTiers(t, converted.String()).Jobs; !reflect.DeepEqual(back, jobs) {
			t.Errorf("%s: converted jobs = %+v, want %+v", c.name, back, jobs)
		}
	}
}

func TestColumnsOfPriorityClasses(t *testing.T) {
	for _, column := range []string{"priority", "priority_class", "priorityClassName"} {
		trace := readWithTiers(t, "submit_hours,duration_hours,gpus,"+column+"\n0,1,8,high\n1,1,8,low\n2,1,8,\n")
		classes := lists.Map(trace.Jobs, func(j job) string { return j.PriorityClass })
		if !slices.Equal(classes, []string{"high", "low", ""}) || len(trace.Warnings) > 0 {
			t.Errorf("%s: classes = %q, warnings = %q", column, classes, trace.Warnings)
		}
	}
}

func TestRequeueDelaysAskForEarlierAttempts(t *testing.T) {
	for jobs, want := range map[int]bool{fewestRequeueDelays - 1: false, fewestRequeueDelays: true} {
		log := "JobID|State|Submit|Eligible|Start|End|AllocTRES\n"
		for id := range jobs {
			log += fmt.Sprintf("%d|COMPLETED|2026-03-02T00:00:00|2026-03-02T00:02:01|2026-03-02T01:00:00|2026-03-02T02:00:00|gres/gpu=1,node=1\n", id+1)
		}
		if got := readWithTiers(t, log).warnings.Has(notice.LacksAttempts); got != want {
			t.Errorf("%d held jobs: note = %v, want %v", jobs, got, want)
		}
	}
}
