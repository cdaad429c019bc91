package check

import (
	"context"
	"fmt"
	"path/filepath"
	"sync"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/report"
)

// Options configure Run. The zero value checks the whole corpus.
type Options struct {
	Update    bool     // rewrite the baselines from this run
	Scenarios []string // names; empty means all
	Parallel  int      // concurrent runs; 0 means one per processor
	Version   string   // of gangplan

	ByOutcome       bool // judge by compare.Outcome, and by a metric only if a rule names it
	Protected       []compare.Protection
	AllowUnmodelled bool // a change that the runs cannot show does not fail the gate
	Strict          bool // in a review, routine and untested changes fail too

	// Load reads a scenario, with a checksum of each setting that its runs cannot show. Nil means scenario.Load.
	Load func(name string) (s *scenario.Scenario, untested map[string]string, err error)

	Progress func(done, all int) // called after each run, never concurrently; may be nil
}

// Run simulates every scenario, policy and seed of a corpus, and compares the results with the
// baselines or updates them. The report does not depend on parallelism.
//
// The error is a decode.Errors for an invalid file, a *study.InternalError, or ctx's error. After
// an error the baselines are unchanged, unless it says that some were already replaced.
func Run(ctx context.Context, dir string, o Options) (*gate.Report, error) {
	c, err := open(dir, &o)
	if err != nil {
		return nil, err
	}
	if err := checkProtected(o.Protected, c.configs()...); err != nil {
		return nil, err
	}
	if o.Update {
		return c.update(ctx, o)
	}
	if err := c.simulate(ctx, o); err != nil {
		return nil, err
	}
	g := &gate.Report{Version: o.Version, Corpus: filepath.ToSlash(dir), ByOutcome: o.ByOutcome}
	for _, e := range c.entries {
		g.Scenarios = append(g.Scenarios, e.compare(filepath.ToSlash(dir), o.Version))
	}
	for _, name := range c.orphans {
		g.Scenarios = append(g.Scenarios, gate.Scenario{Name: name, File: filepath.ToSlash(filepath.Join(dir, name+baselineSuffix)),
			Problem: fmt.Sprintf("the baseline has no scenario %s%s; gangplan check %s --update removes it", name, scenarioSuffix, filepath.ToSlash(dir))})
	}
	g.Finish()
	return g, nil
}

// cell identifies one run by scenario, policy and seed.
type cell struct {
	e      *entry
	policy int
	seed   int
}

// simulate runs the scenarios that have a comparable baseline, or all for an update.
func (c *corpus) simulate(ctx context.Context, o Options) error {
	var cells []cell
	for _, e := range c.entries {
		if !o.Update && e.problem() != "" {
			continue
		}
		for p := range e.policies {
			for s := range e.seeds {
				cells = append(cells, cell{e, p, s})
			}
		}
	}
	var mu sync.Mutex
	done := 0
	err := study.Each(ctx, len(cells), o.Parallel, func(ctx context.Context, i int) error {
		err := cells[i].simulate(ctx, o.Update)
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

// simulate locates any divergence immediately, so that only an update retains transitions.
func (c *cell) simulate(ctx context.Context, update bool) error {
	p := &c.e.policies[c.policy]
	outcomes, err := study.Run(ctx, c.e.configs[c.seed], []study.Choice{p.choice}, study.Options{Record: true, Parallel: 1, Replays: c.e.scenario.Replays})
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.ToSlash(c.e.file), err)
	}
	r, ts := outcomes[0].Result, outcomes[0].Transitions
	measured := report.NewRun(p.Label, r, nil)
	metrics.AddReplays(&measured, outcomes[0].Replays)
	out := &p.runs[c.seed]
	*out = runResult{transitions: len(ts), measured: &measured}
	if update {
		out.log = ts
	}
	base := c.e.baseline.base(p.Label)
	if c.e.options.ByOutcome {
		out.jobs = compare.JobsOfTransitions(ts, r, true)
	}
	if base == nil || c.e.problem() != "" {
		return nil
	}
	if base.Digests[c.seed] == measured.Digest {
		out.baseJobs = out.jobs
		return nil
	}
	if was, err := findLog(c.e.record, p.Label, c.e.seeds[c.seed], base.Digests[c.seed]); err == nil {
		out.divergence = gate.NewDivergence(c.e.configs[c.seed], c.e.seeds[c.seed], was.transitions, ts)
		if c.e.options.ByOutcome {
			out.baseJobs = compare.JobsOfTransitions(was.transitions, r, false)
		}
	}
	return nil
}
