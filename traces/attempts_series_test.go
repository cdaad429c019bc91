package traces

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/workloads"
)

// afterOthers puts some rows after three jobs that were never interrupted. Further columns have the same value in those.
func afterOthers(header, rows string) string {
	log := header + "\n"
	for i := range 3 {
		log += fmt.Sprintf("other-%d,%[1]d,%[1]d,9,8,Completed%s\n", i, strings.Repeat(",x", strings.Count(header, ",")-5))
	}
	return log + rows
}

const seriesColumns = ",submit_hours,start_hours,end_hours,gpus,"

func TestNamesJoinOnlyASeries(t *testing.T) {
	const victim = "a,5,5,6,8,Preempted\na,5,7,9,8,Completed\n"
	for _, c := range []struct {
		name, title, more, rows string
		joined                  int64
	}{
		{"a name", "name", "", victim, 1},
		{"a title that is not read", "workload_id", "", victim, 1},
		{"any title", "Auftrag", "", victim, 1},
		{"the latest first", "job_name", "", "a,5,7,9,8,Completed\na,5,5,6,8,Preempted\n", 1},
		{"still running", "name", "", "a,5,5,6,8,Preempted\na,5,7,,8,Running\n", 1},
		{"a column that differs by attempt", "name", ",instance_id", "a,5,5,6,8,Preempted,i-1\na,5,7,9,8,Completed,i-2\n", 1},
		{"the same beside ids", "job_id", ",last_step", "a,5,5,6,8,Preempted,10\na,5,7,9,8,Completed,90\n", 1},
		{"an id of each attempt", "name", ",uid", "a,5,5,6,8,Preempted,u1\na,5,7,9,8,Completed,u2\n", 1},
		{"a value that two jobs share by chance", "cost", "", victim + "b,6,6,7,8,Preempted\nc,7,7,8,8,Preempted\n", 0},
		{"another name", "name", "", "a,5,5,6,8,Preempted\nb,5,7,9,8,Completed\n", 0},
		{"another submission", "name", "", "a,5,5,6,8,Preempted\na,6,7,9,8,Completed\n", 0},
		{"another size", "name", "", "a,5,5,6,8,Preempted\na,5,7,9,4,Completed\n", 0},
		{"another team", "name", ",team", "a,5,5,6,8,Preempted,x\na,5,7,9,8,Completed,y\n", 0},
		{"another task", "name", ",task_id", "a,5,5,6,8,Preempted,1\na,5,7,9,8,Completed,2\n", 0},
		{"another index", "name", ",completion_index", "a,5,5,6,8,Preempted,0\na,5,7,9,8,Completed,1\n", 0},
		{"an array", "name", "", victim + "a,5,5,8,8,Failed\n", 0},
		{"a throttled array", "name", "", victim + "a,5,10,11,8,Completed\n", 0},
		{"a retry", "name", "", "a,5,5,6,8,Failed\na,5,7,9,8,Completed\n", 0},
	} {
		trace := readWithTiers(t, afterOthers(c.title+seriesColumns+"state"+c.more, c.rows))
		if trace.Requeues != c.joined || int64(len(trace.Jobs)) != trace.Rows-c.joined || trace.warnings.Has(unjoinedAttempts) {
			t.Errorf("%s: %d joins leave %d jobs with the warnings %q, want %d joins", c.name, trace.Requeues, len(trace.Jobs), trace.Warnings, c.joined)
		}
	}
}

func TestAttemptsThatStayJobsGetARemedy(t *testing.T) {
	rowsEnding := func(first, last string) string { return "a,5,5,6,8," + first + "\na,5,7,9,8," + last + "\n" }
	victim := rowsEnding("Preempted", "Completed")
	for _, c := range []struct {
		name, states, rows string
		remedy             string // "" for no note
	}{
		{"an unknown column", "outcome", victim, "state=outcome"},
		{"a reason beside the state", "state,reason", rowsEnding("Failed,Evicted", "Completed,"), "state=reason"},
		{"an unknown word", "state", rowsEnding("PreemptedByQuota", "Completed"), "state Preempted"},
		{"no states", "note", rowsEnding("x", "x"), "state Preempted"},
		{"a class of both", "state,kind", rowsEnding("Failed,preemptible", "Completed,preemptible"), ""},
		{"an array", "outcome", victim + "a,5,5,8,8,Completed\n", ""},
		{"a throttled array", "outcome", rowsEnding("Completed", "Completed"), ""},
		{"the same with a victim", "outcome", victim + "a,5,10,11,8,Completed\n", ""},
		{"the same with an index", "index", rowsEnding("0", "1"), ""},
		{"the same without states", "note", "a,5,5,6,8,x\na,5,6,9,8,x\n", ""},
	} {
		for _, title := range []string{"job_id", "name", "workload"} {
			log := afterOthers(title+seriesColumns+c.states, c.rows)
			trace, err := Read(strings.NewReader(log), "log.csv", "", Options{})
			if err != nil {
				t.Fatal(err)
			}

			notes := trace.warnings.Only(unjoinedAttempts)
			isRight := func(n notice.Note) bool { return n.InHeadline() && strings.Contains(n.Remedy, c.remedy) }
			if (c.remedy != "") != slices.ContainsFunc(notes, isRight) || trace.Requeues > 0 {
				t.Errorf("%s, by %s: notes = %q after %d joins, want the remedy %q", c.name, title, notes, trace.Requeues, c.remedy)
			}
		}
	}
}

func TestAPendingRowIsInNoSeries(t *testing.T) {
	// A row without a start would follow the completed one, and make the attempts look like the tasks of an array.
	const victim = "a,5,5,6,8,Preempted\na,5,7,9,8,Completed\n"
	for _, row := range []string{"a,5,,,8,Pending\n", "a,5,,,8,Cancelled\n"} {
		trace := readWithTiers(t, afterOthers("name"+seriesColumns+"state", victim+row))
		if trace.Requeues != 1 || len(trace.Jobs) != 4 {
			t.Errorf("beside %q: %d joins leave %d jobs, want 1 and 4", row, trace.Requeues, len(trace.Jobs))
		}
	}
}

func TestTheIndexOfADataFrameIsNoTask(t *testing.T) {
	trace := readWithTiers(t, "index,name"+seriesColumns+"state\n0,a,5,5,6,8,Preempted\n1,a,5,7,9,8,Completed\n")
	if len(trace.Jobs) != 1 {
		t.Errorf("got %d jobs, want 1", len(trace.Jobs))
	}
}

func TestEachAttemptKeepsItsModel(t *testing.T) {
	table := func(column string, models ...string) string {
		return fmt.Sprintf("job_id,submit_hours,start_hours,end_hours,gpus,state,%s\n"+
			"1,0,0,1,8,Preempted,%s\n1,0,2,3,8,Preempted,%s\n1,0,4,5,8,Completed,%s\n", column, models[0], models[1], models[2])
	}
	const sacct = "JobID|State|Submit|Start|End|ReqTRES|AllocTRES\n" +
		"1|PREEMPTED|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|gres/gpu=8,node=1|gres/gpu:a100=8,gres/gpu=8,node=1\n" +
		"1|COMPLETED|2026-03-02T01:00:00|2026-03-02T02:00:00|2026-03-02T03:00:00|gres/gpu=8,node=1|gres/gpu:h100=8,gres/gpu=8,node=1\n"
	changing := []string{"a100", "a100", "h100"}

	for _, c := range []struct {
		name, log          string
		ofAttempts, ofPods []string
		gpuType            string
	}{
		{"one model", table("gpu_model", "a100", "A100", "a100"), []string{"", "", ""}, nil, "a100"},
		{"two models", table("gpu_model", changing...), changing, nil, ""},
		{"the models of pods", table("gpu_models", changing...), changing, []string{"a100", "h100"}, ""},
		{"sacct", sacct, []string{"a100", "h100"}, nil, ""},
	} {
		jobs := readWithTiers(t, c.log).Jobs
		j := &jobs[0]
		ofAttempts := lists.Map(attemptsOf(j), func(a workloads.Attempt) string { return a.GPUType })
		var ofPods []string
		if j.PodSets != nil {
			ofPods = j.PodSets[0].Models
		}
		if !slices.Equal(ofAttempts, c.ofAttempts) || !slices.Equal(ofPods, c.ofPods) || j.Slurm.GPUType != c.gpuType {
			t.Errorf("%s: the attempts have %q, the pods %q, and the job %q", c.name, ofAttempts, ofPods, j.Slurm.GPUType)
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

func TestLanesAgreeWithASearchAlongThem(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	var tree lanes
	var ends []int64
	for range 2000 {
		at := random.Int64N(100)
		want := slices.IndexFunc(ends, func(end int64) bool { return end <= at })
		if want < 0 {
			want, ends = len(ends), append(ends, 0)
		}
		if got := tree.firstEndedBy(at); got != want {
			t.Fatalf("lane at %d = %d, want %d", at, got, want)
		}

		ends[want] = at + random.Int64N(50)
		if random.IntN(5) == 0 {
			ends[want] = emptyLane
		}
		tree = tree.with(want, ends[want])
	}
}

// BenchmarkOverlappingAttempts joins 20,000 rows of one id, all of whose tasks were preempted side by side. x-tenth is the time
// against that of 2,000. Sorting makes it a little more than 10, and a quadratic step 100.
func BenchmarkOverlappingAttempts(b *testing.B) {
	const rows, mostRatio = 20_000, 20
	timeOf := func(rows int) float64 {
		log := []byte("job_id,submit_seconds,start_seconds,end_seconds,gpus,state\n")
		for task := range rows / 2 {
			log = fmt.Appendf(log, "1,0,%d,%d,1,Preempted\n1,0,%d,%d,1,Preempted\n", task, 100_000+task, 200_000+task, 300_000+task)
		}

		start := time.Now()
		trace, err := Read(strings.NewReader(string(log)), "log.csv", "", Options{})
		if err != nil || len(trace.Jobs) != rows/2 {
			b.Fatalf("got %v, want %d jobs", err, rows/2)
		}
		return time.Since(start).Seconds()
	}

	var ofAll, ofTenth float64
	for b.Loop() {
		ofAll += timeOf(rows)
		for range 10 {
			ofTenth += timeOf(rows/10) / 10
		}
	}
	b.ReportMetric(ofAll/ofTenth, "x-tenth")
	if ofAll > mostRatio*ofTenth {
		b.Errorf("ten times the rows take %.0f times as long, want at most %d", ofAll/ofTenth, mostRatio)
	}
}
