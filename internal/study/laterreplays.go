package study

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
)

// LaterReplays returns the replays of a choice after the first, up to Options.Replays in all. It serves a caller that has
// measured the first one and dropped its result, and that may have made some later ones. The error is as for Run.
func LaterReplays(ctx context.Context, cfg *sim.Config, c Choice, made []metrics.Replay, opts Options) ([]metrics.Replay, error) {
	if err := limits.Runs.Check(int64(opts.Replays)); err != nil {
		return nil, fmt.Errorf("the replays make %w", err)
	}

	all := simulationsOf(ctx)
	r := request{all: all, config: cfg, choice: c, opts: &opts}
	r.simulation = all.hold(cfg, c, extras{})
	defer all.release([]*simulation{r.simulation})

	later := make([]metrics.Replay, max(1, opts.Replays)-1)
	from := copy(later, made)
	err := Each(ctx, len(later)-from, opts.Parallel, func(ctx context.Context, i int) (err error) {
		later[from+i], err = r.later(ctx, from+i+1)
		return err
	})
	return later, err
}

// LaterResult makes one later replay of a scenario's first policy, counted from 1, for a caller that measures its jobs.
func LaterResult(ctx context.Context, s *scenario.Scenario, replay int) (measured metrics.Replay, result *sim.Result, err error) {
	opts := Options{EachReplay: func(_ int, r *sim.Result) { result = r }}
	all := simulationsOf(ctx)
	r := request{all: all, config: s.Config, choice: Choices(s)[0], opts: &opts}
	r.simulation = all.hold(r.config, r.choice, extras{})
	defer all.release([]*simulation{r.simulation})

	measured, err = r.later(ctx, replay)
	return measured, result, err
}
