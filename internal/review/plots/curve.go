package plots

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// logRatio is the ratio of maximum to minimum from which an axis is logarithmic.
const logRatio = 30

// scaleOf returns an axis for some values of a measure. A linear one begins at the floor, so that noise looks small.
func scaleOf(m *sweep.Measure, values []float64) figure.Axis {
	least, most := math.Inf(1), 0.0
	for _, v := range lists.Filter(values, isNumber) {
		most = max(most, v)
		if v > 0 {
			least = min(least, v)
		}
	}

	a := figure.Axis{Format: tickOf(m)}
	switch isWideRange := most >= logRatio*least && m.Estimated == ""; {
	case isWideRange && m.IsTime:
		a.Scale = figure.LogSeconds
	case isWideRange:
		a.Scale = figure.Log
	case m.IsTime:
		a.Scale, a.Max = figure.Seconds, max(leastSeconds, float64(1.08*most))
	case m.Floor > 0:
		a.Min, a.Max = m.Floor, max(m.Floor+0.5, float64(1.08*most))
	default:
		a.Max = float64(1.08 * most)
	}
	return a
}

// tickOf returns the format of a measure's ticks, which are round and so need fewer digits than its values.
func tickOf(m *sweep.Measure) func(float64) string {
	switch sample := m.Format(1); {
	case m.IsTime:
		return exactTime
	case sample[len(sample)-1] == '%', m.Floor > 0:
		return m.Format
	}
	return FormatNumber
}

// sweepCurve draws a figure over one axis, with a line for each policy and a panel for each combination of the other axes.
func sweepCurve(in *Input, o *Options) (Slide, error) {
	d, err := newDrawing(in, o, "lines", "--x")
	if err != nil {
		return Slide{}, err
	}

	m, s := d.measure, arranged(d.Review, d.Shown(), d.along)
	c := s.chart(m.Title, definitionOf(d.Review, m))
	y, guides := s.scaleWith(m, levelOf(d, o.Target))
	for _, group := range sweep.Groups(s.shown, s.further...) {
		p := s.panel(sweep.Describe(group[0], s.further), m, group, s.x, m.Text)
		p.Y, p.Guides = y, guides
		c.Panels = append(c.Panels, p)
	}

	if m.IsReal {
		s.explainEstimates(c)
	}
	s.nameGaps(c, m)
	setBasisOfSweep(c, d.Review, m)
	return d.slideOf(arrange(c), s.shown), nil
}

// levelOf returns the value that --target gives or, for the figure of the answer, the sweep's own target.
func levelOf(d *drawing, target *float64) []level {
	if target != nil {
		return []level{{sweep.TargetLevel, *target}}
	}
	if seconds, name := d.Level(); name == sweep.TargetLevel && d.isOfAnswer && d.measure.Title == d.Leading().Title {
		return []level{{name, seconds}}
	}
	return nil
}

// scaleWith returns the axis that all panels share, and the lines at some levels.
func (s *arrangement) scaleWith(m *sweep.Measure, levels []level) (figure.Axis, []figure.Guide) {
	values := lists.Map(levels, func(l level) float64 { return l.value })
	var lows []float64
	for _, setup := range slices.Concat(s.shown, s.packedOf(s.shown)) {
		if isNumber(s.GridValue(m, setup)) {
			values = append(values, m.Mean(setup), rangeOf(m.Values(setup)).High)
			lows = append(lows, rangeOf(m.Values(setup)).Low)
		}
	}

	a := scaleOf(m, values)
	a.Label = m.Title
	if a.Scale == figure.Seconds && hidesTarget(levels, a.Max) {
		a.Scale, a.Max = figure.LogSeconds, 0
	}

	// A logarithmic axis without bounds would fit the values of each panel.
	positive := lists.Filter(slices.Concat(values, lows), func(v float64) bool { return isNumber(v) && v > 0 })
	if isLog := a.Scale == figure.Log || a.Scale == figure.LogSeconds; isLog && len(s.further) > 0 && positive != nil {
		const room = 1.15 // keeps the lines off the edges
		a.Min, a.Max = slices.Min(positive)/room, slices.Max(positive)*room
	}
	return a, guidesAt(levels, m.IsTime, m.Format)
}

// nameGaps says why a curve lacks some points, by the words that a grid has in their place.
func (s *arrangement) nameGaps(c *Chart, m *sweep.Measure) {
	gaps := lists.Filter(s.shown, func(setup *sweep.Setup) bool { return !isNumber(s.GridValue(m, setup)) })
	words := lists.Distinct(lists.Map(gaps, func(setup *sweep.Setup) string { return s.GridText(m, setup) }))
	if words != nil {
		c.remark(gapRemark(words))
	}
	for _, entry := range s.WordLegend(m, gaps) {
		c.explain(text.Sentence(entry))
	}
}
