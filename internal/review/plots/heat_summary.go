package plots

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file draws the side effects of a grid, and marks the overloaded cells, in which those look better than they are.

// overloadMark is free on a heat map, which outlines the cells that have a star in a brief.
const overloadMark = "*"

// summaryHeat has a heat map for each of some measures. columns may be nil.
func summaryHeat(r *sweep.Review, measures []*sweep.Measure, columns *sweep.Dimension) *Chart {
	g := heatGridOf(r, r.SummaryLayout(columns))
	g.marksOverload = true
	caption := ruledOutCaption(r.Candidates())
	if slices.ContainsFunc(measures, func(m *sweep.Measure) bool { return m.Figure == ranking.Idle }) {
		caption = summaryCaption(r.Candidates(), false)
	}

	var c *Chart
	if len(measures) == 1 {
		c = g.alone(measures[0])
		c.explain(ruledOutCaption(r.Candidates()))
	} else {
		c = g.sideBySide(measures, caption)
	}
	c.remark(g.tierTrade())
	if c.Panels[0].Heat.Texts != nil && slices.ContainsFunc(g.setups, (*sweep.Setup).IsOverloaded) {
		c.remark(overloadMark + " The nodes or a quota are overloaded.")
	}
	return c
}
