package record

import (
	"cmp"
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// CapDelays is what maxTime does to the work delay of one cluster. A cap shortens the first waits, which a target bounds, so an
// answer without these figures would show only its gain. A delay is nil if jobs that never finish would decide it.
type CapDelays struct {
	Nodes          int            `json:"nodes"`
	WithSeconds    *float64       `json:"work_delay_seconds"`
	WithoutSeconds *float64       `json:"work_delay_without_seconds"`
	Stopped        metrics.Capped `json:"stopped"`
}

// CapDelaysOf runs the first policy of a scenario with and without its cap. It returns nil if there is none. The error is that of a run.
func CapDelaysOf(ctx context.Context, s *scenario.Scenario) (*CapDelays, error) {
	if s.Parsed().MaxTime == 0 {
		return nil, nil
	}
	uncapped, err := ScenarioWith(s, "maxTime", "null")
	if err != nil {
		return nil, err
	}

	var sides []ranking.EffectSide
	for _, side := range []*scenario.Scenario{s, uncapped} {
		outcome, err := replay(ctx, side, s.Config.Feedback, cmp.Or(s.Replays, study.UsualReplays))
		if err != nil {
			return nil, err
		}
		sides = append(sides, ranking.SideOf("", &ranking.Candidate{Runs: []*metrics.Run{outcome.Measure()}}))
	}
	return &CapDelays{s.Nodes(), sides[0].WorkDelaySeconds, sides[1].WorkDelaySeconds, *sides[0].Setup.Runs[0].Capped}, nil
}

// Notes has the sentences that follow a headline. It returns nil for nil.
func (d *CapDelays) Notes(isOfLog bool) notice.List {
	switch {
	case d == nil:
		return nil
	case d.Stopped.Jobs == 0:
		return notice.List{notice.Doubt(notice.CapCost, "%s", d.Stopped.Sentence(isOfLog))}
	}

	with := ranking.EffectSide{WorkDelaySeconds: d.WithSeconds}.DelayText()
	without := ranking.EffectSide{WorkDelaySeconds: d.WithoutSeconds}.DelayText()
	return notice.List{notice.Doubt(notice.CapCost, "On %s, the work delay is %s with the cap, and %s without it.", text.Count(d.Nodes, "node"), with, without)}
}
