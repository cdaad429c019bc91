package workload

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/workloads"
)

func TestAnUnfinishedVictimKeepsItsProgress(t *testing.T) {
	for end, want := range map[workloads.AttemptKind]int64{workloads.AttemptOther: 100, workloads.AttemptPreempted: 100, workloads.AttemptCompleted: 5} {
		jobs := &joblist.List{}
		jobs.Append(&workloads.Job{ID: "a", Row: 1, Duration: 5, RecordedWait: workloads.DelayOf(0), GPUs: 8})
		attempts := []workloads.Attempt{{Length: 100, Kind: workloads.AttemptPreempted}, {Start: 120, Length: 5, Kind: end}}

		keepProgress(jobs, &recorded.Log{Interrupted: map[int64][]workloads.Attempt{1: attempts}})
		if got := jobs.Job(0).Duration; got != want {
			t.Errorf("last attempt %s: duration = %d, want %d", end, got, want)
		}
	}
}

func TestWhichVictimsEvidentlyResumed(t *testing.T) {
	after := func(first workloads.AttemptKind, length int64, last workloads.AttemptKind) []workloads.Attempt {
		return []workloads.Attempt{{Length: 100, Kind: first}, {Start: 120, Length: length, Kind: last}}
	}
	victims, resumed := countResumed(map[int64][]workloads.Attempt{
		1: after(workloads.AttemptPreempted, 50, workloads.AttemptCompleted),
		2: after(workloads.AttemptPreempted, 90, workloads.AttemptCompleted), // it may have run on faster nodes
		3: after(workloads.AttemptPreempted, 50, workloads.AttemptOther),
		4: after(workloads.AttemptRequeued, 50, workloads.AttemptCompleted),
	})
	if victims != 2 || resumed != 1 {
		t.Errorf("%d of %d victims resumed, want 1 of 2", resumed, victims)
	}
}
