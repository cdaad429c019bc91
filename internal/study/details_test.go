package study

import (
	"context"
	"errors"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

func TestOnlyTheUnreadDetailsGetNoRuns(t *testing.T) {
	var runs atomic.Int32
	ctx := Without(Sharing(t.Context(), func(Finished) { runs.Add(1) }), UnneededOptions)
	choices := choose(t, three...)
	choices[0].Detail, choices[1].Detail = UnneededOptions, SlowerWhatIfs

	never := func([]Outcome, int) bool { return false }
	outcomes, err := Run(ctx, deadlockConfig(t), choices, Options{Replays: 2, RunsOnce: never})
	if err != nil {
		t.Fatal(err)
	}
	lacks := lists.Map(outcomes, func(o Outcome) bool { return o.Measure().LacksFigures })
	if want := []bool{true, false, false}; !slices.Equal(lacks, want) || runs.Load() != 4 {
		t.Errorf("lack figures = %v after %d runs, want %v after 4", lacks, runs.Load(), want)
	}

	made := errors.New("made")
	for detail, want := range map[Detail]error{UnneededOptions: nil, SlowerWhatIfs: made} {
		if got := detail.Make(ctx, func() error { return made }); !errors.Is(got, want) {
			t.Errorf("detail %d: Make = %v, want %v", detail, got, want)
		}
	}
}

func TestParallelReadersShareOneMeasurementAndCannotChangeIt(t *testing.T) {
	s := onLog(t, "prices", "{gpuHour: {default: 1}}")
	ctx, run := counting(t)
	first, _ := run(s, Options{})
	Keep(ctx, first)
	second, _ := run(s, Options{})
	if first.measurement == nil || first.measurement != second.measurement {
		t.Fatal("two outcomes of one simulation have measurements of their own")
	}

	err := Each(ctx, 4, 0, func(context.Context, int) error {
		own := second.FirstReplay(nil)
		own.Metrics[0].Number++
		own.Groups[0].Metrics[0].Number++
		clear(own.Cost.Causes)
		return nil
	})
	if got, want := first.FirstReplay(nil), metrics.NewRun(first.Label, first.Result, nil); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("figures = %+v (%v), want %+v", got, err, want)
	}
}

func TestExtendedFiguresAreThoseOfANewMeasurement(t *testing.T) {
	failing := onLog(t, "policies", "[per-pod, gang, backfill]", "failures", "{meanUptime: 1d, meanRepair: 10m}", "prices", "{gpuHour: {default: 1}}")
	for _, outcomes := range [][]Outcome{runAll(t, Options{}, three...), runScenario(t, failing, Options{})} {
		for i, totals := range Extend(resultsOf(outcomes)) {
			o := &outcomes[i]
			if diff := cmp.Diff(metrics.NewRun(o.Label, o.Result, totals), o.FirstReplay(totals)); diff != "" {
				t.Errorf("%s: the figures differ (-new, +extended):\n%s", o.Label, diff)
			}
		}
	}
}

func TestTheRunsBesideATrialGetItsScenarioAndCanFailIt(t *testing.T) {
	s := onLog(t)
	failed := errors.New("failed")
	for _, parallel := range []int{1, 2} {
		trial := Trial{Variant: &Variant{Load: func() (*scenario.Scenario, error) { return s, nil }}, Policy: "backfill", ParallelReplays: parallel}
		var label string
		trial.Beside = func(_ context.Context, own *scenario.Scenario) error {
			label = own.Policies[0].Label
			return failed
		}
		if _, _, err := EvaluatorOf(s).Evaluate(t.Context(), trial); !errors.Is(err, failed) || label != "backfill" {
			t.Errorf("%d at once: error = %v under %q, want that of the task under backfill", parallel, err, label)
		}
	}
}
