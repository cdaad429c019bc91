package loops

import (
	"context"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// Remedy returns the first setting under which no replay of a scenario has a notable loop, and no more work stays undone. The
// scenario has one policy, and run is its result over some replays. The remedy is nil if that run has no notable loop, and it has
// no Action if no setting ends the loop. The error is that of a run.
func Remedy(ctx context.Context, s *scenario.Scenario, run *metrics.Run, parallel int) (*metrics.LoopRemedy, error) {
	if !run.Loop.IsNotable() {
		return nil, nil
	}

	before := delaysOf(run)
	for _, setting := range settings {
		changed := setting.applyTo(s)
		if changed == nil {
			continue
		}

		// 1. A loop is slow to simulate, so the first replay stops as soon as it has one.
		hasLoop, err := loopsInFirstReplay(ctx, changed)
		if err != nil {
			return nil, err
		}
		if hasLoop {
			continue
		}

		// 2. Whether jobs meet in a loop can be chance, so the setting gets as many replays as the run had.
		options := study.Options{Replays: len(run.Replays), Parallel: parallel, NoTimeline: true, OnlyDelays: true}
		outcomes, err := study.Run(ctx, changed.Config, study.Choices(changed), options)
		if err != nil {
			return nil, err
		}
		tried := outcomes[0].Measure()
		after := delaysOf(tried)
		const rounding = 1 + 1e-12
		leavesMoreUndone := before != metrics.Delays{} && after.UndoneGPUHours > before.UndoneGPUHours*rounding
		if !tried.Loop.IsNotable() && !leavesMoreUndone {
			return &metrics.LoopRemedy{Action: setting.action, Cost: setting.cost, Before: before, After: after}, nil
		}
	}
	return &metrics.LoopRemedy{}, nil
}

// delaysOf returns zero for a run that ends too early for its delays or its undone work.
func delaysOf(run *metrics.Run) metrics.Delays {
	values := metrics.RankedValues(run)
	if _, isKnown := values.Get(metrics.UndoneWork); !isKnown {
		return metrics.Delays{}
	}
	return metrics.DelaysOf(values)
}

func loopsInFirstReplay(ctx context.Context, s *scenario.Scenario) (bool, error) {
	own, stop := context.WithCancel(ctx)
	defer stop()

	w := &watcher{stop: stop}
	_, err := study.Run(own, s.Config, study.Choices(s), study.Options{Watcher: w, NoTimeline: true, OnlyDelays: true})
	if w.hasLoop {
		return true, ctx.Err()
	}
	return false, err
}

// A watcher stops a run at its first notable loop.
type watcher struct {
	stop    context.CancelFunc
	hasLoop bool
}

// Record implements study.Watcher.
func (*watcher) Record(sim.Transition) {}

// Between implements study.Watcher.
func (w *watcher) Between(v sim.View, _, _ int64) {
	if !w.hasLoop && v.LoopNanos() >= metrics.NotableLoopSeconds*1e9 {
		w.hasLoop = true
		w.stop()
	}
}
