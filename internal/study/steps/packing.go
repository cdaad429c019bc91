package steps

import (
	"context"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// addPackedRivals runs the ranking.RivalsToPack of a comparison without steps with packing, and stores each run with its policy.
func addPackedRivals(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	spreads := func(p scenario.PolicyChoice) bool { return p.Placement() == "spreads" }
	if len(outcomes) < 2 || !slices.ContainsFunc(s.Policies, spreads) {
		return nil
	}

	candidates := lists.Map(outcomes, func(o study.Outcome) ranking.Candidate { return *candidateOf(o) })
	for _, rival := range ranking.RivalsToPack(ranking.RankWith(candidates, nil)) {
		at := slices.IndexFunc(outcomes, func(o study.Outcome) bool { return o.Label == rival.Name })
		packed := WithPacking(s, s.Policies[at])
		if slices.ContainsFunc(s.Policies, func(p scenario.PolicyChoice) bool { return isSamePolicy(p, packed.Policies[0]) }) {
			continue // the scenario has that row under another label
		}

		run, err := RunAlone(ctx, packed, opts.Replays)
		if err != nil {
			return err
		}
		outcomes[at].Packed = run
		candidates[at].Runs[0].Packed = run
		if ranking.RankWith(candidates, nil).Packing.ExplainsLead() {
			break
		}
	}
	return nil
}

func isSamePolicy(a, b scenario.PolicyChoice) bool {
	return a.Name == b.Name && maps.Equal(a.Declaration.Complete(a.Params), b.Declaration.Complete(b.Params))
}

// WithPacking returns a scenario with one of its policies alone, which packs.
func WithPacking(s *scenario.Scenario, p scenario.PolicyChoice) *scenario.Scenario {
	p.Params, _ = p.Declaration.Packed(p.Params) // so that SetPacking overrules no choice of the user's
	packed := *s
	packed.Policies = []scenario.PolicyChoice{p}
	packed.SetPacking()
	return &packed
}

// RunAlone runs a scenario with one policy, as a row that is stored with other results.
func RunAlone(ctx context.Context, s *scenario.Scenario, replays int) (*metrics.Run, error) {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Replays: replays})
	if err != nil {
		return nil, err
	}
	return outcomes[0].Measure(), nil
}
