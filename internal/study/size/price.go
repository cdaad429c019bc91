package size

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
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
	var gpus, costs [2]float64
	for i, cluster := range []*scenario.Scenario{today, proposed} {
		byModel, err := s.meanGPUs(cluster)
		if err != nil {
			return err
		}
		for model, mean := range byModel {
			gpus[i] += mean
			if prices != nil {
				costs[i] += metrics.MonthlyCost(mean, cluster.Config.Prices.GPUHour[model])
			}
		}
	}
	if changes {
		p.MeanGPUs = gpus[:]
	}
	if prices != nil {
		p.Cost, p.Currency = new(costs[1]-costs[0]), prices.Currency
	}
	return nil
}

// meanGPUs returns, by model, the GPUs that exist on average in the window. If nodes come and go, it
// takes a run, so that they count as in the cost of any result.
func (s *search) meanGPUs(cluster *scenario.Scenario) ([]float64, error) {
	c := cluster.Config
	var gpus []float64
	for _, milli := range c.Cluster.GPUsByModel() {
		gpus = append(gpus, float64(milli)/topology.Milli)
	}
	if !scenario.DeliversOrRetires(c) {
		return gpus, nil
	}
	once := *cluster
	once.Replays = 1
	variant := &study.Variant{Load: func() (*scenario.Scenario, error) { return &once, nil }}
	outcome, _, err := s.q.evaluator.Evaluate(s.ctx, study.Trial{Variant: variant, Policy: s.label})
	if err != nil {
		return nil, err
	}
	r := outcome.Result
	window := float64(max(1, r.Window.To-r.Window.From))
	for model := range min(len(gpus), len(r.Unavailable)) {
		gpus[model] -= r.Unavailable[model][ledger.Absent].Float64() / window / topology.Milli
	}
	return gpus, nil
}
