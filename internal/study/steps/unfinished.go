package steps

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/policies"
)

// This file marks the what-ifs as details, and then makes as much of their runs as the answer needs. If the command reads all details,
// every run is finished from the start, and nothing is left to do here.

// markDetails takes the choices of allChoices, and the options with which they will run.
func markDetails(s *scenario.Scenario, choices []study.Choice, opts study.Options) {
	// The changes to kube-scheduler lead to Kueue, so its steps and its choice need the very runs of the other policies.
	today := s.Today()
	if !today.IsKnown() || today.Policy == "per-pod" {
		return
	}

	// A ceiling bounds only one replay, and not the mean of several.
	runOnce := opts.Replays <= 1 || opts.SkipsReplays && !isOwnPolicy(today.Policy)
	mayStop := runOnce && study.TakesCeiling(s.Config)

	for i := range choices {
		c := &choices[i]
		isWhatIf := i < len(s.Policies) && c.Label != today.Policy
		if isWhatIf && mayStop && slices.Contains(policies.Builtin(), s.Policies[i].Declaration) { // the run of a user's policy can add warnings
			c.Detail = study.SlowerWhatIfs
		}
	}
}

// settleWhatIfs runs the what-ifs that lack figures, and stops those that cannot appear in the answer.
func (c *Comparison) settleWhatIfs(ctx context.Context, opts study.Options) error {
	// 1. Run each until it cannot beat the recommended row.
	compared := c.steps()
	isWhatIf := func(o *study.Outcome) bool {
		return o.Detail == study.SlowerWhatIfs && slices.Contains(compared.WhatIfLabels(), o.Label)
	}
	bounded := opts
	if seconds := math.Ceil(compared.CeilingOfWhatIfs()); seconds < math.MaxInt64/float64(time.Second) {
		bounded.Ceiling = time.Duration(seconds) * time.Second
	}
	if err := finish(ctx, c.scenario, c.all, isWhatIf, bounded); err != nil {
		return err
	}

	// 2. If one of them does, the table shows them all.
	if after := c.steps(); after != nil && !after.BriefQuotesWhatIfs() {
		return nil
	}
	return finish(ctx, c.scenario, c.all, isWhatIf, opts)
}

// finish runs some of the outcomes that lack figures. One that reaches the ceiling of the options stays as it is.
func finish(ctx context.Context, s *scenario.Scenario, all []study.Outcome, isNeeded func(*study.Outcome) bool, opts study.Options) error {
	earlier := slices.Clone(all)
	runsOnce := opts.RunsOnce
	opts.RunsOnce = func(own []study.Outcome, _ int) bool { return runsOnce(slices.Concat(own, earlier), 0) }

	return study.Each(ctx, len(all), opts.Parallel, func(ctx context.Context, i int) error {
		if all[i].HasFigures() || !isNeeded(&all[i]) {
			return nil
		}

		needed := all[i].Choice
		needed.Detail = 0
		own, err := study.Run(ctx, s.Config, []study.Choice{needed}, opts)
		if errors.Is(err, study.ErrAboveCeiling) {
			return nil
		}
		if err == nil {
			all[i] = own[0]
		}
		return err
	})
}

func lacksFigures(all []study.Outcome) bool {
	return lists.Find(all, func(o *study.Outcome) bool { return !o.HasFigures() }) != nil
}
