package sweep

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
)

// SpeaksOf returns the label of the scheduler for which a sweep tries the recommended changes, or else "". That is the one with
// which its steps begin, the only one of a purchase, or today's among those that a dump lists.
func (s *Sweep) SpeaksOf() string {
	if s.buysForListedPolicies() {
		return s.Today.Policy
	}

	g := s.newPointGrid(s.cells())
	if g.isOpenPurchase() && g.policyAxis() < 0 || g.variesOnlySize() {
		return s.Cells[0].Policy
	}
	if lines := g.stepsBySetting(); lines != nil {
		return lines[0].All[0].Label()
	}
	return ""
}

// advisedPolicy returns the label of the scheduler whose changes a sweep chooses, or else "". A purchase for which the user
// has named several policies takes today's, like a plan. Its changes then run on today's cluster alone.
func (s *Sweep) advisedPolicy() string {
	if label := s.SpeaksOf(); label != "" {
		return label
	}
	if s.hasTodaysPolicy() && s.newPointGrid(s.cells()).isOpenPurchase() {
		return s.Today.Policy
	}
	return ""
}

// hasTodaysPolicy reports whether some cell runs today's scheduler, on today's nodes or on others.
func (s *Sweep) hasTodaysPolicy() bool {
	return s.Today != nil && slices.ContainsFunc(s.Cells, func(c Cell) bool { return c.Policy == s.Today.Policy })
}

// isOpenPurchase reports whether the sweep chooses a size for a target, and no axis but that of the policies makes a change that
// could be recommended.
func (g *pointGrid) isOpenPurchase() bool {
	if g.Targets == nil || !g.variesSize() || g.Question.DeclinesSteps {
		return false
	}
	return !slices.ContainsFunc(g.Axes, makesChange) && g.Cells[0].Metrics.Has(metrics.WorkDelay)
}

// LeavesChangesOpen reports whether a study would be an open purchase with a target.
func LeavesChangesOpen(s *matrix.Study) bool {
	axes := lists.Map(s.Axes, func(a matrix.Axis) Axis { return newAxis(&a) })
	resizes := func(a Axis) bool { return len(a.Values) > 1 && slices.ContainsFunc(a.Paths, matrix.MayResize) }
	return slices.ContainsFunc(axes, resizes) && !slices.ContainsFunc(axes, makesChange)
}

func makesChange(a Axis) bool {
	return !a.Sets(policyPath) && slices.ContainsFunc(a.Paths, isPathOfChange)
}

// isPathOfChange is false for a list of nodes, to which the changes are applied afterwards.
func isPathOfChange(path string) bool { return path != "cluster" && advise.MaySet(path) }

func (g *pointGrid) variesSize() bool {
	return slices.ContainsFunc(g.varying, func(axis int) bool { return g.Axes[axis].role() == SizeRole })
}

// variesOnlySize reports whether the points differ in nothing else, today's is among them, and their delays are the question.
func (g *pointGrid) variesOnlySize() bool {
	hasOneAxis := len(g.varying) == 1 && g.variesSize()
	asksForMore := g.studyNamesMetrics() || ranking.SomeRents(candidatesOf(g.points))
	return hasOneAxis && !asksForMore && slices.ContainsFunc(g.cells(), g.IsToday) && g.Cells[0].Metrics.Has(metrics.WorkDelay)
}

// LeavesChangesUntried reports whether a sweep of sizes has not tried the changes at those sizes, although its cluster exists.
func (s *Sweep) LeavesChangesUntried() bool {
	if s.Recommended != nil && s.SpeaksOf() != "" || !s.finalReview().grid.variesSize() {
		return false
	}
	return !s.finalReview().scenario.IsNewCluster()
}

// OnlyPolicy returns the label that all cells have, or "".
func (s *Sweep) OnlyPolicy() string {
	if labels := s.labels(); len(labels) == 1 {
		return labels[0]
	}
	return ""
}

// BaseDir returns the folder of today's cell, or of the nearest to that.
func (s *Sweep) BaseDir() string { return s.finalReview().Base.cells[0].Dir }

// recommend makes the choice of changes for the scenario without the axes, if the sweep has an advisedPolicy. Nobody should buy
// what a setting gives. It returns that choice if it has changes, and the notes on it.
func (p *Plan) recommend(ctx context.Context, results *Sweep, parallel int) (*advise.Choice, notice.List, error) {
	s, err := p.advisedScenario(results)
	if s == nil || scenario.HasHopelessTimeout(s.Config) {
		return nil, nil, err
	}
	label := results.advisedPolicy()
	isPurchaseForSite := p.targets != nil && !s.Parsed().IsNewCluster()
	isWanted := s.Parsed().Steps || s.TraceFormat != "" || isPurchaseForSite
	if label == "" || !isWanted || p.targets != nil && p.question.DeclinesSteps {
		return nil, nil, nil
	}
	if probe := *s; probe.Select([]string{label}) != nil { // only an axis has that policy
		return nil, nil, nil
	}

	if s.Racks.IsUnfounded && results.variesUplinks() { // its cells show what each ratio gives, so the guess counts as stated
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

	notes, err := choice.PremiseNotes()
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
func (p *Plan) advisedScenario(results *Sweep) (*scenario.Scenario, error) {
	if s, _, incomplete := p.evaluator.Resolve(nil); incomplete == nil {
		return s, nil
	}
	r := results.Review(results.cells())
	if r.steps == nil {
		return nil, nil
	}
	return p.plannedCellOf(r.baseSteps().first.cells[0]).task.variant.Load()
}

// RunsAt has the runs of the recommended changes with one setting.
type RunsAt struct {
	At   []int          `json:"at"`   // as in Today
	Runs []*metrics.Run `json:"runs"` // one for each seed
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
func (p *Plan) runChanges(ctx context.Context, results *Sweep, cell plannedCell, changed []*scenario.Scenario) (runs []*metrics.Run, err error) {
	today := results.todayUnder(results.recommendation().Policy)
	hasRun := p.isToday(cell) && len(changed) == 1 && today != nil && today.Digest == results.RecommendedFor
	if hasRun && (today.RanOnce() || len(today.Replays) == len(results.Recommended.Replays)) {
		return results.recommendedBeside(today).Runs, nil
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
func (p *Plan) addRecommendedDemand(ctx context.Context, results *Sweep, choice *advise.Choice) error {
	if choice == nil || results.RecommendedRuns == nil {
		return nil
	}
	r := results.finalReview()
	named := r.Pair()[0]
	stored := results.recommendedLike(named)
	if !r.IsRecommended(named) || stored == nil {
		return nil
	}

	changed, err := changedScenarios(choice, []plannedCell{*p.cellWithSettingOf(named)})
	if err != nil {
		return err
	}
	return steps.AddDemand(ctx, changed[0], stored.Runs[0])
}

// recommendedLike returns the runs of the recommended changes with the setting of a point, or nil.
func (s *Sweep) recommendedLike(p *Setup) *ranking.Candidate {
	found := lists.Find(s.RecommendedRuns, func(r *RunsAt) bool { return sameSetting(s.Axes, r.At, p.cells[0].At) })
	if found == nil {
		return nil
	}
	return &ranking.Candidate{Name: ranking.RecommendedRow, Runs: found.Runs, Origin: p.Origin}
}

// recommendation returns that for the scheduler of the first step, or nil.
func (s *Sweep) recommendation() *metrics.Recommendation {
	if s.Recommended == nil || s.Recommended.Setup == nil || s.Recommended.Setup.Step == nil {
		return nil
	}
	return s.Recommended.Setup.Step.Recommendation
}

// giveRecommendation hands the sweep's choice to some steps, if it was made for their first row. Cells store none.
func (s *Sweep) giveRecommendation(today *ranking.Steps) {
	r := s.recommendation()
	first := today.All[0].Runs[0]
	if r == nil || first.Digest != s.RecommendedFor {
		return
	}

	today.Recommend(r, s.recommendedBeside(first))
	today.Facts().OfAssumed = s.Recommended.Setup.Step.OfAssumed
}

// recommendedBeside returns the recommended run with as many replays as that of a cell, so that they compare.
func (s *Sweep) recommendedBeside(cell *metrics.Run) *ranking.Candidate {
	run := new(*s.Recommended)
	if cell.RanOnce() {
		run = firstReplayOf(*run)
	}
	return &ranking.Candidate{Runs: []*metrics.Run{run}}
}

// firstReplayOf returns a run with the delays of its first replay in place of the means.
func firstReplayOf(run metrics.Run) *metrics.Run {
	if run.RanOnce() {
		return &run
	}

	run.Metrics = lists.Map(run.Metrics, func(v metrics.Value) metrics.Value {
		if own, ok := run.Replays[0].Metrics.Get(v.Name); ok {
			v.Number = own
		}
		return v
	})
	run.GPUJobs = run.Replays[0].GPUJobs
	run.Replays = nil
	return &run
}
