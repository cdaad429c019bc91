package backtest

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// leastGain is the factor by which quotas must lower the error of the first part. Less can be chance.
const leastGain = 1.02

// Run backtests an evaluator's scenario. selectPolicy leaves a scenario the one
// policy that its cluster ran. Run fails if the log lacks recorded waits in one of its two parts.
func Run(ctx context.Context, evaluator *study.Evaluator, selectPolicy func(s *scenario.Scenario) error) (*Report, error) {
	f := evaluator.Base
	if field := changedDemand(f); field != "" {
		return nil, fmt.Errorf("backtest: %s changes the jobs, so the recorded waits are not theirs: expected the log as it was", field)
	}
	load := func(overrides []file.Override) (*variant, error) {
		s, parsed, err := evaluator.Resolve(overrides)
		if err != nil {
			return nil, err
		}
		return &variant{scenario: s, file: parsed}, selectPolicy(s)
	}
	given, err := load(nil)
	if err != nil {
		return nil, err
	}
	c := given.scenario.Config
	if !hasRecordedWaits(c) {
		return nil, errors.New("backtest: no job has a recorded wait: expected a log with a column of start times or waits, " +
			"which --columns start=NAME or recorded_wait_seconds=NAME can name")
	}
	variants, cut := []*variant{given}, cutOf(c)
	var proposed proposal
	if statesLimits := f.Queues != nil || f.Slurm != nil; !statesLimits {
		proposed = propose(given.scenario, cut)
	}
	if proposed.quotas != nil {
		overrides, err := proposed.overrides(f, c)
		if err != nil {
			return nil, err
		}
		limited, err := load(overrides)
		if err != nil {
			return nil, err
		}
		variants = append(variants, limited)
	}
	err = study.Each(ctx, len(variants), 0, func(ctx context.Context, i int) error { return variants[i].run(ctx, cut) })
	if err != nil {
		return nil, err
	}
	chosen := given
	if last := variants[len(variants)-1]; last.fitsBetterThan(given) {
		chosen = last
	}
	report := chosen.report
	report.Quotas, report.QuotasUsed = append([]Quota{}, proposed.quotas...), chosen != given
	if report.QuotasUsed {
		report.PooledError = &given.report.Error
	}
	report.Use, report.variant, report.dir = useOf(given.scenario), chosen, evaluator.Dir
	report.conclude()
	report.Assumptions = append(notice.List{}, chosen.scenario.Assumptions...)
	report.Warnings = append(notice.List{}, chosen.scenario.Warnings...)
	return report, nil
}

// changedDemand names a field that makes a what-if of the log, or returns "".
func changedDemand(f *file.File) string {
	changes := func(factor float64) bool { return factor != 0 && factor != 1 }
	switch {
	case changes(f.Scale.Demand):
		return "scale.demand"
	case len(f.Scale.TenantDemand) > 0:
		return "scale.tenantDemand"
	case changes(f.Scale.Load), changes(f.Workload.Scale.Load):
		return "scale.load"
	case f.Workload.Resample == "days":
		return "workload.resample"
	}
	return ""
}

func hasRecordedWaits(c *sim.Config) bool {
	for j := range c.NumJobs() {
		if c.Job(j).RecordedWait != 0 {
			return true
		}
	}
	return false
}

// cutOf returns the time, in ns, from which jobs are held out. Each part should have a tenth of the jobs.
func cutOf(c *sim.Config) int64 {
	jobs := scenario.MeasuredJobs(c)
	return demand.Cut(jobs, (len(jobs)+9)/10).Cut
}

// A variant is the scenario with or without the proposed quotas.
type variant struct {
	scenario *scenario.Scenario
	file     *file.File

	report     *Report
	firstError float64
}

// fitsBetterThan decides by the first part alone, so that the scored jobs stay unseen.
func (v *variant) fitsBetterThan(other *variant) bool {
	return v.firstError*leastGain < other.firstError
}

func (v *variant) run(ctx context.Context, cut int64) error {
	outcomes, err := study.Run(ctx, v.scenario.Config, study.Choices(v.scenario), study.Options{})
	if err != nil {
		return err
	}
	v.report, err = score(outcomes[0].Label, outcomes[0].Result, cut)
	if err != nil {
		return fmt.Errorf("backtest: %w", err)
	}
	v.firstError = errorBefore(outcomes[0].Result, cut)
	return nil
}

// errorBefore is the raw error of the waiting that lies before the cut, which decides on the quotas.
func errorBefore(r *sim.Result, cut int64) float64 {
	var waited part
	simulated := waitAsRecorded(r.Config)
	for j, row := range r.Rows() {
		job := r.Config.Job(j)
		start, ok := recordedStart(&job)
		if !ok || job.Submit >= cut || !scenario.IsMeasured(r.Config, job.Submit) {
			continue
		}
		simulatedStart, simulatedWait := row.FirstStart, simulated(row)
		if simulatedStart < 0 {
			simulatedStart, simulatedWait = cut, cut-job.Submit
		}
		untilCut := func(start, wait int64) int64 { return max(0, wait-max(0, start-cut)) }
		waited.add(row.GPUs, untilCut(start, job.RecordedQueueWait()), untilCut(simulatedStart, simulatedWait))
	}
	var report Report
	report.addAllRows(&waited, &waited)
	return report.errorOf(func(row *Row) float64 { return row.Raw })
}

// Scenario returns the scenario with the policy, the quotas and the factors, for a folder. With warm,
// it starts warm.
func (r *Report) Scenario(dir string, warm bool) ([]byte, error) {
	s := r.variant.scenario
	policy := file.Policy{Name: s.Policies[0].Name, Params: s.Policies[0].Params}
	if r.Policy != policy.Name {
		policy.As = r.Policy
	}
	pairs := []string{"policies", file.Block([]file.Policy{policy}), "correction", file.Block(r.correction())}
	if warm {
		pairs = append(pairs, "workload.start", "warm")
	}
	overrides, err := sets(pairs...)
	if err != nil {
		return nil, err
	}
	f, err := r.variant.file.With(overrides...)
	if err != nil {
		return nil, err
	}
	f, err = f.Relocated(s.Inputs, r.dir, dir)
	if err != nil {
		return nil, err
	}
	return f.Source()
}

// correction returns the factors, rounded to what they can mean.
func (r *Report) correction() *file.Correction {
	c := &file.Correction{Policy: r.Policy, Factors: map[string]file.WaitFactors{}}
	for _, row := range r.Rows {
		factors, factor := c.Factors[row.Size], max(1, math.Round(row.Factor*1e4))/1e4
		if row.Statistic == "mean" {
			factors.Mean = factor
		} else {
			factors.P90 = factor
		}
		c.Factors[row.Size] = factors
	}
	return c
}
