package plan

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// refusalOf words the obstacle of a plan that cannot tell.
func (s *steps) refusalOf(p *Plan) *size.Refusal {
	if s.asIs != nil && s.asIs.result.Obstacle == p.Obstacle {
		return s.asIs.result.Refusal
	}

	r := &size.Refusal{Obstacle: p.Obstacle}
	switch p.Obstacle {
	case size.DoubtfulLoad:
		if s.all.advice.Record.NeverRun() != nil {
			r = size.RefusalOfReplay()
			r.Obstacle = p.Obstacle
			return r
		}
		return size.RefusalOfLoad(record.Doubts(s.today))
	case size.UnexplainedWaits:
		return size.UnexplainedBy(p.Record)
	case Unconfirmed:
		r.Because, r.More = "no size meets the target once the recorded waits are taken into account", p.unconfirmedSentences()
	case NoPrice:
		r.Because, r.Remedy = "the owned nodes have no price to weigh against the rented ones", "State it with --price, for one GPU and one hour"
	case UnknownOutcomes:
		because, remedy := s.all.advice.WhyUnranked()
		r.Because, r.More = because, []string{remedy}
	default:
		curve := cmp.Or(s.withChanges, s.asIs).result.Curve
		largest := pointOf(&curve[len(curve)-1], p.Metric)
		r.Because = "no change and no size up to " + text.Count(largest.Nodes, "node") + " meets the target"
		outcome := p.estimate(p.Metric, answer.Value{}, largest.wait())
		outcome.Where = "on those nodes"
		r.More = []string{outcome.String()}
	}
	return r
}

// unconfirmedSentences give the wait that the record leaves.
func (p *Plan) unconfirmedSentences() []string {
	lowest := p.lowestWait()
	if lowest <= p.Bound {
		return nil
	}
	return []string{fmt.Sprintf("No size is expected to bring the %s below %s.", metrics.Title(p.Metric), tableprint.Rounded(lowest))}
}
