package gangplan

import (
	"context"
	"errors"
	"path/filepath"
	"sync"

	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/run"
	"github.com/gangplan/gangplan/internal/study/site"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// Scenario is a validated scenario with its jobs. Runs only read it, so they may be concurrent.
type Scenario struct {
	loaded   scenario.Scenario
	dir      string // at which its relative paths start
	expanded func() *sim.Config
}

// Load reads a scenario file and the files that it names, relative to its folder. The error lists
// each problem with its file, line and column.
func Load(path string) (*Scenario, error) {
	f, err := file.Load(path)
	if err != nil {
		return nil, err
	}
	dir, log := filepath.Dir(path), &workload.Traces{}
	f, err = manifests.Expand(quickstart.Complete(f, dir, log), dir)
	if err != nil {
		return nil, err
	}
	s, err := scenario.ResolveSharing(f, dir, log)
	if err != nil {
		return nil, err
	}
	return &Scenario{*s, dir, sync.OnceValue(s.Config.Expanded)}, nil
}

// Config returns the engine's input, for sim.New or policytest.Check. Do not modify it. Unlike
// Run, it puts all jobs into a slice.
func (s *Scenario) Config() *sim.Config {
	if s.expanded == nil {
		return nil
	}
	return s.expanded()
}

// settled returns the scenario with the start and the settings that its log shows. A single policy is today's scheduler.
func (s *Scenario) settled(ctx context.Context, policies []string) (scenario.Scenario, error) {
	if !s.loaded.Parsed().IsOpen() {
		today, err := site.AsToday(&s.loaded)
		if err != nil {
			return scenario.Scenario{}, err
		}
		return *today, nil
	}
	options := site.Options{Scenario: s.loaded.Parsed(), Changes: &quickstart.Changes{}, Dir: s.dir, Purpose: site.Purpose{Infers: true}}
	if len(policies) == 1 && policies[0] != "all" {
		options.Policy = policies[0]
	}
	today, err := site.Settle(ctx, options)
	if err != nil {
		return scenario.Scenario{}, err
	}
	resolved, err := today.Scenario()
	if err != nil {
		return scenario.Scenario{}, err
	}
	return *resolved, nil
}

// Run simulates the scenario under the named policies, or under its own if none is named. A name
// is a label of the scenario or a registered policy. Verdicts such as a deadlock are part of the
// result. Run fails on an unknown name, if ctx ends, or if a policy panics or breaks an invariant.
//
// The digests equal those of `gangplan run`, but that command does more. Run simulates each policy
// once unless the scenario has `replays`, and it does not set a what-if, such as an outage, against today.
func Run(ctx context.Context, s *Scenario, policies ...string) (*report.Document, error) {
	if s == nil || s.loaded.Config == nil {
		return nil, errors.New("gangplan: Run needs a scenario from Load")
	}
	selected, err := s.settled(ctx, policies)
	if err != nil {
		return nil, err
	}
	if len(policies) > 0 {
		if err := selected.Select(policies); err != nil {
			return nil, err
		}
	}
	options := study.Options{Replays: selected.Replays}
	compared, err := steps.Run(ctx, &selected, options)
	if err == nil {
		err = compared.SettleDoubts(ctx, options)
	}
	if err != nil {
		return nil, err
	}
	outcomes := compared.Stored()
	if err := run.ReplayPast(ctx, &selected, outcomes); err != nil {
		return nil, err
	}
	d := run.Complete(&selected, outcomes, nil)
	if err := run.Test(ctx, &selected, outcomes, d, run.Tested{Choice: compared.Choice}); err != nil {
		return nil, err
	}
	return d, nil
}
