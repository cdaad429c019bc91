package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// AcceptLoad lets the answer name a size although the load can hardly be the cluster's.
func (p *Plan) AcceptLoad() { p.acceptLoad = true }

func (p *Plan) terms() size.Terms {
	targets, _ := sweep.ParseTargets(p.targets) // SetTargets has checked them
	return size.Terms{Targets: targets, AcceptLoad: p.acceptLoad, KeepsNodes: !p.variesSize(), PolicyAssumed: p.question.AssumesToday}
}

// SetTargets takes the values of --target, by which the answer chooses a size or a demand.
func (p *Plan) SetTargets(ctx context.Context, texts []string) error {
	targets, err := sweep.ParseTargets(texts)
	if err != nil || len(targets) == 0 {
		return err
	}
	variesDemand := slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool { return a.Role == sweep.DemandRole })
	if !p.variesSize() && !variesDemand {
		return errors.New("--target chooses a size or a demand, but all cells have the same GPUs and demand: add an axis such as --vary nodes=32,40")
	}
	if _, _, invalid := p.evaluator.Resolve(nil); invalid != nil {
		return fmt.Errorf("--target needs a scenario that is complete without the axes: %w", invalid)
	}

	exact, err := size.WithTodaysFigures(ctx, size.WithWholeTiers(targets, p.evaluator), p.evaluator, "")
	if err != nil {
		return err
	}
	p.targets = texts
	if !slices.Equal(exact, targets) {
		p.targets = lists.Map(exact, size.Target.String)
	}
	return p.CheckMetrics(lists.Map(targets, func(t size.Target) string { return t.Metric }))
}

// tierNotes says what the targets on tiers rest on.
func (p *Plan) tierNotes(results *sweep.Sweep) notice.List {
	if p.targets == nil {
		return nil
	}

	replayed := lists.Map(results.AllCells(), func(c *sweep.Cell) *metrics.TierFigures { return c.Run().TierFigures })
	given, _, _ := p.evaluator.Resolve(nil) // SetTargets has checked it
	return size.UnshownVictimNotes(given, p.terms().Targets, replayed...)
}

func (p *Plan) variesSize() bool {
	return slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool { return a.Role == sweep.SizeRole })
}

// cellWithSettingOf returns the first that is planned.
func (p *Plan) cellWithSettingOf(s *sweep.Setup) *plannedCell {
	return lists.Find(p.cells, func(c *plannedCell) bool { return sweep.SameSetting(p.Axes, c.at, s.Cells[0].At) })
}

func seedsOf(cells []plannedCell) []uint64 {
	return lists.Distinct(lists.Map(cells, func(c plannedCell) uint64 { return c.task.seed }))
}

// judgedSeeds returns the seeds of some cells if an axis states them, and otherwise nil for those of the command size.
func (p *Plan) judgedSeeds(cells []plannedCell) []uint64 {
	if !slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool { return a.Sets(sweep.SeedPath) }) {
		return nil
	}
	return seedsOf(cells)
}

// An estimatedRow is a policy whose sizes an answer may name.
type estimatedRow struct {
	name, label string
	changes     *advise.Choice // nil for the policy as it is
	by          *size.Estimator
	whenPacked  *size.Estimator // replaces by where an axis turns packing on; nil if none does
}

// judgesFewCells reports whether a target judges the cells by their replays, and those are few enough to be held until then. The
// cells can be judged only once all have run, since today's says how the record corrects them.
func (p *Plan) judgesFewCells() bool {
	const most = 100
	return p.targets != nil && len(p.cells) <= most
}

// holdsResults reports whether the first results of all cells are small enough to be held too, if each is like that of a scenario.
func (p *Plan) holdsResults(s *scenario.Scenario) bool {
	const mostJobs = 2_000_000
	const jobsPerQueue = 1000 // that take about as much memory as its timeline
	weight := s.Config.NumJobs() + jobsPerQueue*len(s.Config.Queues)
	return p.study.Keep != "decisions" && len(p.cells)*weight <= mostJobs
}

// estimate fills RecommendedRuns, Estimates and Refusal. choice may be nil.
func (p *Plan) estimate(ctx context.Context, results *sweep.Sweep, choice *advise.Choice, parallel int) error {
	if !slices.ContainsFunc(results.Cells, func(c sweep.Cell) bool { return !c.Stopped }) {
		return nil
	}
	// The recommendation has no row beside a named axis that sets the policy, nor among policies that the user has named.
	if results.Axis(sweep.PolicyPath) < 0 || results.SpeaksOf() == "" {
		choice = nil
	}
	rows, err := p.estimatedRows(ctx, results, choice)
	if err != nil {
		return err
	}
	results.Refusal, err = p.refusal(ctx, results, rows)
	if err != nil {
		return err
	}

	settings := lists.GroupBy(p.cells, func(c plannedCell) string { return fmt.Sprint(sweep.SettingAt(results.Axes, c.at)) })
	changed := make([]sweep.RunsAt, len(settings))
	estimates := make([][]sweep.EstimateAt, len(settings))
	ctx = study.WithSlots(ctx, parallel)
	err = study.Each(ctx, len(settings), parallel, func(ctx context.Context, i int) error {
		withChanges, err := changedScenarios(choice, settings[i])
		if err != nil {
			return err
		}
		defer study.Hold(ctx, withChanges...)() // their estimate and their row rest on the same runs

		at := sweep.SettingAt(results.Axes, settings[i][0].at)
		estimates[i], err = estimateSetting(ctx, rows, at, settings[i], p.judgedSeeds(settings[i]))
		if err != nil || choice == nil {
			return err
		}
		changed[i].At = at
		changed[i].Runs, err = p.runChanges(ctx, results, settings[i][0], withChanges)
		return err
	})

	results.Estimates = slices.Concat(estimates...)
	if err != nil || choice == nil {
		return err
	}

	results.RecommendedRuns = changed
	return nil
}

// refusal asks package size whether the log can tell, under the scheduler that the command size would take as today's.
func (p *Plan) refusal(ctx context.Context, results *sweep.Sweep, rows []estimatedRow) (*size.Refusal, error) {
	given, _, invalid := p.evaluator.Resolve(nil)
	if invalid != nil {
		return nil, nil // only the axes complete the scenario
	}
	label := given.Today().Policy
	if labels := results.PolicyLabels(); len(labels) == 1 && new(*given).Select(labels) == nil {
		label = labels[0]
	}

	switch {
	case p.targets != nil && rows != nil:
		ofToday := lists.Find(rows, func(row *estimatedRow) bool { return row.label == label })
		return cmp.Or(ofToday, &rows[0]).by.Refusal()
	case p.variesSize():
		return size.RefusalOfGain(ctx, p.evaluator, cmp.Or(label, given.Policies[0].Label), p.acceptLoad)
	}
	return nil, nil
}

// estimatedRows returns the schedulers, with and without the recommended changes, whose real waits the sweep estimates. A
// sweep needs them if the user has a target, or if the sizes differ and the log has waits or jobs that never finish.
func (p *Plan) estimatedRows(ctx context.Context, results *sweep.Sweep, choice *advise.Choice) (rows []estimatedRow, err error) {
	today := p.todaysScenario()
	if today == nil {
		return nil, nil
	}
	mayExcuseJobs := today.TraceFormat != "" && slices.ContainsFunc(results.AllCells(), leavesJobsUndone)
	describesSizes := p.variesSize() && (record.Exists(today) || mayExcuseJobs) && !p.isHopelessAsWritten()
	if p.targets == nil && !describesSizes {
		return nil, nil
	}

	// The steps speak of one scheduler, and of the assumed one if that is another. Each is today's under its own premise.
	labels := results.PolicyLabels()
	lines := results.Steps()
	if lines != nil {
		labels = []string{lines[0].All[0].Label()}
	}
	if lines != nil && lines[0].AssumedRow() != nil {
		labels = append(labels, lines[0].AssumedRow().Label())
	}

	var by *size.Estimator
	for _, label := range labels {
		recorded := label
		if lines == nil && len(labels) > 1 { // the recorded waits are those of one of them
			recorded = cmp.Or(results.RecordedPolicy(), label)
		}
		if by == nil || lines != nil {
			by, err = size.NewEstimator(ctx, p.evaluator, recorded, p.terms())
		}
		if err != nil || p.targets == nil && !by.HasRecord() && !mayExcuseJobs {
			return nil, err
		}
		row := estimatedRow{name: label, label: label, by: by}
		if label != recorded {
			row.by, err = by.Rescheduled(row.reschedule)
		}
		if err == nil && p.triesPacking() {
			row.whenPacked, err = by.Rescheduled(row.packed)
		}
		if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
	if choice == nil {
		return rows, nil
	}

	asIs := cmp.Or(lists.Find(rows, func(row *estimatedRow) bool { return row.label == results.SpeaksOf() }), &rows[0])
	changed := estimatedRow{name: ranking.RecommendedRow, label: asIs.label, changes: choice, by: asIs.by}
	if record.MayBeInPlace(choice.Recommendation.Changes) {
		changed.by, err = asIs.by.Rescheduled(changed.reschedule)
	}
	return append(rows, changed), err
}

// reschedule gives a scenario the policy and the changes of the row.
func (row estimatedRow) reschedule(s *scenario.Scenario) (*scenario.Scenario, error) {
	return steps.Under(s, row.label, row.changes)
}

// triesPacking reports whether an axis may turn on packing, which the site could have already although its scenario lacks it.
func (p *Plan) triesPacking() bool {
	setsPacking := func(a sweep.Axis) bool { return a.Sets("packing") }
	return !p.evaluator.Base.Packing && slices.ContainsFunc(p.Axes, setsPacking)
}

// packed is reschedule with packing.
func (row estimatedRow) packed(s *scenario.Scenario) (*scenario.Scenario, error) {
	own, err := row.reschedule(s)
	if err != nil {
		return nil, err
	}
	return steps.WithPacking(own, own.Policies[0]), nil
}

func estimateSetting(ctx context.Context, rows []estimatedRow, at []int, cells []plannedCell, seeds []uint64) (estimates []sweep.EstimateAt, err error) {
	if rows == nil {
		return nil, nil
	}
	variant := cells[0].task.variant
	s, err := rows[0].by.Resolve(variant.set)
	if err != nil {
		return nil, err
	}

	for _, row := range rows {
		isOfSetting := slices.ContainsFunc(cells, func(c plannedCell) bool { return variant.policies[c.task.choice].Label == row.label })
		if !isOfSetting && !s.Parsed().Steps { // the study excludes it
			continue
		}
		candidate, err := row.reschedule(s)
		if err != nil {
			return nil, err
		}
		by := row.by
		if row.whenPacked != nil && s.Parsed().Packing {
			by = row.whenPacked
		}
		estimate, err := by.Of(ctx, candidate, seeds)
		if err != nil {
			return nil, err
		}
		estimates = append(estimates, sweep.EstimateAt{At: at, Policy: row.name, Estimate: estimate})
	}
	return estimates, nil
}

func leavesJobsUndone(c *sweep.Cell) bool {
	jobs, _ := c.Metrics.Get(metrics.UndoneJobs)
	return jobs > 0
}

// estimateAsWritten judges the scenario without the axes, under one policy.
func estimateAsWritten(ctx context.Context, by *size.Estimator, label string, seeds []uint64) (size.Estimate, error) {
	s, err := by.Resolve(nil)
	if err == nil {
		s, err = steps.Under(s, label, nil)
	}
	if err != nil {
		return size.Estimate{}, err
	}
	return by.Of(ctx, s, seeds)
}
