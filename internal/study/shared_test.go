package study

import (
	"context"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// onLog resolves a log of 60 gangs on three racks with narrow uplinks. Each call reads the log anew.
func onLog(t *testing.T, pairs ...string) *scenario.Scenario {
	t.Helper()
	log := "id,submit_seconds,duration_seconds,gpus\n"
	for i := range 60 {
		log += fmt.Sprintf("j%d,%d,%d,%d\n", i, 170*i, 600+37*(i*i%41), []int{16, 8, 24, 1, 16}[i%5])
	}
	f, err := file.Parse("s.yaml", []byte(`{apiVersion: gangplan/v1, kind: Scenario, timing: logged, ties: random, policies: [gang],
cluster: {synthetic: {racks: 3, hosts: 4, gpus: 8}}, fabric: {profile: legacy-25g, levels: {rack: {oversubscription: 8}}},
workload: {trace: log.csv, models: llm, logged: {}}}`))
	for pair := range slices.Chunk(pairs, 2) {
		var o file.Override
		if err == nil {
			o, err = file.Set("test", pair[0], pair[1])
		}
		if err == nil {
			f, err = f.With(o)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveWith(f, func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(log)), nil })
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// counting returns a context that shares its simulations, and a function that runs a scenario in it. That
// returns the first outcome, and how many runs of the engine it took.
func counting(t *testing.T) (context.Context, func(*scenario.Scenario, Options) (Outcome, int)) {
	var runs atomic.Int32
	ctx := Sharing(t.Context(), func(Finished) { runs.Add(1) })
	return ctx, func(s *scenario.Scenario, opts Options) (Outcome, int) {
		t.Helper()
		outcomes, err := Run(ctx, s.Config, Choices(s), opts)
		if err != nil {
			t.Fatal(err)
		}
		return outcomes[0], int(runs.Swap(0))
	}
}

// applying returns a scenario whose runs apply the calibration that s has, also on the logged cluster.
func applying(t *testing.T, s *scenario.Scenario) *scenario.Scenario {
	t.Helper()
	other := new(*s)
	other.Config = new(*s.Config)
	hardware.Of(other.Config).Logged = struct{ hardware.Calibrator }{scenario.LoggedClusterOf(s.Config)}
	return other
}

func TestTheLoggedRunStandsForTheRequestedOneOnlyIfTheyAreEqual(t *testing.T) {
	const alone = "fabric.contention"
	for _, c := range []struct {
		pairs []string
		runs  int
	}{
		{[]string{alone, "none"}, 1},
		{[]string{alone, "none", "policies", "[backfill]", "workload.logged.policy", "backfill"}, 1},
		{[]string{alone, "none", "policies", "[gang, per-pod]"}, 2},
		{[]string{alone, "none", "policies", "[per-pod]"}, 2},
		{[]string{alone, "none", "until", "1h"}, 2},
		{[]string{alone, "none", "scale.cluster", "2"}, 2},
		{[]string{alone, "fluid"}, 1},
	} {
		s := onLog(t, c.pairs...)
		_, run := counting(t)
		got, runs := run(s, Options{Record: true})
		if runs != c.runs {
			t.Errorf("%q: %d runs, want %d", c.pairs, runs, c.runs)
		}

		// The calibration is known now, so this run applies it.
		want, runs := run(applying(t, s), Options{Record: true})
		if runs != len(s.Policies) || want.Result.Stalls == (sim.Stalls{}) {
			t.Fatalf("%q: %d runs again, with stalls of %v", c.pairs, runs, want.Result.Stalls)
		}
		for j := range want.Result.NumJobs() {
			gotBounds, _ := got.Result.BoundsOf(j)
			wantBounds, _ := want.Result.BoundsOf(j)
			if got.Result.Row(j) != want.Result.Row(j) || gotBounds != wantBounds {
				t.Errorf("%q: job %d has %+v, want %+v", c.pairs, j, got.Result.Row(j), want.Result.Row(j))
			}
		}
		sameMetrics := reflect.DeepEqual(metrics.NewRun("", got.Result, nil), metrics.NewRun("", want.Result, nil))
		if !sameMetrics || !slices.Equal(got.Transitions, want.Transitions) {
			t.Errorf("%q: other metrics or transitions", c.pairs)
		}
	}
}

func TestAKeptSimulationServesEqualScenariosUntilTheNextKeep(t *testing.T) {
	plain := func(pairs ...string) *scenario.Scenario { return onLog(t, append(pairs, "workload.logged", "null")...) }
	ctx, run := counting(t)
	kept, _ := run(plain(), Options{Replays: 2})
	Keep(ctx, kept, Outcome{})

	for _, c := range []struct {
		pairs []string
		opts  Options
		runs  int
	}{
		{nil, Options{Replays: 2}, 0},
		{[]string{"name", "other", "policies", "[{name: gang, as: mine}]"}, Options{}, 0},
		{nil, Options{Replays: 3}, 1},
		{nil, Options{Record: true}, 1},
		{nil, Options{Record: true, RecordLimit: 10}, 0},
		{[]string{"seed", "2"}, Options{}, 1},
		{[]string{"ties", "first"}, Options{}, 1},
		{[]string{"policies", "[gang-topology]"}, Options{}, 1},
		{[]string{"fabric.levels.rack.oversubscription", "4"}, Options{}, 1},
		{[]string{"workload.models", "null"}, Options{}, 1},
		{[]string{"scale.load", "1.01"}, Options{}, 1},
	} {
		got, runs := run(plain(c.pairs...), c.opts)
		hasTransitions := c.opts.Record && c.opts.RecordLimit == 0
		if runs != c.runs || (got.Transitions != nil) != hasTransitions || got.Dropped != (c.opts.RecordLimit > 0) {
			t.Errorf("%q, %+v: %d runs, want %d; %d transitions", c.pairs, c.opts, runs, c.runs, len(got.Transitions))
		}
	}
	if _, runs := run(onLog(t), Options{}); runs != 1 {
		t.Errorf("logged durations take %d runs, want that of the calibration", runs)
	}

	Keep(ctx)
	if _, runs := run(plain(), Options{}); runs != 1 || len(simulationsOf(ctx).held) > 0 {
		t.Errorf("%d runs after the next Keep, and %d simulations are held", runs, len(simulationsOf(ctx).held))
	}
}

func TestARunOfWhichOnlyTheDelaysAreReadServesNoOther(t *testing.T) {
	s := onLog(t, "workload.logged", "null")
	ctx, run := counting(t)
	hasty, _ := run(s, Options{OnlyDelays: true})
	Keep(ctx, hasty)
	whole, runs := run(s, Options{})
	if runs != 1 || hasty.Result.Usage != nil || whole.Result.Usage == nil {
		t.Errorf("%d runs, with the usages %v and %v", runs, hasty.Result.Usage, whole.Result.Usage)
	}
	if !reflect.DeepEqual(metrics.NewReplay(hasty.Result).Metrics, metrics.NewReplay(whole.Result).Metrics) {
		t.Error("other delays")
	}
}

func TestATimelineIsSkippedOnlyIfNoOtherStepMayReadIt(t *testing.T) {
	s := onLog(t, "workload.logged", "null")
	ctx, run := counting(t)

	trial, _ := run(s, Options{NoTimeline: true})
	if buckets := trial.Result.Timeline.Buckets(); buckets != 0 {
		t.Errorf("a lone trial has %d buckets, want 0", buckets)
	}

	Keep(ctx, trial)
	if _, runs := run(s, Options{NoTimeline: true}); runs != 0 {
		t.Errorf("an equal trial takes %d runs, want 0", runs)
	}
	whole, runs := run(s, Options{})
	if buckets := whole.Result.Timeline.Buckets(); runs != 1 || buckets == 0 {
		t.Errorf("a reader of the timeline gets %d buckets in %d runs, want some in one run", buckets, runs)
	}

	Keep(ctx)
	kept, _ := run(s, Options{NoTimeline: true, IsKept: true})
	if kept.Result.Timeline.Buckets() == 0 {
		t.Error("a simulation that is kept for later steps has no timeline")
	}
}

// periodCounter is an AllocationWatcher.
type periodCounter struct{ watched, logged int }

func (*periodCounter) Record(sim.Transition)                                          {}
func (p *periodCounter) Between(sim.View, int64, int64)                               { p.watched++ }
func (p *periodCounter) During(_, _ int64, _ func([]sim.Allocation) []sim.Allocation) { p.logged++ }
func (*periodCounter) Waited(map[int32]waitreason.Reason)                             {}

func TestAnExpectedSimulationServesAWatcherOfItsAllocations(t *testing.T) {
	ctx, run := counting(t)
	release := Expect(ctx, onLog(t, "until", "1h"))
	run(onLog(t, "until", "1h"), Options{})

	var served, repeated periodCounter
	got, runs := run(onLog(t, "until", "1h"), Options{Watcher: &served})
	if runs != 0 || served.logged == 0 || served.watched > 0 {
		t.Errorf("%d runs, %+v", runs, served)
	}

	release()
	want, runs := run(onLog(t, "until", "1h"), Options{Watcher: &repeated})
	if runs != 2 || repeated.logged > 0 || repeated.watched == 0 {
		t.Errorf("after the release: %d runs, %+v", runs, repeated)
	}
	if !reflect.DeepEqual(metrics.NewRun("", got.Result, nil), metrics.NewRun("", want.Result, nil)) {
		t.Error("the watcher has got another result, such as one that was followed past until")
	}
}

// restarter is a RestartableWatcher.
type restarter struct {
	periodCounter
	transitions sim.Transitions
	restarts    int
}

func (r *restarter) Record(x sim.Transition) { r.transitions.Record(x) }
func (r *restarter) Restart()                { *r = restarter{restarts: r.restarts + 1} }

func TestARestartableWatcherFollowsTheLoggedRun(t *testing.T) {
	for _, c := range []struct {
		pairs          []string
		runs, restarts int
	}{
		{nil, 1, 0},
		{[]string{"until", "1h"}, 2, 1},
		{[]string{"policies", "[per-pod]"}, 2, 0},
	} {
		_, run := counting(t)
		var w restarter
		got, runs := run(onLog(t, c.pairs...), Options{Watcher: &w})
		if runs != c.runs || w.restarts != c.restarts || DigestOf(w.transitions) != got.Result.Digest {
			t.Errorf("%q: %d runs and %d restarts, want %d and %d, and the transitions of one run", c.pairs, runs, w.restarts, c.runs, c.restarts)
		}
	}
}

func TestATentativeRunLeavesWhatWasForeseen(t *testing.T) {
	s := onLog(t, "workload.logged", "null")
	ctx, run := counting(t)
	defer EndSharing(ctx)
	want, _ := run(s, Options{Record: true})

	for _, limit := range []int{len(want.Transitions), len(want.Transitions) - 1} {
		recording := Options{Record: true, RecordLimit: limit}
		Keep(ctx)
		Foresee(ctx, recording, true)
		tentative, _ := run(s, Options{Tentative: true})
		Keep(ctx, tentative)

		var w periodCounter
		recording.Watcher = &w
		got, runs := run(s, recording)
		isTooLong := limit < len(want.Transitions)
		if runs != 0 || w.logged == 0 || got.Dropped != isTooLong || !isTooLong && !slices.Equal(got.Transitions, want.Transitions) {
			t.Errorf("limit %d: %d runs, %+v, %d transitions", limit, runs, w, len(got.Transitions))
		}
	}
}

func TestPodPreemptionMakesAnotherRunOnlyIfPodPrioritiesDiffer(t *testing.T) {
	for priority, want := range map[string]int{"priority: 0": 0, "priority: 1": 1, "podPriority: 1": 1, "priority: 1, podPriority: 0": 0} {
		under := func(preemption string) *scenario.Scenario {
			workload := "{jobs: [{id: a, gpus: 8, duration: 1h}, {id: b, gpus: 8, duration: 1h, " + priority + "}]}"
			return onLog(t, "workload", workload, "policies", "[{name: gang, podPreemption: '"+preemption+"'}]")
		}

		_, run := counting(t)
		run(under("off"), Options{IsKept: true})
		if _, runs := run(under("on"), Options{}); runs != want {
			t.Errorf("with %s: %d further runs, want %d", priority, runs, want)
		}
	}
}

func TestKeptReplaysOutliveTheFirstResult(t *testing.T) {
	ctx := Sharing(t.Context(), nil)
	all := simulationsOf(ctx)
	s := &simulation{later: map[int]laterReplay{1: {}}, first: &product{}}
	all.addHolder(s)

	KeepReplays(ctx, &Outcome{simulation: s})
	if s.first == nil {
		t.Error("the result is dropped while a run holds it")
	}
	all.release([]*simulation{s})
	if _, isKept := all.laterReplay(s, 1); s.first != nil || !isKept || len(all.held) != 1 {
		t.Errorf("first = %v and replay kept = %t, want only the replay", s.first, isKept)
	}
}

func TestOnlyKeptResultsOfLaterReplaysServeTheNextReader(t *testing.T) {
	const replays = 3
	for isKept, want := range map[bool]int{true: 0, false: replays - 1} {
		ctx, run := counting(t)
		s := onLog(t, "workload.models", "null")
		defer Hold(ctx, s)()
		var shown atomic.Int64
		count := func(int, *sim.Result) { shown.Add(1) }

		run(s, Options{Replays: replays, EachReplay: count, IsKept: isKept})
		if _, runs := run(s, Options{Replays: replays, EachReplay: count}); runs != want || shown.Load() != 2*replays {
			t.Errorf("kept = %t: %d further runs and %d results, want %d and %d", isKept, runs, shown.Load(), want, 2*replays)
		}
	}
}
