package advise

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// trials has what a command has measured. It keeps no result of the engine, so a large log costs it little memory.
type trials struct {
	mu  sync.Mutex
	all []*measured
}

// measured has the trials of one configuration under one policy.
type measured struct {
	of *scenario.Scenario

	mu        sync.Mutex // held while it runs
	byReplays map[int]*trial
}

// entryOf compares the contents of scenarios, since two files can describe the same setup.
func (t *trials) entryOf(s *scenario.Scenario) *measured {
	t.mu.Lock()
	defer t.mu.Unlock()

	policy := s.Policies[0]
	for _, m := range t.all {
		other := m.of.Policies[0]
		isSamePolicy := other.Label == policy.Label && maps.Equal(other.Params, policy.Params)
		if isSamePolicy && study.SameInput(m.of.Config, s.Config) {
			return m
		}
	}

	m := &measured{of: s, byReplays: map[int]*trial{}}
	t.all = append(t.all, m)
	return m
}

// measure returns the trial of a scenario with one policy. It is safe for concurrent use.
func (q *Question) measure(ctx context.Context, s *scenario.Scenario, replays int) (*trial, error) {
	m := q.trials.entryOf(s)
	m.mu.Lock()
	defer m.mu.Unlock()
	if t := m.byReplays[replays]; t != nil {
		return t, nil
	}

	choices := study.Choices(s)
	isSmall := study.ForCheck.Replays(s.Config.NumJobs()) > 1
	opts := study.Options{Replays: replays, Parallel: q.Parallel, IsKept: q.KeepsRuns && isSmall}
	if first := m.byReplays[1]; first != nil {
		later, err := study.LaterReplays(ctx, s.Config, choices[0], opts)
		if err != nil {
			return nil, err
		}
		m.byReplays[replays] = first.withReplays(later)
		return m.byReplays[replays], nil
	}

	outcomes, err := study.Run(ctx, s.Config, choices, opts)
	if err != nil {
		return nil, err
	}
	m.byReplays[1] = firstTrialOf(outcomes[0])
	m.byReplays[replays] = m.byReplays[1].withReplays(outcomes[0].Replays)
	return m.byReplays[replays], nil
}

func firstTrialOf(o study.Outcome) *trial {
	o.Replays = nil
	return &trial{
		run:        *o.Measure(),
		undone:     metrics.NeverFinished(o.Result),
		deadlocks:  o.Deadlock().Mutual,
		lacksGangs: o.New().NoGangs,
		ownNotes:   o.OwnNotes(),
	}
}

// withReplays returns a copy of the trial of a first replay, with the means over that and the later ones.
func (t trial) withReplays(later []metrics.Replay) *trial {
	t.run.Metrics = slices.Clone(t.run.Metrics)
	t.run.Groups = slices.Clone(t.run.Groups)
	for i, g := range t.run.Groups {
		t.run.Groups[i].Metrics = slices.Clone(g.Metrics)
	}
	metrics.AddReplays(&t.run, later)
	return &t
}
