package compare

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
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
		{"slower", replays{{1, 1, 1}}, replays{{1.9, 1.9, 1.9}}, "", "[delay]"},
		{"slower by chance", replays{{1, 1, 1}, {3, 3, 3}}, replays{{2, 2, 2}, {4, 4, 4}}, "", "[]"},
		{"the slowest job is lost", replays{{1, 1, 9}}, replays{{1, 1, unfit}}, "", "[lost-jobs]"},
		{"a slow job is gained", replays{{1, 1, unfit}}, replays{{1, 1, 9}}, "", "[]"},
		{"one job for another", replays{{1, 1, unfit}}, replays{{unfit, 1, 1}}, "", "[lost-jobs]"},
		{"a rare deadlock", replays{{1, 1, 1}, {1, 1, 1}}, replays{{1, 1, 1}, {1, 1, deadlocked}}, "", "[deadlocks undone-work]"},
		{"the mean hides a loss", replays{{1, 1, 99}}, replays{{3, 0.5, 99}}, "", "[queue-delay]"},
		{"outvoted", replays{{1, 9, 9}}, replays{{3, 1, 1}}, "", "[queue-delay]"},
		{"by less than half", replays{{5, 9, 9}}, replays{{7, 1, 1}}, "b a=8h", "[]"},
		{"by less than an hour", replays{{0.1, 9, 9}}, replays{{1, 1, 1}}, "", "[]"},
		{"a protected queue pays", replays{{5, 9, 9}}, replays{{7, 1, 1}}, "a", "[protected-queue]"},
		{"past its limit", replays{{5, 9, 9}}, replays{{7, 1, 1}}, "a=6h", "[protected-queue]"},
		{"towards its limit", replays{{9, 1, 1}}, replays{{3, 1, 1}}, "a=2h", "[]"},
		{"hardly a job runs", replays{{1, unfit, unfit}}, replays{{1, unfit, unfit}}, "", "[nothing-runs]"},
	} {
		protected, err := ParseProtections(strings.Fields(c.protect))
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(Outcome(versionOf(c.before), versionOf(c.after), Rules{Protected: protected}).Harms); got != c.want {
			t.Errorf("%s: got %s, expected %s", c.name, got, c.want)
		}
	}
}

// A few large gangs hardly move the mean over all jobs. A third is too little for the rules on groups of jobs.
func TestWorkDelayAloneFailsTheGate(t *testing.T) {
	const smallJobs, smallDelay = 99, 3600
	withGang := func(delay float64) *Version {
		jobs := slices.Repeat([]Job{{delay: smallDelay, started: true, finished: true}}, smallJobs+1)
		jobs[0].delay = delay

		run := &metrics.Run{Digest: fmt.Sprint(delay), Metrics: metrics.Values{
			{Name: "work.jobs", Number: smallJobs + 1},
			{Name: metrics.JobDelay, Number: (delay + smallJobs*smallDelay) / (smallJobs + 1)},
			{Name: metrics.WorkDelay, Number: 0.9*delay + 0.1*smallDelay}, // the gang has nine tenths of the GPU-hours
			{Name: metrics.UndoneJobs},
		}}
		config := &sim.Config{Queues: []quota.Queue{{Name: "a"}}, Jobs: make([]workloads.Job, len(jobs))}
		return &Version{Configs: []*sim.Config{config}, Jobs: [][][]Job{{jobs}}, Runs: []*metrics.Run{run}}
	}

	o := Outcome(withGang(6*3600), withGang(8*3600), Rules{})
	if want := []gate.Harm{gate.LongerDelay}; !slices.Equal(o.Harms, want) || o.JobDelay.Trend != gate.Steady {
		t.Errorf("harms = %v with a %s job delay, want %v with a steady one", o.Harms, o.JobDelay.Trend, want)
	}
}

func TestOneRackHasNoSlowdownToCompare(t *testing.T) {
	v := versionOf([][3]float64{{1, 1, 1}})
	v.Runs[0].Metrics = v.Runs[0].Metrics.With(metrics.Values{{Name: "allreduce_slowdown.mean", Number: 1}})
	v.Runs[0].Setup = &metrics.Setup{Excluded: []metrics.Exclusion{metrics.OneRack}}
	if o := Outcome(v, v, Rules{}); o.Slowdown.After != nil || !strings.Contains(o.NoSlowdown, "--nodes") {
		t.Errorf("the slowdown is %+v, because %q", o.Slowdown, o.NoSlowdown)
	}
}

func TestUnseenGainExcusesOnlyASmallLoss(t *testing.T) {
	for hours, want := range map[float64]string{1.9: "[]", 3: "[queue-delay]", unfit: "[lost-jobs]"} {
		o := Outcome(versionOf([][3]float64{{1, 1, 1}}), versionOf([][3]float64{{hours, 1, 1}}), Rules{GainIsUnseen: true})
		if got := fmt.Sprint(o.Harms); got != want {
			t.Errorf("%v hours: got %s, expected %s", hours, got, want)
		}
	}
}

func TestPriorityIsNotOutvotedInItsQueue(t *testing.T) {
	before, after := versionOf([][3]float64{{0, 9, 9}}), versionOf([][3]float64{{4, 1, 9}})
	before.Configs[0].Jobs[0].Priority = 1000
	before.Jobs[0][0][1].queue = 0
	o := Outcome(before, after, Rules{})
	if fmt.Sprint(o.Harms) != "[priority-delay]" || o.Priorities[0].Value != 1000 {
		t.Errorf("got %+v", o)
	}
}

func TestGangsThatNewlyBlockEachOther(t *testing.T) {
	blocking := func(counts [5]float64) *Version {
		v := versionOf(make([][3]float64, len(counts)))
		for i, n := range counts {
			v.Runs[0].Replays[i].Metrics = metrics.Values{{Name: metrics.Interventions, Number: n}}
		}
		return v
	}
	for counts, want := range map[[2][5]float64]bool{
		{{}, {1, 0, 1, 2, 1}}:                   true,
		{{}, {1, 0, 1, 2, 0}}:                   false,
		{{1, 2}, {5, 6, 7, 5, 5}}:               true,
		{{1, 5}, {5, 6, 7, 5, 5}}:               false,
		{{9, 9, 9, 9, 9}, {10, 10, 10, 10, 10}}: false,
	} {
		harms := Outcome(blocking(counts[0]), blocking(counts[1]), Rules{}).Harms
		if slices.Contains(harms, gate.BlockedGangs) != want {
			t.Errorf("%v: got %v", counts, harms)
		}
	}
}

func TestOneCollisionDoesNotFailAnImprovement(t *testing.T) {
	for collisions, want := range map[float64]string{1: "[]", 2: "[blocked-gangs]"} {
		after := versionOf([][3]float64{{1, 1, 1}})
		after.Runs[0].Metrics = after.Runs[0].Metrics.With(metrics.Values{{Name: metrics.Interventions, Number: collisions}})
		if got := fmt.Sprint(Outcome(versionOf([][3]float64{{9, 9, 9}}), after, Rules{}).Harms); got != want {
			t.Errorf("%v collisions: got %s", collisions, got)
		}
	}
}

func TestClearRiseOfHeldGPUHours(t *testing.T) {
	f := fates{after: versionOf(make([][3]float64, 1)), ofJob: []fate{{gpuHours: 10000}}}
	for held, want := range map[[2]float64]bool{{20, 40}: true, {100, 140}: false, {1, 5}: false} {
		if f.holdsClearlyMore(gate.Measure{Before: &held[0], After: &held[1]}) != want {
			t.Errorf("%v: expected %v", held, want)
		}
	}
}

// sized gives the three jobs one queue, and 1, 1 and 64 GPUs.
func sized(replays ...[3]float64) *Version {
	v := versionOf(replays)
	for j, gpus := range []int64{1, 1, 64} {
		v.Configs[0].Jobs[j].PodSets = []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: gpus * topology.Milli}}}
		for _, jobs := range v.Jobs[0] {
			jobs[j].queue = 0
		}
	}
	return v
}

func TestSizeClassesFailAsQueuesDo(t *testing.T) {
	type hours = [3]float64
	for name, c := range map[string]struct {
		before, after *Version
		want          string
	}{
		"starved":              {sized(hours{9, 9, 2}), sized(hours{1, 1, 9}), "[size-delay]"},
		"by less than half":    {sized(hours{9, 9, 5}), sized(hours{1, 1, 7}), "[]"},
		"by less than an hour": {sized(hours{9, 9, 0.1}), sized(hours{1, 1, 1}), "[]"},
		"by chance":            {sized(hours{9, 9, 1}, hours{9, 9, 4}), sized(hours{1, 1, 3}, hours{1, 1, 9}), "[]"},
		"a job is gained":      {sized(hours{9, unfit, 2}), sized(hours{1, 1, 9}), "[]"},
	} {
		if got := fmt.Sprint(Outcome(c.before, c.after, Rules{}).Harms); got != c.want {
			t.Errorf("%s: got %s, expected %s", name, got, c.want)
		}
	}
}

func TestSmallRiseBeyondChanceIsMarked(t *testing.T) {
	replays := func(n int, hours, spread float64) *Version {
		var all [][3]float64
		for i := range n {
			h := hours + spread*float64(i)
			all = append(all, [3]float64{h, h, h})
		}
		return versionOf(all)
	}
	for i, c := range []struct {
		replays int
		spread  float64
		want    bool
	}{{5, 0.01, true}, {5, 0.2, false}, {4, 0.01, false}} {
		o := Outcome(replays(c.replays, 10, c.spread), replays(c.replays, 10.5, c.spread), Rules{})
		if o.JobDelay.SmallRise != c.want || len(o.Harms) > 0 {
			t.Errorf("case %d: %+v with harms %v", i, o.JobDelay, o.Harms)
		}
	}
}

func TestLargeRiseWithinChanceIsMarked(t *testing.T) {
	replays := func(a, b float64) *Version { return versionOf([][3]float64{{a, a, a}, {b, b, b}}) }
	for after, want := range map[[2]float64]bool{{14, 28}: true, {11, 21}: false, {5, 15}: false, {21, 22}: false} {
		o := Outcome(replays(10, 20), replays(after[0], after[1]), Rules{})
		if o.JobDelay.UnclearRise != want {
			t.Errorf("%v hours: expected %v", after, want)
		}
	}
}

func TestPackedJobs(t *testing.T) {
	jobs := []Job{{wait: 1.5, delay: -2.5, queue: 2, started: true, finished: true}, {undone: true, neverFits: true}, {wait: 9e6, started: true}}
	packed := PackJobs(jobs)
	if got, ok := UnpackJobs(packed, jobs); !ok || !slices.Equal(got, jobs) {
		t.Errorf("got %+v", got)
	}
	for n := range len(packed) {
		if _, ok := UnpackJobs(packed[:n], jobs); ok {
			t.Errorf("%d of %d bytes are accepted", n, len(packed))
		}
	}
	if _, ok := UnpackJobs(packed, jobs[:2]); ok {
		t.Error("another number of jobs is accepted")
	}
}
