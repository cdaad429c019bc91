package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/report"
)

// This file has what a brief says on the metrics that a study names, beside the ranking.

// asksBeyondRanking reports whether the study's first metric needs a sentence of its own. One that the
// ranking decides by does not: its median would stand beside the ranking's mean, and could contradict it.
func (g *pointGrid) asksBeyondRanking(m *report.Metric) bool {
	return g.MetricIsNamed() && !ranking.DecidesBy(m.Name, candidates(g.points))
}

// atLastLoad returns the points whose load is the last that the study lists. Less demand has shorter
// waits, and is no better for it.
func (g *pointGrid) atLastLoad() []*point {
	last := g.points[len(g.points)-1]
	return lists.Filter(g.points, func(p *point) bool { return maps.Equal(p.Load, last.Load) })
}

// overview says where a metric is best and worst across the rankings, and how much each axis moves it.
func (g *pointGrid) overview(m *report.Metric) []string {
	setting, points := g.nameWithin(g.atLastLoad())
	first, last := (&Ranking{points: points}).extremes(m)
	if first == nil || m.Better == report.Neutral || ranking.LacksSpeeds(candidates(g.points)) {
		return nil
	}
	best, worst := shortSpread(m, first.cells), shortSpread(m, last.cells)
	if best.AtLeast || best.Text == worst.Text {
		return nil
	}
	nameOf := func(extreme *point) string {
		value := shortSpread(m, extreme.cells).Text
		equals := slices.DeleteFunc(slices.Clone(points), func(p *point) bool { return shortSpread(m, p.cells).Text != value })
		name := g.nameOfSet(equals, points)
		if name == "" {
			name = extreme.Name + " and " + text.Count(len(equals)-1, "more setting")
		}
		return name
	}
	words := []string{"lowest", "highest"}
	if m.Better == report.Higher {
		slices.Reverse(words)
	}
	subject := heading(m)
	if setting != "" {
		subject = "With " + setting + ", the " + metrics.Title(m.Name)
	}
	s := fmt.Sprintf("%s is %s with %s (%s), and %s with %s (%s).", subject, words[0], nameOf(first), best.Text, words[1], nameOf(last), worst.Text)
	if ranking.DifferInDemand(&first.Candidate, &last.Candidate) {
		s += " These settings differ in their jobs."
	}
	if countsGPUTime(m) {
		s += " That does not make a setting the best."
	}
	return []string{s, g.effects(m, points)}
}

// effects gives the most that each axis alone changes a metric among some points, the largest first. It
// returns "" for a single axis, whose effect the extremes show.
func (g *pointGrid) effects(m *report.Metric, points []*point) string {
	type effect struct {
		size float64
		text string
	}
	var effects []effect
	axes := 0
	for _, a := range g.varying {
		lines := lists.GroupBy(points, func(p *point) string { return g.name(p, g.except(a)) })
		if len(lines) == len(points) {
			continue
		}
		axes++
		var moved []*point
		widest, isBound, hasUnknown := 0.0, false, false
		for _, line := range lines {
			first, last := (&Ranking{points: line}).extremes(m)
			if first == nil {
				continue
			}
			best, worst := shortSpread(m, first.cells), shortSpread(m, last.cells)
			hasUnknown = hasUnknown || best.AtLeast
			if best.Text == worst.Text || best.AtLeast {
				continue
			}
			moved = append(moved, line...)
			widest = max(widest, math.Abs(worst.Median-best.Median))
			isBound = isBound || worst.AtLeast
		}
		if moved == nil {
			continue
		}
		amount := "by up to " + ranking.ShortValue(m, widest)
		switch {
		case math.IsInf(widest, 1):
			amount = "without bound"
		case isBound:
			amount = "by " + ranking.ShortValue(m, widest) + " or more"
		}
		if where := g.nameOfSet(moved, points); where != "" && !hasUnknown {
			amount += ", only with " + where
		}
		effects = append(effects, effect{widest, g.Axes[a].Name + " (" + amount + ")"})
	}
	if axes < 2 || effects == nil {
		return ""
	}
	slices.SortStableFunc(effects, func(a, b effect) int { return cmp.Compare(b.size, a.size) })
	var parts []string
	for _, e := range effects {
		parts = append(parts, e.text)
	}
	return "That figure depends on " + text.List(parts) + "."
}

// nameOfSet names some of the points by the values that select them, as in "timeout=5m or 15m". It returns
// "" if they are all points, or if those values select others too.
func (g *pointGrid) nameOfSet(some, all []*point) string {
	valuesOn := func(axis int, points []*point) []string {
		return lists.Distinct(lists.Map(points, func(p *point) string { return p.cells[0].Values[axis] }))
	}
	var parts []string
	selected, separator := slices.Clone(all), "/"
	for _, a := range g.varying {
		values := valuesOn(a, some)
		if len(values) == len(valuesOn(a, all)) {
			continue
		}
		selected = slices.DeleteFunc(selected, func(p *point) bool { return !slices.Contains(values, p.cells[0].Values[a]) })
		if len(values) > 1 {
			separator = " and "
		}
		if g.Axes[a].Sets(policyPath) {
			parts = slices.Insert(parts, 0, strings.Join(values, " or "))
		} else {
			parts = append(parts, g.Axes[a].Name+"="+strings.Join(values, " or "))
		}
	}
	if len(selected) != len(some) {
		return ""
	}
	return strings.Join(parts, separator)
}

// tiedSet returns a short name for the best of a ranking over several axes, or "".
func (g *pointGrid) tiedSet(r *Ranking) string {
	if len(r.Best) < 2 || len(g.varying) < 3 {
		return ""
	}
	if len(r.Beaten) == 0 {
		return fmt.Sprintf("all %d", len(r.Best))
	}
	best := slices.DeleteFunc(slices.Clone(r.points), func(p *point) bool { return !slices.Contains(r.Best, p.Name) })
	if name := g.nameOfSet(best, r.points); name != "" {
		return "those with " + name
	}
	return ""
}

// Bounds on the sentences that list the values of metrics.
const listedMetrics, listedPoints, longestListedName = 3, 4, 30

// listed has a sentence with the values of each of some metrics, if the settings are few.
func (g *pointGrid) listed(names []string) (sentences []string) {
	if len(g.points) < 2 || len(g.points) > listedPoints {
		return nil
	}
	hasLongName := func(p *point) bool { return len(p.Name) > longestListedName }
	byRow := len(g.varying) > 1 || slices.ContainsFunc(g.points, hasLongName)
	for _, name := range names[:min(len(names), listedMetrics)] {
		m, _ := report.LookupMetric(name)
		var values []string
		for i, p := range g.points {
			value := shortSpread(m, p.cells).Text
			switch {
			case byRow:
			case i == 0:
				value += " with " + p.Name
			default:
				value += " with " + p.cells[0].Values[g.varying[0]]
			}
			values = append(values, value)
		}
		subject := heading(m)
		if byRow {
			subject += ", row by row"
		}
		sentences = append(sentences, subject+": "+strings.Join(values, "; ")+".")
	}
	return sentences
}

// furtherMetrics returns the metrics that the study names after its first, and a brief has no column for.
func (g *pointGrid) furtherMetrics() []string {
	if !g.MetricIsNamed() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(g.Shown[1:]), func(name string) bool {
		_, isKnown := report.LookupMetric(name) // a study may also name a family
		return !isKnown || ranking.ShownInBrief(name) || ranking.DecidesBy(name, candidates(g.points))
	})
}
