package sweep

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A stepLine is the steps with one setting of the other axes.
type stepLine struct {
	*ranking.Steps
	first *Setup         // of its policies
	whole *ranking.Steps // also with the rows that other lines lack

}

// findSteps returns the rows that all settings have, or nil unless each has its steps.
func (g *pointGrid) findSteps() []stepLine {
	lines := g.stepsBySetting()
	if lines == nil {
		return nil
	}
	kept := commonRows(lines)
	for _, l := range lines {
		l.KeepRows(kept)
	}
	return lines
}

// stepsBySetting returns the steps at each setting of the other axes, or nil if some setting has no steps.
func (g *pointGrid) stepsBySetting() (lines []stepLine) {
	if g.policyAxis() < 0 {
		return nil
	}
	for _, points := range g.along(g.policyAxis()) {
		steps := ranking.StepsOf(candidatesOf(points))
		if steps == nil {
			return nil
		}
		if g.IsToday(points[0].Cells[0]) {
			facts := steps.Facts()
			facts.MissedWaitSeconds, facts.RecordedWaiting = g.Today.MissedWaitSeconds, g.Today.RecordedWaiting
		}
		g.giveRecommendation(steps)
		lines = append(lines, stepLine{steps, points[0], new(*steps)})
	}
	return lines
}

// commonRows returns the names of the rows that every setting has. Borrowing counts only if some setting waits for quota
// or gains by it.
func commonRows(lines []stepLine) []string {
	quotaMatters := slices.ContainsFunc(lines, func(l stepLine) bool { return l.All[0].WaitsForQuota() || l.BorrowingHelps() })
	rows := lists.Filter(lines[0].Rows(), func(row *ranking.Candidate) bool {
		lacksRow := func(l stepLine) bool {
			return !slices.ContainsFunc(l.Rows(), func(c *ranking.Candidate) bool { return c.Name == row.Name })
		}
		return !slices.ContainsFunc(lines, lacksRow) && (row != lines[0].Borrowing || quotaMatters)
	})
	return lists.Map(rows, func(c *ranking.Candidate) string { return c.Name })
}

// setupsOfSteps returns a setup for each row of each setting. A recommendation that is no step may have run on today's alone.
func (r *Review) setupsOfSteps() (setups []*Setup) {
	for _, l := range r.steps {
		rows := slices.Insert(l.Rows(), 1, r.grid.RecommendedLike(l.first))
		if rows[1] == nil && l.Recommended.Name == ranking.RecommendedRow && r.grid.IsToday(l.first.Cells[0]) {
			rows[1] = l.Recommended
		}

		for position, row := range rows {
			if row != nil {
				setups = append(setups, r.setupOfRow(row, position, l.first))
			}
		}
	}
	return setups
}

// isOfRecommendedPolicy reports whether all points have one policy, whose recommended changes have run beside them.
func (g *pointGrid) isOfRecommendedPolicy() bool {
	return g.RecommendedRuns != nil && len(g.Axes[g.Axis(PolicyPath)].Values) == 1
}

// advises reports whether the dimension of the policies has today's scheduler first, and then changes to it.
func (r *Review) advises() bool { return r.steps != nil || r.grid.isOfRecommendedPolicy() }

// setupsOfChanges returns the recommended setups of a sweep without steps.
func (r *Review) setupsOfChanges() (setups []*Setup) {
	for _, p := range r.grid.points {
		if row := r.grid.RecommendedLike(p); row != nil {
			setups = append(setups, r.setupOfRow(row, 1, p))
		}
	}
	return setups
}

// setupOfRow gives some runs a position among the policies, and otherwise the setting of a point.
func (r *Review) setupOfRow(row *ranking.Candidate, position int, setting *Setup) *Setup {
	axis, like := r.Policy().Index, setting.Cells[0]
	s := &Setup{Candidate: *row}
	for _, run := range row.Runs {
		c := &Cell{At: slices.Clone(like.At), Values: slices.Clone(like.Values), Digest: run.Digest, Metrics: run.Metrics, Dir: like.Dir,
			Nodes: like.Nodes, ExcessQuota: like.ExcessQuota}
		c.At[axis] = position
		c.Values[axis] = row.Name
		s.Cells = append(s.Cells, c)
	}
	return s
}

// IsRecommended reports whether a setup has the recommended changes, with any setting.
func (r *Review) IsRecommended(s *Setup) bool {
	switch {
	case !r.advises() || !r.recommendation().HasChanges():
		return false
	case r.grid.RecommendedRuns != nil || r.steps == nil:
		return r.Policy().value(s) == ranking.RecommendedRow
	}
	return r.Policy().value(s) == r.baseSteps().Recommended.Name
}

// changed returns a setup with the recommended changes, or nil.
func (r *Review) changed(s *Setup) *Setup {
	if !r.advises() {
		return nil
	}
	line := r.line(s, r.Policy())
	if at := slices.IndexFunc(line, r.IsRecommended); at >= 0 {
		return line[at]
	}
	return nil
}

// Shown returns the setups of the brief and the first chart. Of the steps, those are today's, the recommended one, and any that
// a sentence names.
func (r *Review) Shown() []*Setup {
	if r.steps == nil {
		return r.Setups
	}
	policy := r.Policy()
	return lists.Filter(r.Setups, func(s *Setup) bool {
		isCited := slices.ContainsFunc(r.cited, func(cited *Setup) bool { return cited.Agrees(s, policy) })
		return policy.IsToday(s) || r.IsRecommended(s) || s.Step() == metrics.AssumedRow || isCited
	})
}

// baseSteps returns those with the setting of Base.
func (r *Review) baseSteps() stepLine {
	settings := r.Except(r.Policy())
	return r.steps[slices.IndexFunc(r.steps, func(l stepLine) bool { return r.Base.Agrees(l.first, settings...) })]
}

// recommendation returns that of the sweep, if the answer speaks of it. It may be nil.
func (r *Review) recommendation() *metrics.Recommendation {
	buysBesideToday := r.ComparesPolicies() && len(r.targets) > 0 && r.grid.RunOfToday() == nil
	if r.recommendsForBase() || r.advises() || buysBesideToday {
		return r.grid.RecommendationOfFirstStep()
	}
	return nil
}

// recommendsForBase reports whether the recommendation, if there is one, starts from Base. It does not if the axes lack
// today's values.
func (r *Review) recommendsForBase() bool {
	return r.grid.RecommendationOfFirstStep() == nil || r.grid.RecommendedFor == r.Base.Runs[0].Digest
}

// recommended returns the runs of the changes to Base. It is nil if the answer offers none.
func (r *Review) recommended() *ranking.Candidate {
	switch {
	case !r.recommendation().HasChanges() || !r.recommendsForBase() || r.lengthened() != nil:
		return nil
	case r.changed(r.Base) != nil:
		return &r.changed(r.Base).Candidate
	case r.steps != nil:
		return r.baseSteps().Recommended
	}
	return r.grid.RecommendedBeside(r.Base.Runs[0])
}

func (r *Review) decision() ranking.Decision {
	d := ranking.Decision{Recommendation: r.recommendation()}
	if r.isConditional() {
		d.Concerns = append(d.Concerns, "you run "+r.baseSteps().All[0].Name)
	}
	guessesPolicy := r.ComparesPolicies() && r.grid.Today.KnownPolicy() == "" || r.guessesListedPolicy()
	if guessesPolicy && d.Recommendation != nil {
		d.Concerns = append(d.Concerns, "you run "+ranking.SchedulerOf(d.Recommendation.Policy))
	}
	if !r.recommendsForBase() {
		d.Concerns = append(d.Concerns, "the cluster stays as it is")
	}
	return d
}

// isConditional reports whether the site may run another scheduler than that of the steps.
func (r *Review) isConditional() bool { return r.steps != nil && r.baseSteps().IsConditional() }

func (r *Review) recommendationWords() answer.Statement {
	if r.Base.wasStopped() { // its undone work is that of the stop
		return answer.NewStatement(nil, answer.If(r.decision().Concerns, "lengthen the timeout before you change other settings"))
	}
	if r.recommendation() == nil {
		return r.baseSteps().Statement(r.decision())
	}
	words := r.decision().Statement()
	if !r.recommendation().HasChanges() && len(r.Dimensions) > 1 { // the other sentences have the delays
		words.Sentences = answer.Only(words.Sentences, answer.Decision)
	}
	return words
}

// These begin a sentence on the recommended setup, and on today's beside it.
const (
	withChanges   = "with the recommended changes"
	withoutAdvice = "without the recommended changes"
)

// setupPhrase names the setup of which a verdict speaks, if the answer speaks of others too. Otherwise it is "".
func (r *Review) setupPhrase() string {
	switch {
	case r.isConditional():
		return "under " + r.baseSteps().All[0].Name + " as it is"
	case r.recommendation().HasChanges() && !r.ComparesPolicies():
		return withoutAdvice
	}
	return r.underChosen()
}

// setupOfSize is setupPhrase for the verdict on the sizes. Today's settings go without saying there, since the recommended changes
// follow it in a sentence of their own.
func (r *Review) setupOfSize() string {
	if setup := r.setupPhrase(); setup != withoutAdvice {
		return setup
	}
	return ""
}

// withComma lets a clause follow a phrase that may be "".
func withComma(phrase string) string {
	if phrase == "" {
		return ""
	}
	return phrase + ", "
}

// onOtherSchedulers answers for the assumed one, and names a what-if that is far faster.
func (r *Review) onOtherSchedulers() []answer.Statement {
	steps := r.baseSteps().whole
	var sentences []string
	if assumed := r.baseSteps().AssumedRow(); assumed != nil {
		s := r.SetupOf(assumed)
		if r.sizeAxes() != nil {
			sentences = append(sentences, r.nameSize(s).concerning("you run "+ranking.BatchScheduler))
		}
		for _, d := range r.WithRole(DemandRole) {
			sentences = append(sentences, fmt.Sprintf("Under %s as it is, %s.", ranking.BatchScheduler, delaysClause(d, r.line(s, d), s)))
		}
	}

	forBatch := answer.Statement{Sentences: answer.Figures.OfNotes(r.grid.Warnings.Only(notice.BatchAnswer))}
	statements := slices.Concat([]answer.Statement{steps.UnderBatch()}, answer.Further(sentences...), []answer.Statement{forBatch})
	if r.recommendsForBase() && !steps.All[0].LacksTimeLimits() {
		statements = append(statements, answer.Further(steps.FasterScheduler())...)
	}
	return statements
}

// otherStart returns the answer of the steps with another start of the log, if the guess about that start decides the delays
// of Base.
func (r *Review) otherStart() *metrics.OtherStart {
	if r.steps == nil || r.variesStart() {
		return nil
	}
	return r.baseSteps().OtherStart()
}

// hasJudgedStart reports whether a run or the recorded waits have told what an empty start costs.
func (r *Review) hasJudgedStart() bool {
	if r.steps == nil {
		return r.grid.Warnings.Has(notice.OtherStart)
	}
	matchesRecord := r.grid.Today != nil && r.grid.Today.MatchesRecord
	return matchesRecord || r.baseSteps().Facts().TriedOtherStart
}

func (r *Review) variesCheckpoints() bool {
	return r.dimension(func(d *Dimension) bool { return d.Sets("checkpoint") }) != nil
}

func (r *Review) variesStart() bool {
	return r.dimension(func(d *Dimension) bool { return d.Sets("workload.start") }) != nil
}

// FirstCellOfSteps returns the first cell of the comparison in steps that has the setting of Base. It returns nil if the
// sweep has no steps.
func (r *Review) FirstCellOfSteps() *Cell {
	if r.steps == nil {
		return nil
	}
	return r.baseSteps().first.Cells[0]
}

// Steps returns the comparison in steps for each setting of the other axes, with the rows that all settings have. It returns nil
// if some setting has no steps.
func (s *Sweep) Steps() []*ranking.Steps {
	var all []*ranking.Steps
	for _, line := range s.newPointGrid(s.AllCells()).findSteps() {
		all = append(all, line.Steps)
	}
	return all
}
