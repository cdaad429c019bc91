package plots

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file draws the side effects of a sweep's setups.

// mostFigures stand side by side in the summary of a grid, and in that of a review.
const mostFigures = 3

func summaryOfSweep(in *Input, o *Options) (Slide, error) {
	selection, err := in.Select(o.Where)
	if err != nil {
		return Slide{}, err
	}

	r := selection.Review
	var x *sweep.Dimension
	if o.X != "" {
		axis, err := axisNamed(in.Sweep, "--x", o.X)
		if err != nil {
			return Slide{}, err
		}
		if at := slices.IndexFunc(r.Dimensions, func(d *sweep.Dimension) bool { return d.Index == axis }); at >= 0 {
			x = r.Dimensions[at]
		}
	}
	return Slide{Chart: sweepSummary(r, x, false), Answer: selection.Answer}, nil
}

// ReviewSummary draws what the answer of a sweep does to the other figures of its brief.
func ReviewSummary(r *sweep.Review) *Chart { return sweepSummary(r, nil, true) }

// sweepSummary takes x as for the flag --x, or nil. With onlyChanges, it draws just the figures that the answer changes.
func sweepSummary(r *sweep.Review, x *sweep.Dimension, onlyChanges bool) (c *Chart) {
	s, all := arrangementOf(r, r.Shown(), x), r.Candidates()

	var measures []*sweep.Measure
	if s.isGrid() {
		measures = shownMeasures(r, sideEffects...)
		if measures == nil || sweep.DifferInGPUs(r.Contrast()) { // the idle GPU-hours fall as a cluster empties
			measures = append(measures, r.SizeMeasures()...)
		}
	} else {
		measures = slices.Concat(r.SizeMeasures(), shownMeasures(r, ranking.Held, ranking.Idle, ranking.Slowdown, ranking.Requeues))
	}
	hasFigures := len(measures) > 0
	if !hasFigures { // the user may have asked for this kind
		measures = []*sweep.Measure{sweep.FigureMeasure(ranking.Idle)}
		if whyEmpty(ranking.Idle, all) != "" {
			measures[0] = r.GridMeasure()
		}
	}

	if s.isGrid() {
		measures = measures[:min(len(measures), mostFigures)]
	}
	drawn := measures
	if onlyChanges {
		drawn = s.changedAmong(measures)
	}

	if s.isGrid() {
		c = summaryHeat(r, drawn, x)
	} else {
		c = s.chart(titleOfMeasures(drawn), summaryCaption(all, hasHeld(drawn)))
		for _, m := range drawn {
			c.Panels = append(c.Panels, s.panel(m.Title, m, s.shown, s.x, m.Text))
		}
		c = arrange(c)
		c.showsMeansOf(all)
	}

	c.Topic = OnSideEffects
	stateSideEffects(c, r, measures)
	c.LacksFinding = c.LacksFinding || !hasFigures
	return c
}

// changedAmong returns the measures in which the quoted setups differ, as far as a slide has room for them. It returns at least one.
func (s *arrangement) changedAmong(measures []*sweep.Measure) []*sweep.Measure {
	changed := lists.Filter(statedAmong(measures), func(m *sweep.Measure) bool { return isAsked(s.Review, m.Figure) || answerChanges(s.Review, m) })
	if changed == nil {
		return measures[:1]
	}

	// A sweep of the network is about the slowdown, so that takes the first room.
	asked := lists.Filter(changed, func(m *sweep.Measure) bool { return isAsked(s.Review, m.Figure) })
	changed = lists.Distinct(slices.Concat(asked, changed))

	room := mostFigures
	if s.isGrid() {
		room = max(1, mostCellsOnSlide/len(heatGridOf(s.Review, s.SummaryLayout(nil)).setups))
	}
	return changed[:min(len(changed), room)]
}

func isSideEffect(m *sweep.Measure) bool { return m.Figure != nil }

// statedAmong puts the side effects before the busy share and the cost. It leaves out the held GPU-hours, which are a part of the
// idle ones.
func statedAmong(measures []*sweep.Measure) []*sweep.Measure {
	inOrder := lists.Distinct(slices.Concat(lists.Filter(measures, isSideEffect), measures))
	return lists.Filter(inOrder, func(m *sweep.Measure) bool { return m.Figure != ranking.Held })
}

func hasHeld(measures []*sweep.Measure) bool {
	return slices.ContainsFunc(measures, func(m *sweep.Measure) bool { return m.Title == ranking.Held.Title })
}

func titleOfMeasures(measures []*sweep.Measure) string {
	return summaryTitle(lists.Map(measures, func(m *sweep.Measure) string { return m.Title }))
}

// shownMeasures keeps even a slight slowdown if the sweep asks about the network. Otherwise the slowdown of a grid is chance,
// unless the grid compares policies or the answer changes it.
func shownMeasures(r *sweep.Review, figures ...*ranking.Figure) (measures []*sweep.Measure) {
	all := r.Candidates()
	for _, f := range figures {
		isChance := f == ranking.Slowdown && r.HasGrid() && !r.ComparesPolicies() && !answerChanges(r, sweep.FigureMeasure(f))
		if whyEmpty(f, all) == "" && (isAsked(r, f) || f.Shows(all) && !isChance) {
			measures = append(measures, sweep.FigureMeasure(f))
		}
	}
	return measures
}

// isAsked reports whether a figure is the slowdown, and the sweep varies the network.
func isAsked(r *sweep.Review, f *ranking.Figure) bool {
	return f == ranking.Slowdown && r.WithRole(sweep.NetworkRole) != nil
}

// addSideEffects adds a panel beside the bars or curves of the headline for each side effect that differs among their setups.
func (s *arrangement) addSideEffects(c *Chart) {
	for _, m := range shownMeasures(s.Review, sideEffects...) {
		means := lists.Filter(lists.Map(slices.Concat(s.shown, s.packedOf(s.shown)), m.Mean), isNumber)
		if len(means) == 0 {
			continue
		}
		least, most := slices.Min(means), slices.Max(means)
		differs := ranking.DifferByATenth(least, most)
		if m.Figure == ranking.Slowdown {
			const leastChange = 0.05
			differs = most-least >= leastChange || isAsked(s.Review, m.Figure)
		}
		if !differs {
			continue
		}

		p := s.panel(shortTitleOf(m.Figure), m, s.shown, s.x, m.Text)
		p.Uprights = nil // the first panel marks today
		if p.Bars != nil {
			p.Bars.Categories = make([]string, len(p.Bars.Categories))
		}
		c.SideEffects = append(c.SideEffects, m.Figure)
		c.Panels = append(c.Panels, p)
	}
	if c.SideEffects == nil {
		return
	}

	first := &c.Panels[0]
	if s.hasBars {
		first.Title, first.X.Label = first.X.Label, ""
		c.Columns = len(c.Panels)
		return
	}
	first.Title, first.Y.Label = first.Y.Label, ""
	c.Columns, c.FirstIsLarge = 1, true
	for i := range c.Panels[1:] {
		for k := range c.Panels[1+i].Lines {
			c.Panels[1+i].Lines[k].Name = "" // the first panel names the lines
		}
		if 2+i < len(c.Panels) {
			c.Panels[1+i].X.Label = ""
		}
	}
}

// shortTitleOf names a side effect above a narrow panel.
func shortTitleOf(f *ranking.Figure) string {
	if f == ranking.Idle {
		return "idle GPU-hours"
	}
	return f.Title
}

func answerChanges(r *sweep.Review, m *sweep.Measure) bool {
	c, _ := comparisonOfSetups(r, m, r.Contrast())
	return !c.isLevel
}

// stateSideEffects gives a chart of some measures its finding, on the setup of the headline and the one against which it is set.
func stateSideEffects(c *Chart, r *sweep.Review, measures []*sweep.Measure) {
	setups := r.Contrast()

	var comparisons []comparison
	for _, m := range statedAmong(measures) {
		isFurther := !isSideEffect(m) && slices.ContainsFunc(comparisons, func(c comparison) bool { return !c.isLevel })
		if !isFurther {
			own, _ := comparisonOfSetups(r, m, setups)
			comparisons = append(comparisons, own)
		}
	}
	c.finding = changesIn(comparisons, r.Shared(setups))
	c.LacksFinding = c.LacksFinding || len(setups) < 2
	if c.finding == nil {
		first := measures[max(0, slices.IndexFunc(measures, isSideEffect))]
		c.finding, c.LacksFinding = compareSetups(r, first, setups), true
	}

	overloaded := lists.Filter(setups, (*sweep.Setup).IsOverloaded)
	c.remarkOnOverload(lists.Map(overloaded, func(s *sweep.Setup) row { return row{&s.Candidate, r.Apart(s, setups)} }))
}
