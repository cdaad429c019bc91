package sweep

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A stepLine is the steps with one setting of the other axes.
type stepLine struct {
	*ranking.Steps
	first *point         // of its policies
	whole *ranking.Steps // also with the rows that other lines lack
}

// findSteps returns nil unless there are several settings, every one has its steps, and the delays are the question.
func (g *pointGrid) findSteps() []stepLine {
	all := candidates(g.points)
	asksForMore := g.MetricIsNamed() || ranking.DecidesBy(metrics.TotalCost, all) || ranking.LacksSpeeds(all)
	if len(g.varying) < 2 || asksForMore {
		return nil
	}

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

// stepsBySetting returns nil unless every setting has its steps.
func (g *pointGrid) stepsBySetting() (lines []stepLine) {
	if g.policyAxis() < 0 {
		return nil
	}
	for _, points := range g.along(g.policyAxis()) {
		steps := ranking.StepsOf(lists.Map(points, func(p *point) *ranking.Candidate { return &p.Candidate }))
		if steps == nil {
			return nil
		}
		if g.IsToday(points[0].cells[0]) {
			facts := steps.All[0].Runs[0].Setup.Step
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

// centralSteps returns the line that the answer starts from, which is today's as far as the sweep has it.
func (f *Finding) centralSteps() stepLine {
	lines := f.steps
	if f.sizes != nil {
		gpus := f.sizes.rankings[f.sizes.base].points[0].gpus()
		lines = lists.Filter(lines, func(l stepLine) bool { return l.first.gpus() == gpus })
	}
	return f.grid.nearestToToday(lines)
}

// isTodayOn reports whether a point is known to have today's value on an axis.
func (g *pointGrid) isTodayOn(axis int, p *point) bool {
	return g.Today != nil && axis < len(g.Today.At) && g.Today.At[axis] == p.at(axis)
}

// nearestToToday returns the first of the lines that have today's value on the most axes.
func (g *pointGrid) nearestToToday(lines []stepLine) stepLine {
	shared := func(l stepLine) int {
		return len(lists.Filter(g.varying, func(axis int) bool { return g.isTodayOn(axis, l.first) }))
	}
	return slices.MaxFunc(lines, func(a, b stepLine) int { return cmp.Compare(shared(a), shared(b)) })
}

// stepsAlong returns the lines that differ from the central one on one axis at most.
func (f *Finding) stepsAlong(axis int) []stepLine {
	central := f.centralSteps().first
	return lists.Filter(f.steps, func(l stepLine) bool {
		return !slices.ContainsFunc(f.grid.except(axis), func(a int) bool { return l.first.at(a) != central.at(a) })
	})
}

// stepSentences is the conclusion of a sweep in steps. No purchase may rest on waits that the log contradicts, so such a doubt
// comes first.
func (f *Finding) stepSentences() (sentences []string) {
	g, central := f.grid, f.centralSteps()
	if central.whole.MissesRecordedWaits() {
		sentences = central.whole.Headline()
	}

	growth := f.effectOfDemand()
	switch {
	case growth != nil:
		return slices.Concat(sentences, growth, f.recommendationSentences())
	case f.sizes != nil:
		sentences = append(sentences, f.sizeSentences()...)
	default:
		sentences = append(sentences, f.recommendationSentences()...)
	}

	for _, axis := range g.except(g.policyAxis()) {
		if f.sizes == nil || axis != f.sizes.axis {
			sentences = append(sentences, f.axisSentence(axis))
		}
	}
	return sentences
}

// hasChoiceInTable reports whether the recommendation is for the central steps. It is not if the axes lack today's values.
func (f *Finding) hasChoiceInTable() bool {
	return f.grid.recommendation() == nil || f.grid.recommendation() == f.centralSteps().Recommendation
}

// recommendationSentences gives the recommendation, and the cluster that it is for.
func (f *Finding) recommendationSentences() []string {
	central := f.centralSteps()
	r := cmp.Or(f.grid.recommendation(), central.Recommendation)
	if central.whole.MissesRecordedWaits() {
		return []string{ranking.InReplay(r)}
	}

	where := "with " + f.settingsOf([]stepLine{central})
	if !f.hasChoiceInTable() {
		where = "on the cluster as given"
	} else if f.sizes != nil && len(f.grid.except(f.grid.policyAxis())) == 1 {
		where = "on " + f.sizes.rankings[f.sizes.base].Setting
	}
	if central.IsConditional() {
		where = "if you run " + central.All[0].Name + " " + where
	}
	return slices.Concat([]string{text.Sentence(where + ", " + ranking.Recommend(r))}, f.worthOfRecommendation(), central.whole.UnderBatch())
}

// otherStart returns nil unless a guess about the start of the log decides the central delays.
func (f *Finding) otherStart() *metrics.OtherStart {
	if slices.ContainsFunc(f.grid.varying, func(axis int) bool { return f.grid.Axes[axis].Sets("workload.start") }) {
		return nil
	}
	return f.centralSteps().OtherStart()
}

// hasJudgedStart reports whether a run or the recorded waits have told what an empty start costs the central steps.
func (f *Finding) hasJudgedStart() bool {
	if f.steps == nil {
		return f.grid.Warnings.Has(notice.OtherStart)
	}
	matchesRecord := f.grid.Today != nil && f.grid.Today.MatchesRecord
	return matchesRecord || f.centralSteps().All[0].Runs[0].Setup.Step.TriedOtherStart
}

// effectOfDemand gives the delay of each scheduler that the site may run, if the sweep varies nothing else but the demand. Otherwise it is nil.
func (f *Finding) effectOfDemand() []string {
	g := f.grid
	axes := g.except(g.policyAxis())
	if len(axes) != 1 || !slices.ContainsFunc(g.Axes[axes[0]].Paths, ranking.ChangesLoad) {
		return nil
	}

	const mostValues = 4
	lines := evenlySpaced(f.steps, mostValues)
	delaysOf := func(rowOf func(stepLine) *ranking.Candidate) string {
		delays := lists.Map(lines, func(l stepLine) string { return ranking.WorkDelayOf(rowOf(l)) })
		return "work finishes " + text.List(delays) + " late"
	}
	ofFirstStep := delaysOf(func(l stepLine) *ranking.Candidate { return l.All[0] }) + " with " + f.settingsOf(lines)
	first := lines[0]
	if !first.IsConditional() {
		return []string{text.Sentence(ofFirstStep)}
	}

	sentence := "If you run " + first.All[0].Name + ", " + ofFirstStep + "."
	if first.AssumedRow() != nil {
		sentence += " If you run " + ranking.BatchScheduler + ", " + delaysOf(func(l stepLine) *ranking.Candidate { return l.AssumedRow() }) + "."
	}
	return []string{sentence}
}

func beatsAll(step *ranking.Candidate, earlier []*ranking.Candidate) bool {
	return len(lists.Filter(earlier, step.Beats)) == len(earlier)
}

// gainsClearly reports whether the k-th step beats the earlier ones with the base setting. In one replay a small lead may
// be chance, so it must then recur with most settings.
func gainsClearly(k int, base stepLine, all []stepLine) bool {
	wins := func(l stepLine) bool { return beatsAll(l.All[k], l.All[:k]) }
	step, before := base.All[k], base.All[k-1]
	halves := func(metric string) bool { return 2*step.Amount(metric) < before.Amount(metric) }
	isLarge := slices.ContainsFunc([]string{metrics.WorkDelay, metrics.JobDelay, metrics.UndoneWork}, halves)
	isReplayed := ranking.BasisOf([]ranking.Candidate{*step}).Replays > 1
	return wins(base) && (isLarge || isReplayed || 2*len(lists.Filter(all, wins)) > len(all))
}

// axisSentence follows the delay of the row that an axis changes most.
func (f *Finding) axisSentence(axis int) string {
	g, lines := f.grid, f.stepsAlong(axis)
	sentence, widest := "The value of "+g.Axes[axis].Name+" makes no clear difference to the delays.", 0.0
	for k, row := range lines[0].Rows() {
		if lines[0].IsOtherScheduler(row) {
			continue
		}
		for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
			delay := func(l stepLine) float64 { return l.Rows()[k].Amount(metric) }
			byDelay := func(a, b stepLine) int { return cmp.Compare(delay(a), delay(b)) }
			low, high := slices.MinFunc(lines, byDelay), slices.MaxFunc(lines, byDelay)
			if !ranking.FarApart(delay(low), delay(high)) || delay(high)-delay(low) <= widest {
				continue
			}
			widest = delay(high) - delay(low)
			at := func(l stepLine) string { return tableprint.Rounded(delay(l)) + " with " + g.name(l.first, []int{axis}) }
			sentence = fmt.Sprintf("The %s changes most under %q: it is %s, and %s.", metrics.Title(metric), row.Name, at(low), at(high))
		}
	}
	return sentence
}

// settingsOf names the settings of some lines. A few values of the only axis share its name.
func (f *Finding) settingsOf(lines []stepLine) string {
	const mostValues = 4
	g := f.grid
	axes := g.except(g.policyAxis())
	names := lists.Map(lines, func(l stepLine) string { return g.name(l.first, axes) })
	if len(axes) > 1 || len(lines) > mostValues {
		return text.Few(names, 2)
	}

	for i := 1; i < len(names); i++ {
		names[i] = lines[i].first.cells[0].Values[axes[0]]
	}
	return text.List(names)
}

// AsSteps returns the sweep with its steps in the place of its policies, for charts, or else the sweep itself.
// Its cells have no folders.
func (s *Sweep) AsSteps() *Sweep {
	g := s.newPointGrid(s.cells())
	lines, axis := g.findSteps(), g.policyAxis()
	if lines == nil {
		return s
	}
	out := *s
	out.Axes, out.Cells = slices.Clone(s.Axes), nil
	out.Axes[axis].Values = lists.Map(lines[0].Rows(), func(c *ranking.Candidate) string { return c.Name })
	for k, name := range out.Axes[axis].Values {
		for _, l := range lines {
			for i, run := range l.Rows()[k].Runs {
				like := l.first.cells[min(i, len(l.first.cells)-1)]
				c := Cell{At: slices.Clone(like.At), Values: slices.Clone(like.Values), Policy: name, Seed: run.Seed, Nodes: like.Nodes,
					Digest: run.Digest, Metrics: run.Metrics, outline: run}
				c.At[axis], c.Values[axis] = k, name
				out.Cells = append(out.Cells, c)
			}
		}
	}
	return &out
}
