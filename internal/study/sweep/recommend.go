package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// SpeaksOf returns the label of the scheduler for which a sweep tries the recommended changes, or else "". That is the one with
// which its steps begin, the only one of a purchase, or today's among those that a dump lists.
func (s *Sweep) SpeaksOf() string {
	if s.BuysForListedPolicies() {
		return s.Today.Policy
	}

	g := s.newPointGrid(s.AllCells())
	if g.isOpenPurchase() && g.policyAxis() < 0 || g.variesOnlySize() {
		return s.Cells[0].Policy
	}
	if lines := g.stepsBySetting(); lines != nil {
		return lines[0].All[0].Label()
	}
	return ""
}

// AdvisedPolicy returns the label of the scheduler whose changes a sweep chooses, or else "". A purchase for which the user
// has named several policies takes today's, like a plan. Its changes then run on today's cluster alone.
func (s *Sweep) AdvisedPolicy() string {
	if label := s.SpeaksOf(); label != "" {
		return label
	}
	if s.hasTodaysPolicy() && s.newPointGrid(s.AllCells()).isOpenPurchase() {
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
	return !slices.ContainsFunc(g.Axes, SetsAdvisableField) && g.Cells[0].Metrics.Has(metrics.WorkDelay)
}

// SetsAdvisableField reports whether an axis other than that of the policies sets a field that a recommended change may set
// too.
func SetsAdvisableField(a Axis) bool {
	return !a.Sets(PolicyPath) && slices.ContainsFunc(a.Paths, isPathOfChange)
}

// isPathOfChange reports whether a recommended change may set a field. A list of nodes does not count, because the changes
// are applied to it afterwards.
func isPathOfChange(path string) bool { return path != "cluster" && levers.MaySet(path) }

func (g *pointGrid) variesSize() bool {
	return slices.ContainsFunc(g.varying, func(axis int) bool { return g.Axes[axis].RoleOrDefault() == SizeRole })
}

// variesOnlySize reports whether the points differ in nothing else, today's is among them, and their delays are the question.
func (g *pointGrid) variesOnlySize() bool {
	hasOneAxis := len(g.varying) == 1 && g.variesSize()
	asksForMore := g.studyNamesMetrics() || ranking.SomeRents(candidatesOf(g.points))
	return hasOneAxis && !asksForMore && slices.ContainsFunc(g.AllCells(), g.IsToday) && g.Cells[0].Metrics.Has(metrics.WorkDelay)
}

// LeavesChangesUntried reports whether a sweep of sizes has not tried the changes at those sizes, although its cluster exists.
func (s *Sweep) LeavesChangesUntried() bool {
	if s.Recommended != nil && s.SpeaksOf() != "" || !s.FinalReview().grid.variesSize() {
		return false
	}
	return !s.FinalReview().scenario.IsNewCluster()
}

// OnlyPolicy returns the label that all cells have, or "".
func (s *Sweep) OnlyPolicy() string {
	if labels := s.PolicyLabels(); len(labels) == 1 {
		return labels[0]
	}
	return ""
}

// BaseDir returns the folder of today's cell, or of the nearest to that.
func (s *Sweep) BaseDir() string { return s.FinalReview().Base.Cells[0].Dir }

// RunsAt has the runs of the recommended changes with one setting.
type RunsAt struct {
	At   []int          `json:"at"`   // as in Today
	Runs []*metrics.Run `json:"runs"` // one for each seed
}

// RecommendedLike returns the runs that have the recommended changes and otherwise the values of a setup, or nil.
func (s *Sweep) RecommendedLike(p *Setup) *ranking.Candidate {
	found := lists.Find(s.RecommendedRuns, func(r *RunsAt) bool { return SameSetting(s.Axes, r.At, p.Cells[0].At) })
	if found == nil {
		return nil
	}
	return s.asRecommended(&ranking.Candidate{Runs: found.Runs, Origin: p.Origin})
}

// asRecommended gives a candidate the label of the recommended changes.
func (s *Sweep) asRecommended(c *ranking.Candidate) *ranking.Candidate {
	c.Name, c.IsRecommendedRow = ranking.RecommendedRow, true
	if r := s.RecommendationOfFirstStep(); r.HasChanges() {
		c.NameByChanges(r.Policy, r.Changes)
	}
	return c
}

// RecommendationOfFirstStep returns the changes that are recommended for the scheduler of the first step, or nil.
func (s *Sweep) RecommendationOfFirstStep() *metrics.Recommendation {
	if s.Recommended == nil || s.Recommended.Setup == nil || s.Recommended.Setup.Step == nil {
		return nil
	}
	return s.Recommended.Setup.Step.Recommendation
}

// giveRecommendation hands the sweep's choice to some steps, if it was made for their first row. Cells store none.
func (s *Sweep) giveRecommendation(today *ranking.Steps) {
	r := s.RecommendationOfFirstStep()
	first := today.All[0].Runs[0]
	if r == nil || first.Digest != s.RecommendedFor {
		return
	}

	today.Recommend(r, s.RecommendedBeside(first))
	today.Facts().OfAssumed = s.Recommended.Setup.Step.OfAssumed
}

// RecommendedBeside returns the run with the recommended changes, cut to as many replays as the run of a cell has, so that
// the two can be compared.
func (s *Sweep) RecommendedBeside(cell *metrics.Run) *ranking.Candidate {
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
