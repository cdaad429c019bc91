package size

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// price fills in what the recommended cluster has and costs more than today's.
func (s *search) price(p *Purchase, today *scenario.Scenario) error {
	prices, changes := today.Config.Prices, scenario.DeliversOrRetires(today.Config)
	if prices == nil && !changes {
		return nil
	}
	proposed, err := s.q.withNodes(p.Today + p.Difference)
	if err != nil {
		return err
	}
	var period metrics.Bill
	if changes { // the period matters, and takes a run
		once := *today
		once.Replays = 1
		variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return &once, nil }}
		outcome, _, err := s.q.evaluator.Evaluate(s.ctx, study.Trial{Variant: variant, Policy: s.label})
		if err != nil {
			return err
		}
		period = metrics.BillOf(outcome.Result)
	}
	before := metrics.OwnedBetween(today.Config, period.From, period.To)
	after := metrics.OwnedBetween(proposed.Config, period.From, period.To)
	if changes {
		p.MeanGPUs = []float64{before.GPUs, after.GPUs}
	}
	if prices != nil {
		p.Cost, p.Currency = new((after.PerHour-before.PerHour)*metrics.HoursOfMonth), prices.Currency
	}
	return nil
}
