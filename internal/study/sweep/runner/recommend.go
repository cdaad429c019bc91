package runner

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// LeavesChangesOpen reports whether a study would be an open purchase with a target.
func LeavesChangesOpen(s *matrix.Study) bool {
	axes := lists.Map(s.Axes, func(a matrix.Axis) sweep.Axis { return newAxis(&a) })
	resizes := func(a sweep.Axis) bool { return len(a.Values) > 1 && slices.ContainsFunc(a.Paths, matrix.MayResize) }
	return slices.ContainsFunc(axes, resizes) && !slices.ContainsFunc(axes, sweep.SetsAdvisableField)
}

// recommend makes the choice of changes for the scenario without the axes, if the sweep has an AdvisedPolicy. Nobody should buy
// what a setting gives. It returns that choice if it has changes, and the notes on it.
func (p *Plan) recommend(ctx context.Context, results *sweep.Sweep, parallel int) (*advise.Choice, notice.List, error) {
	s, err := p.advisedScenario(results)
	if s == nil || scenario.HasHopelessTimeout(s.Config) {
		return nil, nil, err
	}
	label := results.AdvisedPolicy()
	isPurchaseForSite := p.targets != nil && !s.Parsed().IsNewCluster()
	isWanted := s.Parsed().Steps || s.TraceFormat != "" || isPurchaseForSite
	if label == "" || !isWanted || p.targets != nil && p.question.DeclinesSteps {
		return nil, nil, nil
	}
	if probe := *s; probe.Select([]string{label}) != nil { // only an axis has that policy
		return nil, nil, nil
	}

	if s.Racks.IsUnfounded && statesUplinks(results, s) {
		s, err = steps.WithUplinks(s, s.Racks.Oversubscription)
		if err != nil {
			return nil, nil, err
		}
	}

	s, err = p.withRaiseForTargets(ctx, s, label)
	if err != nil {
		return nil, nil, err
	}

	var facts metrics.Step
	opts := study.Options{Replays: advise.ReplaysOf(s), Parallel: parallel, IsKept: p.targets != nil} // those judge the chosen setup
	choice, err := steps.Recommend(ctx, s, label, &facts, opts)
	if err != nil || choice.Recommendation == nil {
		return nil, nil, err
	}
	results.Recommendation = facts.Recommendation
	results.Recommended = new(choice.Row(&facts))
	results.Recommended.Setup.Step.Recommendation = facts.Recommendation
	results.Recommended.Setup.Step.OfAssumed = facts.OfAssumed
	results.RecommendedFor = choice.TodaysDigest()

	var notes notice.List
	results.Recommended.Setup.Holds, err = choice.Test(ctx, advise.Testing{IsWhatIf: p.evaluator.WhatIf != nil, IsPlain: s.Replays == 1 && !s.Parsed().Steps})
	if facts.IsShortLog && choice.Recommendation.HasChanges() {
		notes.Add(ranking.ShortLogNote())
	}
	if facts.HasFairShare {
		notes.Add(notice.Warning(notice.HasFairShare, notice.FairShareSeemsOn))
	}
	if !choice.Recommendation.HasChanges() {
		return nil, notes, err
	}
	return choice, notes, err
}

// withRaiseForTargets returns the advised scenario, in which a raise of the quotas under a policy goes as far as the targets need.
func (p *Plan) withRaiseForTargets(ctx context.Context, s *scenario.Scenario, label string) (*scenario.Scenario, error) {
	if p.targets == nil || p.todaysScenario() == nil {
		return s, nil
	}
	pairs, err := size.RaiseForTargets(ctx, p.evaluator, label, p.terms(), nil)
	if pairs == nil {
		return s, err
	}
	return record.ScenarioWith(s, pairs...)
}

// advisedScenario returns the scenario without the axes. If only those complete it, steps begin at the cell on which the answer is
// based, and other sweeps get nil.
func (p *Plan) advisedScenario(results *sweep.Sweep) (*scenario.Scenario, error) {
	if s, _, incomplete := p.evaluator.Resolve(nil); incomplete == nil {
		return s, nil
	}
	first := results.Review(results.AllCells()).FirstCellOfSteps()
	if first == nil {
		return nil, nil
	}
	return p.plannedCellOf(first).task.variant.Load()
}

// changedScenarios gives the setting of some cells a choice, with each of their seeds. It returns nil for nil.
func changedScenarios(choice *advise.Choice, cells []plannedCell) (all []*scenario.Scenario, err error) {
	if choice == nil {
		return nil, nil
	}
	s, err := cells[0].task.variant.Load()
	if err != nil {
		return nil, err
	}
	changed, err := steps.Under(s, choice.Recommendation.Policy, choice)
	if err != nil {
		return nil, err
	}
	for _, seed := range seedsOf(cells) {
		seeded, err := changed.WithSeed(seed)
		if err != nil {
			return nil, err
		}
		all = append(all, seeded)
	}
	return all, nil
}

// runChanges runs the changedScenarios of a cell's setting.
func (p *Plan) runChanges(ctx context.Context, results *sweep.Sweep, cell plannedCell, changed []*scenario.Scenario) (runs []*metrics.Run, err error) {
	today := results.RunOfTodayUnder(results.RecommendationOfFirstStep().Policy)
	hasRun := p.isToday(cell) && len(changed) == 1 && today != nil && today.Digest == results.RecommendedFor
	if hasRun && (today.RanOnce() || len(today.Replays) == len(results.Recommended.Replays)) {
		return results.RecommendedBeside(today).Runs, nil
	}

	for _, seeded := range changed {
		run, err := steps.RunChanged(ctx, seeded)
		if err != nil {
			return nil, err
		}
		ranking.TrimGroups(run)
		runs = append(runs, run)
	}
	return runs, nil
}

// addRecommendedDemand serves the deck, if the headline names a row of the recommended changes. choice may be nil.
func (p *Plan) addRecommendedDemand(ctx context.Context, results *sweep.Sweep, choice *advise.Choice) error {
	if choice == nil || results.RecommendedRuns == nil {
		return nil
	}
	r := results.FinalReview()
	named := r.Pair()[0]
	stored := results.RecommendedLike(named)
	if !r.IsRecommended(named) || stored == nil {
		return nil
	}

	changed, err := changedScenarios(choice, []plannedCell{*p.cellWithSettingOf(named)})
	if err != nil {
		return err
	}
	return steps.AddDemand(ctx, changed[0], stored.Runs[0])
}
