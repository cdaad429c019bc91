package plan

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/size"
)

// A purchase has the high end of its range meet the targets. If the simulation leaves much of the real waiting unexplained,
// that range is wide, and many of those nodes are bought for the doubt alone. The real waits after a first stage settle it.

// findFirstStage gives a plan a part of its purchase with which the expected waits meet the targets, if that spares a fifth of the purchase and two nodes.
func (s *steps) findFirstStage(ctx context.Context, p *Plan) error {
	isPlainPurchase := p.Kind == answer.Buy && p.ByOptions && len(p.Choice.Owned) <= 1 && !advise.HasQuotas(s.today)
	if !isPlainPurchase || p.DefaultTarget || p.Purchase == nil || s.lacksPendingJobs() {
		return nil
	}

	// The waits of nearby sizes differ by chance, so a search would only find the luckiest. A size of the table will do.
	most := p.Nodes.Today + min(4**p.Nodes.ToBuy/5, *p.Nodes.ToBuy-2)
	if most <= p.Nodes.Today {
		return nil
	}
	largest, err := s.asIs.answer.At(ctx, most)
	if err != nil {
		return err
	}

	listed := lists.Map(s.asIs.options[1:], func(o Option) *size.Choice { return o.choice })
	for _, c := range append(listed, largest) {
		if c.Point().Nodes() <= most && s.isExpectedToMeet(c.Point()) {
			p.FirstStage = s.optionOf(c)
			break
		}
	}
	return nil
}

func (s *steps) isExpectedToMeet(point *size.Point) bool {
	misses := func(t size.Target) bool {
		seconds, isFinite := point.Expected(t.Metric)
		return !isFinite || !t.Meets(metrics.Values{{Name: t.Metric, Number: seconds}})
	}
	return !point.Overloaded && !point.Excluded && !slices.ContainsFunc(s.targets, misses)
}
