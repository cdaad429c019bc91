package compare

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// The delays that stand for a job that never finishes.
const (
	unfit      = -1
	deadlocked = -2
)

// versionOf has one job in each of the queues a, b and c, with their delays in hours in each replay.
func versionOf(replays [][3]float64) *Version {
	cfg := &sim.Config{Queues: []quota.Queue{{Name: "a"}, {Name: "b"}, {Name: "c"}}, Jobs: make([]workloads.Job, 3)}
	v := &Version{Configs: []*sim.Config{cfg}, Jobs: make([][][]Job, 1)}
	var measured []metrics.Replay
	for _, hours := range replays {
		var jobs []Job
		var sum, finished, deadlocks float64
		for q, h := range hours {
			jobs = append(jobs, Job{wait: h * 3600, delay: h * 3600, queue: int32(q), started: h >= 0, finished: h >= 0, undone: h < 0, neverFits: h == unfit})
			if h >= 0 {
				sum, finished = sum+h*3600, finished+1
			} else if h == deadlocked {
				deadlocks++
			}
		}
		v.Jobs[0] = append(v.Jobs[0], jobs)
		measured = append(measured, metrics.Replay{Metrics: metrics.Values{{Name: "work.jobs", Number: 3}, {Name: metrics.JobDelay, Number: sum / finished},
			{Name: metrics.UndoneJobs, Number: 3 - finished}, {Name: "verdicts.deadlock", Number: deadlocks}}})
	}
	v.Runs = []*metrics.Run{{Digest: fmt.Sprint(replays), Metrics: measured[0].Metrics}}
	metrics.AddReplays(v.Runs[0], measured[1:])
	return v
}

func TestHarmsOfAnOutcome(t *testing.T) {
	type replays = [][3]float64
	for _, c := range []struct {
		name          string
		before, after replays
		protect, want string
	}{
		{"slower", replays{{1, 1, 1}}, replays{{2, 2, 2}}, "", "[delay]"},
		{"slower by chance", replays{{1, 1, 1}, {3, 3, 3}}, replays{{2, 2, 2}, {4, 4, 4}}, "", "[]"},
		{"the slowest job is lost", replays{{1, 1, 9}}, replays{{1, 1, unfit}}, "", "[lost-jobs]"},
		{"a slow job is gained", replays{{1, 1, unfit}}, replays{{1, 1, 9}}, "", "[]"},
		{"one job for another", replays{{1, 1, unfit}}, replays{{unfit, 1, 1}}, "", "[lost-jobs]"},
		{"a rare deadlock", replays{{1, 1, 1}, {1, 1, 1}}, replays{{1, 1, 1}, {1, 1, deadlocked}}, "", "[deadlocks undone-work]"},
		{"the mean hides a loss", replays{{1, 1, 99}}, replays{{3, 0.5, 99}}, "", "[net-loss]"},
		{"a fair trade", replays{{1, 5, 99}}, replays{{3, 1, 99}}, "b a=4h", "[]"},
		{"a protected queue pays", replays{{1, 9, 9}}, replays{{3, 1, 1}}, "a", "[protected-queue]"},
		{"past its limit", replays{{1, 9, 9}}, replays{{3, 1, 1}}, "a=2h", "[protected-queue]"},
		{"towards its limit", replays{{9, 1, 1}}, replays{{3, 1, 1}}, "a=2h", "[]"},
		{"hardly a job runs", replays{{1, unfit, unfit}}, replays{{1, unfit, unfit}}, "", "[nothing-runs]"},
	} {
		protected, err := ParseProtections(strings.Fields(c.protect))
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(Outcome(versionOf(c.before), versionOf(c.after), protected).Harms); got != c.want {
			t.Errorf("%s: got %s, expected %s", c.name, got, c.want)
		}
	}
}

func TestOneRackHasNoSlowdownToCompare(t *testing.T) {
	v := versionOf([][3]float64{{1, 1, 1}})
	v.Runs[0].Metrics = v.Runs[0].Metrics.With(metrics.Values{{Name: "allreduce_slowdown.mean", Number: 1}})
	v.Runs[0].Setup = &metrics.Setup{Excluded: []metrics.Exclusion{metrics.OneRack}}
	if o := Outcome(v, v, nil); o.Slowdown.After != nil || !strings.Contains(o.NoSlowdown, "--nodes") {
		t.Errorf("the slowdown is %+v, because %q", o.Slowdown, o.NoSlowdown)
	}
}
