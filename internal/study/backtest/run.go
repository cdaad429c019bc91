package backtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// ErrHopelessTimeout refuses a scenario that cannot be the log's cluster, and whose requeues would stall its runs.
var ErrHopelessTimeout = errors.New("backtest: under 1% of the gangs can meet the readiness timeout, although the logged ones did start: " +
	"expected the cluster's own waitForPodsReady.timeout and timing.start")

// Run backtests today's scenario with some overrides. selectPolicy leaves a scenario the one policy that its cluster
// ran. Run fails if the scenario has no recorded waits, or its log lacks them in one of its two parts.
func Run(ctx context.Context, evaluator *study.Evaluator, selectPolicy func(s *scenario.Scenario) error, overrides ...file.Override) (*Report, error) {
	f, err := evaluator.Today().With(overrides...)
	if err == nil {
		f, err = f.AsItWas()
	}
	if err != nil {
		return nil, err
	}
	if fields := record.ChangedLog(f); fields != nil { // added jobs may be work that the log lacks
		return nil, fmt.Errorf("backtest: %s changes the jobs, so the recorded waits are not theirs: expected the log as it was", fields[0])
	}
	if f.Record != nil && f.Record.Changes != nil {
		return nil, fmt.Errorf("backtest: the scenario has recommended changes (%s), which the recorded cluster had not: expected the scenario "+
			"that advise began with", strings.Join(f.Record.Changes, ", "))
	}
	best, err := variantsOf(evaluator, f, selectPolicy)
	if err != nil {
		return nil, err
	}
	if best.given.scenario.StallsOnTimeout() {
		return nil, ErrHopelessTimeout
	}
	if err := best.choose(ctx, study.Options{}); err != nil {
		return nil, err
	}
	given, chosen := best.given, best.chosen

	// Describe the chosen variant.
	report, s := chosen.report, chosen.scenario
	report.Log = study.LogOf(s)
	report.Match, report.Start = record.MatchOf(report.Error.Raw), chosen.file.Workload.Start
	if err := chosen.readRecord(ctx); err != nil {
		return nil, err
	}
	if report.record.NeverRun() != nil {
		report.Match = record.Poor
	}
	chosen.outcome = study.Outcome{} // the report would otherwise hold its result
	report.Use = record.UseOf(given.scenario)
	audited := record.AuditBeside(given.scenario, report.record != nil && report.record.Match != record.Poor)
	if audited != nil {
		report.Summary, report.UserLimit = audited.Summary, audited.UserGPUs()
	}
	report.Check = report.record.Check(chosen.scenario)
	tooManyNodes, _ := record.SmallerCluster(given.scenario, audited)
	report.variant, report.dir = chosen, evaluator.Dir
	report.Assumptions = append(notice.List{}, s.Assumptions...)
	report.Warnings = append(notice.List{}, s.Warnings...)
	_, limits := record.LimitsOf(s)
	report.conclude(append(tooManyNodes, report.check(limits, record.LoadNotes(s))...))
	return report, nil
}

// A fit has the variants of a scenario, and the one that fits the first part of its log best.
type fit struct {
	given    *variant
	variants []*variant // one for each start
	cut      int64      // see CutOf
	chosen   *variant
}

// variantsOf lists each start that a scenario leaves open.
func variantsOf(evaluator *study.Evaluator, f *file.File, selectPolicy func(s *scenario.Scenario) error) (*fit, error) {
	load := func(overrides ...file.Override) (*variant, error) {
		s, parsed, err := evaluator.ResolveFrom(f, overrides)
		if err != nil {
			return nil, err
		}
		s.Record.Match = nil // that of an earlier backtest
		return &variant{scenario: s, file: parsed}, selectPolicy(s)
	}
	given, err := load()
	if err != nil {
		return nil, err
	}
	if !record.Exists(given.scenario) {
		return nil, errors.New("backtest: no job has a recorded wait: expected a log with a column of start times or waits, " +
			"which --columns start=NAME or recorded_wait_seconds=NAME can name, or a figure that you know, as in --recorded mean=31m. " +
			"Without either, go on with advise or size, and give them the limits of your queues with --quotas")
	}

	// The history of a dump has the jobs that were running, so it needs no warm start.
	starts := []string{cmp.Or(f.Workload.Start, "empty")}
	if f.Workload.Start == "" && f.Workload.Trace != nil && !f.Workload.Trace.IsHistory() {
		starts = append(starts, "warm")
	}
	var variants []*variant
	for _, start := range starts {
		overrides, err := record.Sets("workload.start", start)
		if err != nil {
			return nil, err
		}
		v, err := load(overrides...)
		if err != nil {
			return nil, err
		}
		if len(variants) > 0 && study.SameInput(variants[0].scenario.Config, v.scenario.Config) { // a warm start that adds no job
			continue
		}
		variants = append(variants, v)
	}
	return &fit{given: given, variants: variants, cut: CutOf(given.scenario.Config)}, nil
}

// choose runs the variants, and decides by the first part alone, so that the scored jobs stay unseen.
func (f *fit) choose(ctx context.Context, opts study.Options) error {
	err := study.Each(ctx, len(f.variants), 0, func(ctx context.Context, i int) error { return f.variants[i].run(ctx, f.cut, opts) })
	if err != nil {
		return err
	}
	f.chosen = slices.MinFunc(f.variants, func(a, b *variant) int { return cmp.Compare(a.firstError, b.firstError) })
	return nil
}

// CutOf returns the time, in ns, from which jobs are held out. Each part should have a tenth of the jobs.
func CutOf(c *sim.Config) int64 {
	fewestGPUs := record.FewestGPUs(c)
	jobs := slices.DeleteFunc(scenario.MeasuredJobs(c), func(j demand.Job) bool { return j.GPUs < fewestGPUs })
	return demand.Cut(jobs, (len(jobs)+9)/10).Cut
}

// A variant is the scenario with one start.
type variant struct {
	scenario *scenario.Scenario
	file     *file.File

	outcome    study.Outcome // from its run until its record is read
	report     *Report
	firstError float64
}

func (v *variant) run(ctx context.Context, cut int64, opts study.Options) error {
	if !v.scenario.Config.HasRecordedWaits() {
		return v.compareWithStated(ctx)
	}
	outcomes, err := study.Run(ctx, v.scenario.Config, study.Choices(v.scenario), opts)
	if err != nil {
		return err
	}
	v.outcome = outcomes[0]
	v.report, err = score(outcomes[0].Label, outcomes[0].Result, cut)
	if err != nil {
		return fmt.Errorf("backtest: %w", err)
	}
	v.report.StatesLimits = statesLimits(v.scenario)
	v.firstError = errorBefore(outcomes[0].Result, cut)
	if len(v.scenario.Config.Cluster.Models) > 1 {
		v.report.ModelLoads = outcomes[0].Measure().ModelLoads
	}
	if v.scenario.Tiers() != nil {
		v.report.TierFigures = outcomes[0].Measure().TierFigures
	}
	return nil
}

// readRecord gives the variant's report its record, with the scored error.
func (v *variant) readRecord(ctx context.Context) (err error) {
	r := v.report
	if r.record == nil {
		study.Keep(ctx, v.outcome)
		r.record, err = record.Of(ctx, v.scenario, nil)
		if err != nil {
			return err
		}
	}
	r.record.Error = r.Error.Raw
	return nil
}

// compareWithStated scores the whole log by the figures that the site has stated.
func (v *variant) compareWithStated(ctx context.Context) error {
	stated, err := record.Of(ctx, v.scenario, nil)
	if err != nil {
		return err
	}
	jobs := len(scenario.MeasuredJobs(v.scenario.Config))
	v.report = &Report{APIVersion: upgrade.Current, Policy: stated.Policy, Stated: true, Scored: jobs, Error: Errors{Raw: stated.Error}, record: stated}
	v.firstError = stated.Error
	for _, statistic := range stated.Compared() {
		p := stated.Pair(statistic)
		v.report.Rows = append(v.report.Rows, Row{Size: file.AllSizes, Statistic: statistic, Jobs: jobs, Recorded: p.Recorded, Raw: p.Predicted})
	}
	return nil
}

// errorBefore is the raw error of the waiting that lies before the cut, which decides on the start.
func errorBefore(r *sim.Result, cut int64) float64 {
	var waited part
	simulated, end := record.WaitAsRecorded(r.Config), metrics.LogEndOf(r.Config)
	fewestGPUs := record.FewestGPUs(r.Config)
	var job workloads.Job // one for all jobs, since simulated moves it to the heap
	for j, row := range r.Rows() {
		job = r.Config.Job(j)
		if !isCompared(r.Config, &job, fewestGPUs) || job.Submit >= cut {
			continue
		}

		start, _ := record.Start(&job)
		if job.StillWaits() {
			start += job.RecordedQueueWait()
		}
		simulatedStart, simulatedWait := row.FirstStart, simulated(&job, row)
		if simulatedStart < 0 || end != 0 && simulatedStart > int64(end) {
			simulatedStart, simulatedWait = cut, cut-job.Submit
		}
		untilCut := func(start, wait int64) int64 { return max(0, wait-max(0, start-cut)) }
		waited.add(row.GPUs, untilCut(start, job.RecordedQueueWait()), untilCut(simulatedStart, simulatedWait))
	}
	var report Report
	report.addAllRows(&waited, &waited)
	return errorOf(report.Rows, rawWait)
}

// AddTo gives a site the scored start, the match and the factors.
func (r *Report) AddTo(site *file.File) (*file.File, error) {
	pairs := []string{"record.match", file.Block(r.record.Stored())}
	if !r.Stated {
		pairs = append(pairs, "correction", file.Block(r.correction()))
	}
	if site.Workload.Start == "" {
		pairs = append(pairs, "workload.start", r.Start)
	}
	return record.With(site, pairs...)
}

// Scenario returns the text of a site for a folder, with the scored policy and what AddTo gives it.
func (r *Report) Scenario(site *file.File, dir string) ([]byte, error) {
	policy := r.variant.scenario.Policies[0].Entry()
	f, err := record.With(site, "policies", file.Block([]file.Policy{policy}))
	if err == nil {
		f, err = r.AddTo(f)
	}
	if err != nil {
		return nil, err
	}
	return f.Relocated(r.variant.scenario.Inputs, r.dir, dir)
}

// correction returns the factors, rounded to what they can mean.
func (r *Report) correction() *file.Correction {
	c := &file.Correction{Policy: r.Policy, Factors: map[string]file.WaitFactors{}}
	for _, row := range r.Rows {
		factors, factor := c.Factors[row.Size], max(1, math.Round(row.Factor*1e4))/1e4
		switch row.Statistic {
		case "mean":
			factors.Mean = factor
		case "p90":
			factors.P90 = factor
		}
		c.Factors[row.Size] = factors
	}
	return c
}

// statesLimits reports whether a scenario has quotas or limits for users that gangplan has not inferred.
func statesLimits(s *scenario.Scenario) bool {
	f := s.Parsed()
	inferred := f.Facts.Inferred()
	return f.Queues != nil && record.HasRealLimits(s) && inferred.Quotas == "" || f.UserLimits != nil && inferred.UserLimits == ""
}
