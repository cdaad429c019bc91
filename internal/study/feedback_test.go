package study

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

const minute = int64(60e9)

// reacting resolves a log with feedback, under every policy. Its columns are the id, the minutes of the
// submission, the recorded wait and the duration, and then the GPUs, the user and the dependencies.
func reacting(t testing.TB, nodes int, rows, more string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("test", fmt.Appendf(nil, "apiVersion: gangplan/v1\nkind: Scenario\n"+
		"cluster: {synthetic: {hosts: %d, gpus: 8}}\nworkload: {trace: log.csv, feedback: true}\n%s", nodes, more))
	if err != nil {
		t.Fatal(err)
	}
	log := "id,submit_minutes,recorded_wait_minutes,duration_minutes,gpus,user,after_jobs\n" + rows
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Select([]string{"all"}); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSubmissionsFollowTheirPredecessors(t *testing.T) {
	for _, c := range []struct {
		name, rows string
		nodes      int
		want       []int64 // the minute of each submission
	}{
		{"sooner without the recorded wait", "a,0,100,60,8,u,\nb,170,0,60,8,u,\nc,235,0,10,8,u,\n", 2, []int64{0, 70, 135}},
		{"later behind another user", "x,0,0,100,8,v,\na,1,0,60,8,u,\nb,71,0,60,8,u,\n", 1, []int64{0, 1, 170}},
		{"past a job that keeps its time", "a,0,100,60,8,u,\nx,150,0,10,8,v,\nb,170,0,10,8,u,\n", 2, []int64{0, 150, 70}},
		{"the last end, not the last submission", "a,0,100,60,8,u,\nb,1,0,10,8,u,\nc,165,0,10,8,u,\n", 2, []int64{0, 1, 65}},
		{"no predecessor that has ended", "a,0,100,60,8,u,\nb,150,0,10,8,u,\n", 2, []int64{0, 150}},
		{"a predecessor that never fits", "a,0,100,60,16,u,\nb,170,0,60,8,u,\n", 1, []int64{0, 170}},
		{"a late predecessor that never fits", "x,0,0,100,8,v,\na,1,0,10,8,u,\nb,20,0,10,16,u,\nc,40,0,10,8,u,\n", 1, []int64{0, 1, 119, 40}},
		{"jobs without a user are one user", "x,0,0,1,8,v,\na,1,100,60,8,,\nb,171,0,60,8,,\n", 2, []int64{0, 1, 71}},
		{"no users at all", "a,0,100,60,8,,\nb,170,0,60,8,,\n", 2, []int64{0, 170}},
		{"a dependent stays behind its job", "a,0,100,60,8,u,\nx,165,0,60,8,v,\nb,170,55,10,8,u,afterok:x\n", 2, []int64{0, 165, 170}},
	} {
		s := reacting(t, c.nodes, c.rows, "")
		outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			var got []int64
			for _, row := range o.Result.Rows() {
				got = append(got, (row.Submit+minute/2)/minute) // some schedulers take seconds to start a job
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("%s under %s: %v, want %v", c.name, o.Label, got, c.want)
			}
		}
	}
}

func TestADeadlockHidesNoFollowers(t *testing.T) {
	s := reacting(t, 8, "a,0,0,60,48,u,\nb,0,60,60,48,v,\nc,70,0,10,8,u,\nd,90,0,10,8,u,\n", "podCreation: interleaved\n")
	if err := s.Select([]string{"per-pod"}); err != nil {
		t.Fatal(err)
	}
	outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{})
	if err != nil {
		t.Fatal(err)
	}
	r := outcomes[0].Result
	for j, row := range r.Rows() {
		if row.State == sim.Future {
			t.Errorf("job %d was never submitted", j)
		}
	}
	if len(r.Deadlocked()) != 2 {
		t.Errorf("the deadlock has the jobs %v", r.Deadlocked())
	}
}

func randomLog(jobs, users int) string {
	random := rand.New(rand.NewPCG(1, 2))
	var b strings.Builder
	for j := range jobs {
		fmt.Fprintf(&b, "j%d,%d,%d,%d,%d,u%d,\n", j, 10*j, random.IntN(90), 1+random.IntN(100), 1<<random.IntN(5), random.IntN(users))
	}
	return b.String()
}

// The engine checks its own ledger, so this needs to see only that runs end with all jobs done.
func TestRunsWithFeedbackFinishEveryJob(t *testing.T) {
	for _, more := range []string{"", "timing: kubernetes\nwaitForPodsReady: {}\nreplays: 2\n"} {
		s := reacting(t, 8, randomLog(150, 6), more)
		outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{Replays: s.Replays})
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			for j, row := range o.Result.Rows() {
				isStuck := row.State != sim.Finished && len(o.Result.Deadlocked()) == 0
				if row.State == sim.Future || isStuck || row.FirstStart >= 0 && row.FirstStart < row.Submit {
					t.Fatalf("%s: job %d is %+v", o.Label, j, row)
				}
			}
		}
	}
}

// BenchmarkFeedback reports the time of a run with feedback over that of a plain one, which should be at most 2.
func BenchmarkFeedback(b *testing.B) {
	s := reacting(b, 12, randomLog(50_000, 200), "")
	if err := s.Select([]string{"backfill"}); err != nil {
		b.Fatal(err)
	}
	var seconds [2]float64
	for b.Loop() {
		for i, feedback := range []bool{false, true} {
			c, before := *s.Config, b.Elapsed()
			c.Feedback = feedback
			if _, err := Run(b.Context(), &c, Choices(s), Options{}); err != nil {
				b.Fatal(err)
			}
			seconds[i] += (b.Elapsed() - before).Seconds()
		}
	}
	b.ReportMetric(seconds[1]/seconds[0], "x-plain")
}
