package plots

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file arranges the setups of a sweep as curves or bars. One axis runs along each panel, and another has the colours. With
// more axes, or too many lines, the review has heat maps instead.

// Bounds on what one slide can show.
const (
	mostValuesAsBars = 3
	mostBars         = 36 // in a panel
	mostCurves       = 5  // of a grid
)

// An arrangement gives the setups of a review their places in a chart.
type arrangement struct {
	*sweep.Review
	shown, packed        []*sweep.Setup
	x, coloured, further []*sweep.Dimension // coloured has one at most
	hasBars              bool
	omission             string // a sentence on the setups that are not shown, or ""

	// Only a chart of one figure has these.
	levels []level
	named  *sweep.Setup
}

// arranged returns curves along some dimensions. The policies get the colours or, if there is only one, the longest other axis.
func arranged(r *sweep.Review, shown []*sweep.Setup, x []*sweep.Dimension) *arrangement {
	s := &arrangement{Review: r, shown: shown, packed: r.ShownPacked(), x: x}
	others := r.Except(x...)
	varying := lists.Filter(others, func(d *sweep.Dimension) bool { return len(sweep.Groups(shown, d)) > 1 })

	switch policy := r.Policy(); {
	case slices.Contains(varying, policy), varying == nil && slices.Contains(others, policy):
		s.coloured = []*sweep.Dimension{policy}
	case varying != nil:
		s.coloured = []*sweep.Dimension{r.LongestAxis(varying)}
	}
	s.further = slices.DeleteFunc(varying, func(d *sweep.Dimension) bool { return slices.Contains(s.coloured, d) })
	return s
}

// arrangementOf chooses between curves and bars. It takes the dimension along the panels, or nil for the size or else the last.
func arrangementOf(r *sweep.Review, shown []*sweep.Setup, x *sweep.Dimension) *arrangement {
	settings := r.Except(r.Policy())
	var along []*sweep.Dimension
	if len(settings) > 0 && !slices.Contains(settings, x) {
		x = cmp.Or(r.LongestAxis(r.WithRole(sweep.SizeRole)), settings[len(settings)-1])
	}
	if len(settings) > 0 {
		along = []*sweep.Dimension{x}
	}

	s := arranged(r, shown, along)
	s.hasBars = along == nil || x.Numbers == nil || x.Role != sweep.SizeRole && len(sweep.Groups(shown, x)) <= mostValuesAsBars
	if s.hasBars && len(shown) > mostBars {
		s.omission = fmt.Sprintf("These are the first %d of %d setups.", mostBars, len(shown))
		s.shown = shown[:mostBars]
	}
	return s
}

// isGrid reports whether the setups differ in too much for one panel of bars or curves, unless those are hasFewCurves.
func (s *arrangement) isGrid() bool {
	hasTwoSettings := s.coloured != nil && !s.coloured[0].IsPolicy()
	return s.HasGrid() || hasTwoSettings || len(s.further) > 0
}

// hasFewCurves reports whether a few lines along one axis of sizes have all cells of a grid. A line has no place for a word.
func (s *arrangement) hasFewCurves(m *sweep.Measure) bool {
	hasWord := func(setup *sweep.Setup) bool { return !isNumber(s.GridValue(m, setup)) }
	isAlongSizes := !s.hasBars && slices.Equal(s.x, s.WithRole(sweep.SizeRole))
	return isAlongSizes && len(s.further) == 0 && len(s.series()) <= mostCurves && !slices.ContainsFunc(s.shown, hasWord)
}

// ReviewSteps draws the work delay of all setups, also of those that the brief leaves out. It is nil for a grid, which the page has.
func ReviewSteps(r *sweep.Review) *Chart {
	s := arrangementOf(r, r.Setups, nil)
	if s.isGrid() {
		return nil
	}
	return s.chartOf(sweep.WorkDelay)
}

// chartOf draws one figure in one panel.
func (s *arrangement) chartOf(m *sweep.Measure) *Chart {
	c := s.chart(m.Title, definitionOf(s.Review, m))
	if m.IsReal {
		s.explainEstimates(c)
	}

	p := s.panel("", m, s.shown, s.x, m.Text)
	switch {
	case m.IsTime:
		p = s.timePanel(m, s.shown)
	case s.hasBars:
		p.X.Label = m.Title
	default:
		p.Y.Label = m.Title
	}
	c.Panels = []figure.Panel{p}

	setBasisOfSweep(c, s.Review, m)
	return c
}

// explainEstimates says how to read the range of a real wait.
func (s *arrangement) explainEstimates(c *Chart) {
	if _, target := s.Level(); target != "" {
		c.explain(topMustMeet)
	}
}

const topMustMeet = "The top of the range must meet the target."

// chart returns one without panels, whose caption says how to read it.
func (s *arrangement) chart(title, definition string) *Chart {
	c := NewChart(titleBy(title, slices.Concat(s.x, s.coloured, s.further)), definition)
	c.remark(s.omission)

	mark := ""
	if s.hasBars {
		mark = "‡ "
	}
	unfinished, stopped := sweep.DivideByFault(s.shown)
	if unfinished != nil {
		c.remark(mark + "Some jobs never finish " + s.whereOf(unfinished) + ".")
	}
	if stopped != nil {
		c.remark(mark + "The sweep has no figures " + s.whereOf(stopped) + ", since nearly no gang can be ready in time.")
	}
	if s.Base.Fault == "" && s.Base.Amount(metrics.UndoneJobs) > 0 {
		c.remark("Jobs that finish in no setup are left out.")
	}
	return c
}

// whereOf names one or two setups, and counts more.
func (s *arrangement) whereOf(some []*sweep.Setup) string {
	if len(some) > 2 {
		return "in " + text.Count(len(some), "setup")
	}
	return text.List(lists.Map(some, func(setup *sweep.Setup) string { return cmp.Or(s.Apart(setup, s.shown), "here") }))
}

// arrange gives a chart its columns. Bars side by side share the names of their rows.
func arrange(c *Chart) *Chart {
	c.Columns = across(len(c.Panels))
	for i, p := range c.Panels {
		if first := c.Panels[i-i%c.Columns].Bars; first != p.Bars && slices.Equal(first.Categories, p.Bars.Categories) {
			p.Bars.Categories = make([]string, len(first.Categories))
		}
	}
	return labelBelow(c)
}

// panel draws some setups, which differ in their policy and along some dimensions.
func (s *arrangement) panel(title string, m *sweep.Measure, setups []*sweep.Setup, along []*sweep.Dimension, barText func(*sweep.Setup) string) figure.Panel {
	p := figure.Panel{Title: title}
	places := sweep.Groups(setups, along...)
	if s.hasBars {
		p.X = s.valueAxis(m, 1)
		p.Bars = &figure.Bars{Grouped: true, Categories: lists.Map(places, func(same []*sweep.Setup) string {
			name := sweep.Describe(same[0], along)
			saysToday := len(along) == 1 && strings.HasPrefix(name, "today's")
			if s.CallsToday(same[0], s.x...) && !saysToday {
				return name + answer.TodayMark
			}
			return name
		})}
	} else {
		p.Y = s.valueAxis(m, 1.25)
		p.X, p.Uprights = s.settingAxis()
	}

	for _, one := range s.series() {
		own := lists.Map(places, func(same []*sweep.Setup) *sweep.Setup { return s.setupOf(one, same) })
		if s.hasBars {
			p.Bars.Layers = append(p.Bars.Layers, one.layer(m, own, barText))
		} else {
			p.Lines = append(p.Lines, s.line(one, m, own))
		}
	}
	return p
}

// setupOf returns the setup of a series at the place of some others, or nil.
func (s *arrangement) setupOf(series policySeries, place []*sweep.Setup) *sweep.Setup {
	if series.isPacked {
		place = s.packedOf(place)
	}
	at := slices.IndexFunc(place, func(setup *sweep.Setup) bool { return setup.Agrees(series.example, s.coloured...) })
	if at < 0 {
		return nil
	}
	return place[at]
}

// packedOf returns those packed rows of some setups that the chart has.
func (s *arrangement) packedOf(setups []*sweep.Setup) []*sweep.Setup {
	return lists.Filter(s.packed, func(packed *sweep.Setup) bool {
		return slices.ContainsFunc(setups, func(setup *sweep.Setup) bool { return setup.Agrees(packed, s.Dimensions...) })
	})
}

// valueAxis begins at the floor, so that noise looks small, and is the same in all panels. room is a factor for the numbers.
func (s *arrangement) valueAxis(m *sweep.Measure, room float64) figure.Axis {
	a := figure.Axis{Min: m.Floor, Format: tickOf(m)}
	extent := 0.5
	switch m.ID {
	case answer.HeldColumn, answer.IdleColumn, answer.RequeuesColumn:
		a.Whole = true
		extent = 1
	}
	a.Max = m.Floor + float64(room*max(extent, s.highest(m)-m.Floor))
	return a
}

func (s *arrangement) highest(m *sweep.Measure) (value float64) {
	for _, setup := range slices.Concat(s.shown, s.packedOf(s.shown)) {
		value = max(value, rangeOf(m.Values(setup)).High)
	}
	return value
}

// position returns the number of a setup on the axis along the panels or, if that has none, its place among the shown values.
func (s *arrangement) position(setup *sweep.Setup) float64 {
	x := s.x[0]
	if x.Numbers != nil {
		return x.Number(setup)
	}
	return float64(slices.IndexFunc(sweep.Groups(s.shown, x), func(same []*sweep.Setup) bool { return same[0].Agrees(setup, x) }))
}

// settingAxis is the same in all panels.
func (s *arrangement) settingAxis() (a figure.Axis, today []figure.Upright) {
	x := s.x[0]
	labels := map[float64]string{}
	for _, same := range sweep.Groups(s.shown, x) {
		labels[s.position(same[0])] = x.Label(same[0])
		if s.CallsToday(same[0], x) {
			today = []figure.Upright{{X: s.position(same[0]), Text: "today"}}
		}
	}

	ticks := slices.Sorted(maps.Keys(labels))
	if x.Numbers == nil {
		return figure.Axis{Label: axisInWords(x.Title, x.IsQuota()), Names: lists.Map(ticks, func(at float64) string { return labels[at] })}, today
	}

	least, most := ticks[0], ticks[len(ticks)-1]
	a = figure.Axis{Label: axisInWords(x.Title, x.IsQuota()), Ticks: ticks, Format: func(v float64) string { return labels[v] }}
	if least > 0 && most >= logRatio*least {
		a.Scale = figure.Log
		return a, today
	}
	margin := cmp.Or(float64((most-least)*0.05), 1)
	a.Min = least - margin
	a.Max = most + margin
	return a, today
}

// A policySeries is the setups of one policy, of one row of the steps, or of one value of another axis.
type policySeries struct {
	name    string // "" for the only one
	style   int
	isBold  bool
	example *sweep.Setup

	isPacked bool // its setups are packed rows
}

// series gives the first row of each policy the colour that this has in every chart.
func (s *arrangement) series() (all []policySeries) {
	var keys []string
	for _, same := range sweep.Groups(s.shown, s.coloured...) {
		first := same[0]
		name := sweep.Describe(first, s.coloured)
		key := first.Label()
		isSetting := len(s.coloured) > 0 && !s.coloured[0].IsPolicy()
		if slices.Contains(keys, key) || first.IsRecommendedRow || isSetting {
			key = name
		}
		keys = append(keys, key)
		all = append(all, policySeries{name: ranking.MarkedInChart(sweep.Describe(first, s.coloured), &first.Candidate, s.Candidates()), isBold: !isSetting && s.IsRecommended(first), example: first})
	}
	for _, same := range sweep.Groups(s.packedOf(s.shown), s.coloured...) {
		packed := same[0]
		name := cmp.Or(sweep.Describe(packed, s.coloured), packed.Scheduler()) + ranking.PackingMark
		keys = append(keys, name)
		all = append(all, policySeries{name: name, example: packed, isPacked: true})
	}
	taken := styles(keys)
	for i, style := range taken {
		all[i].style = style
		if all[i].isBold && !slices.Contains(taken, decidedStyle) { // as in a plan
			all[i].style = decidedStyle
		}
	}
	return all
}

// layer takes nil for a setup that has not run.
func (p policySeries) layer(m *sweep.Measure, setups []*sweep.Setup, barText func(*sweep.Setup) string) figure.Layer {
	n := len(setups)
	l := figure.Layer{Name: p.name, Color: figure.Style(p.style), Values: make([]float64, n), Texts: make([]string, n), Ranges: make([]figure.Range, n)}
	for i, s := range setups {
		if s == nil {
			if !p.isPacked { // which is drawn only with the settings that the answer speaks of
				l.Texts[i] = "not run"
			}
			continue
		}
		l.Values[i] = m.Mean(s)
		l.Texts[i] = barText(s)
		l.Ranges[i] = rangeOf(m.Values(s))
		if s.Fault != "" && m.Values(s) != nil {
			l.Texts[i] += " ‡"
		}
	}
	return l
}

// line leaves a gap where a grid has a word.
func (s *arrangement) line(p policySeries, m *sweep.Measure, setups []*sweep.Setup) figure.Line {
	l := figure.Line{Name: p.name, Style: p.style + 1, Bold: p.isBold}
	for _, setup := range setups {
		if setup == nil {
			continue
		}
		at := figure.Point{X: s.position(setup), Y: m.Mean(setup)}
		if !isNumber(s.GridValue(m, setup)) {
			at.Y = math.NaN()
		}
		l.Points = append(l.Points, at)
		l.Band = append(l.Band, rangeOf(m.Values(setup)))
		if p.name == "" {
			l.Texts = append(l.Texts, m.Text(setup))
		}
	}
	l.Marks = l.Points
	return l
}

func rangeOf(values []float64) figure.Range {
	if values == nil {
		return figure.Range{}
	}
	return figure.Range{Low: slices.Min(values), High: slices.Max(values)}
}
