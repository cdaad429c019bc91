package steps

import (
	"context"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// CompleteComparison serves several policies without steps. It marks today's, and stores each packed row with its policy.
// The error is that of a run.
func CompleteComparison(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, replays int) error {
	if len(outcomes) < 2 || s.Parsed().Steps {
		return nil
	}
	today := s.Today()
	for _, o := range outcomes {
		o.Setup.IsToday = today.IsKnown() && o.Label == today.Policy
	}
	for _, i := range ToPack(s) {
		packed, err := RunAlone(ctx, WithPacking(s, s.Policies[i]), replays)
		if err != nil {
			return err
		}
		outcomes[i].Packed = packed
	}
	return nil
}

// withPackedRow measures an outcome that CompleteComparison has completed.
func withPackedRow(o study.Outcome) metrics.Run {
	run := o.Measure()
	run.Packed = o.Packed
	return *run
}

// ToPack returns the positions of the policies that CompleteComparison repeats with packing.
func ToPack(s *scenario.Scenario) (positions []int) {
	if len(s.Policies) < 2 || !LeavesPackingOpen(s) || VariesPacking(s.Policies) {
		return nil
	}
	for i, p := range s.Policies {
		if p.Placement() == "spreads" {
			positions = append(positions, i)
		}
	}
	return positions
}

// LeavesPackingOpen reports whether packing can change a scenario's runs, and neither the user nor the steps have settled it.
func LeavesPackingOpen(s *scenario.Scenario) bool {
	return !s.Parsed().Steps && !s.StatesPacking() && len(s.Config.Cluster.Nodes) > 1 && !study.PodsFillNodes(s.Config)
}

// VariesPacking reports whether one scheduler both packs and spreads among some policies. Packing is then the question itself.
func VariesPacking(compared []scenario.PolicyChoice) bool {
	placements := map[string]string{}
	for _, p := range compared {
		earlier, isKnown := placements[p.Name]
		if isKnown && earlier != p.Placement() {
			return true
		}
		placements[p.Name] = p.Placement()
	}
	return false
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
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Replays: replays, NoTimeline: true})
	if err != nil {
		return nil, err
	}
	return outcomes[0].Measure(), nil
}
