package record

import (
	"context"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// RunAsItWas returns the scenario and the run that can be compared with the log, given a run of today's cluster under one of its
// policies. Those are the arguments themselves, unless the cluster has changed during the log. The error is that of a run.
func RunAsItWas(ctx context.Context, s *scenario.Scenario, today *metrics.Run) (*scenario.Scenario, *metrics.Run, error) {
	was := s.AsItWas()
	if was == s || !Exists(s) {
		return s, today, nil
	}
	own := new(*was)
	if unknown := own.Select([]string{today.Policy}); unknown != nil { // only an axis defines that policy
		return s, today, nil
	}
	outcomes, err := study.Run(ctx, own.Config, study.Choices(own)[:1], study.Options{Replays: max(1, len(today.Replays)), NoTimeline: true})
	if err != nil {
		return nil, nil, err
	}
	return was, outcomes[0].Measure(), nil
}
