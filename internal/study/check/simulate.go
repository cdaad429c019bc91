package check

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"sync"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/sim"
)

// cell identifies one run by scenario, policy and seed.
type cell struct {
	e      *entry
	policy int
	seed   int
}

// simulate runs the scenarios that have a baseline for their seeds, or all for an update.
func (c *corpus) simulate(ctx context.Context, o Options) error {
	var cells []cell
	for _, e := range c.entries {
		if !o.Update && !e.hasSeedsOfBaseline() {
			continue
		}
		for p := range e.policies {
			for s := range e.seeds {
				cells = append(cells, cell{e, p, s})
			}
		}
	}
	parallelReplays := 1
	if len(cells) == 1 {
		parallelReplays = o.Parallel
	}

	var mu sync.Mutex
	done := 0
	err := study.Each(ctx, len(cells), o.Parallel, func(ctx context.Context, i int) error {
		err := cells[i].simulate(ctx, parallelReplays)
		if err != nil {
			err = fmt.Errorf("%s: %w", filepath.ToSlash(cells[i].e.file), err)
		}
		mu.Lock()
		defer mu.Unlock()
		if done++; o.Progress != nil {
			o.Progress(done, len(cells))
		}
		return err
	})
	if err != nil {
		return err
	}
	return c.resolveNamed(len(o.Scenarios) == 0)
}

// judgedReplays returns the number of replays that the outcome rests on: those that an update begins with, or those
// that the baseline has. It is 1 if none are kept. base may be nil.
func (e *entry) judgedReplays(base *basePolicy) int {
	switch {
	case e.options.Update && e.hasLog():
		return cmp.Or(e.scenario.Replays, reviewReplays)
	case e.options.Update:
		return max(1, e.scenario.Replays)
	case e.options.ByOutcome && base != nil:
		return max(1, len(base.ReplayDigests)/len(e.seeds))
	}
	return 1
}

func (e *entry) hasLog() bool { return e.scenario.Parsed().Workload.Trace != nil }

// wideSpread is the ratio of the longest to the shortest delay of some replays, above which their range hides a harmful change.
const wideSpread = 1.25

// needsMoreReplays reports whether an update must record decidingReplays of a run, because the first few spread widely.
// The ranking pairs the replays only of a single seed, so more would not help a scenario with several.
func (e *entry) needsMoreReplays(r *runResult) bool {
	isOurChoice := e.options.Update && e.hasLog() && e.scenario.Replays == 0
	if !isOurChoice || len(e.seeds) > 1 {
		return false
	}
	return spreadsWidely(r.replayed)
}

// spreadsWidely reports whether a delay differs much between the replays of a run, which must have several.
func spreadsWidely(r *metrics.Run) bool {
	return slices.ContainsFunc([]string{metrics.JobDelay, metrics.WorkDelay}, func(metric string) bool {
		delays := lists.Map(r.Replays, func(replay metrics.Replay) float64 {
			seconds, _ := replay.Metrics.Get(metric)
			return seconds
		})
		shortest, longest := slices.Min(delays), slices.Max(delays)
		return longest > wideSpread*shortest && ranking.FarApart(shortest, longest)
	})
}

// simulate locates any divergence immediately, so that only an update retains transitions.
func (c *cell) simulate(ctx context.Context, parallel int) error {
	e, p := c.e, &c.e.policies[c.policy]
	base := p.base
	out := &p.runs[c.seed]
	first, err := c.replay(ctx, e.judgedReplays(base), parallel)
	if err == nil && e.needsMoreReplays(out) {
		first, err = c.replay(ctx, decidingReplays, parallel)
	}
	if err != nil {
		return err
	}

	differs := base != nil && base.Digests[c.seed] != out.measured.Digest
	if e.options.Update || e.options.ByOutcome && differs {
		if err := c.repeat(ctx, first); err != nil {
			return err
		}
	}
	if base == nil || e.hasOtherDemand() { // the stored transitions may be those of other jobs
		return nil
	}

	was, err := findLog(e.record, base.Label, e.seeds[c.seed], base.Digests[c.seed])
	if differs && err == nil {
		out.divergence = gate.NewDivergence(e.configs[c.seed], e.seeds[c.seed], was.transitions, first.Transitions)
	}
	switch {
	case !e.options.ByOutcome:
	case out.replayed != nil:
		out.baseJobs = was.unpack(base.digestsOf(c.seed), out.jobs[0])
	case !differs:
		out.baseJobs = out.jobs
	case err == nil:
		out.baseJobs = [][]compare.Job{compare.JobsOfTransitions(was.transitions, first.Result, false)}
	}
	return nil
}

// replay runs the cell, and fills in its result but for what the baseline adds. The metrics are those of the scenario's
// own replays, however many the outcome takes, so that a check by metrics needs no others.
func (c *cell) replay(ctx context.Context, judged, parallel int) (*study.Outcome, error) {
	e, p, cfg := c.e, &c.e.policies[c.policy], c.e.configs[c.seed]
	own := max(1, e.scenario.Replays)
	out := &p.runs[c.seed]

	options := study.Options{Record: true, Parallel: parallel, Replays: max(own, judged)}
	if judged > 1 {
		options.EachReplay, out.jobs = collectJobs(cfg, judged)
	}
	outcomes, err := study.Run(ctx, study.WithSameCopies(cfg), []study.Choice{p.choice}, options)
	if err != nil {
		return nil, err
	}
	first := &outcomes[0]

	measure := func(replays int) *metrics.Run {
		run := first.FirstReplay(nil)
		run.Policy = p.Label
		metrics.AddReplays(&run, first.Replays[:replays-1])
		return &run
	}
	out.transitions = len(first.Transitions)
	out.measured = measure(own)
	out.notes, out.setup = first.OwnNotes(), first.Setup
	if e.options.Update {
		out.log = first.Transitions
	}
	if judged > 1 {
		out.replayed = measure(judged)
		out.replayed.Setup = p.choice.Setup
	} else if e.options.ByOutcome {
		out.jobs = [][]compare.Job{compare.JobsOfTransitions(first.Transitions, first.Result, true)}
	}
	return first, nil
}

// collectJobs returns a study.Options.EachReplay that fills in the jobs of the first replays.
func collectJobs(cfg *sim.Config, replays int) (each func(int, *sim.Result), jobs [][]compare.Job) {
	jobsOf := compare.JobsOfReplays(cfg)
	jobs = make([][]compare.Job, replays)
	return func(replay int, r *sim.Result) {
		if replay < replays {
			jobs[replay] = jobsOf(r)
		}
	}, jobs
}

// repeat refuses a policy whose second run differs, because its checks would pass or fail at random.
func (c *cell) repeat(ctx context.Context, first *study.Outcome) error {
	again, err := study.Run(ctx, c.e.configs[c.seed], []study.Choice{first.Choice}, study.Options{Parallel: 1})
	if err != nil || again[0].Result.Digest == first.Result.Digest {
		return err
	}
	return fmt.Errorf("policy %s is not deterministic: two runs with seed %d differ; it must not depend on the order of a map, "+
		"a clock, unseeded random numbers or state that its runs share", first.Label, c.e.seeds[c.seed])
}
