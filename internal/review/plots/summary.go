package plots

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// DefaultKind is the kind of a plot of runs or a sweep for which none is named.
const DefaultKind = "summary"

// maxRows has room for a packed row under each run.
const maxRows = 2 * maxRuns

// The two parts of the idle GPU-hours.
const heldName, freeName = "held by incomplete gangs", "free while jobs wait"

// sideEffects are the figures of a summary, in the order of its panels.
var sideEffects = []*ranking.Figure{ranking.Idle, ranking.Slowdown, ranking.Requeues}

// shownAmong returns those of some figures that have something to show among some candidates.
func shownAmong(all []*ranking.Candidate, figures ...*ranking.Figure) []*ranking.Figure {
	return lists.Filter(figures, func(f *ranking.Figure) bool { return whyEmpty(f, all) == "" && f.Shows(all) })
}

// summaryTitle lists the titles of some panels.
func summaryTitle(titles []string) string {
	if len(titles) == 2 { // the first may end in a clause
		return upper(titles[0] + ", and " + titles[1])
	}
	return upper(text.List(titles))
}

func titlesOf(figures []*ranking.Figure) []string {
	return lists.Map(figures, func(f *ranking.Figure) string { return f.Title })
}

func summaryOfRuns(in *runSet, o *Options) (*Chart, error) {
	if o.X != "" {
		return nil, errors.New("--x chooses an axis of a sweep, got runs")
	}
	return runsSummary(in.ranking), nil
}

// runsSummary draws the side effects of the rows of the brief.
func runsSummary(f *ranking.Finding) *Chart {
	if e := ranking.EffectIn(f); e != nil && e.Leads {
		named := func(side ranking.EffectSide) *ranking.Candidate {
			return &ranking.Candidate{Name: side.Name, Runs: side.Setup.Runs}
		}
		return summaryBars([]*ranking.Candidate{named(e.Before), named(e.After)}, rowsOfEffect(e))
	}

	all, compared := rowsOfRuns(f)
	c := summaryBars(all, compared)
	if steps := ranking.StepsIn(f); steps != nil {
		c.remark(steps.WhatIfLegend(nil)...)
	}
	return c
}

// summaryBars draws as many of some candidates as fit. Its title compares one or two rows.
func summaryBars(all []*ranking.Candidate, compared []row) *Chart {
	figures := shownAmong(all, sideEffects...)
	if figures == nil { // the user may have asked for this kind
		figures = []*ranking.Figure{ranking.Idle, ranking.Requeues}
	}

	var comparisons []comparison
	for _, f := range figures {
		q := quantityOfFigure[f]
		comparisons = append(comparisons, q.compare(lists.Map(compared, q.read)))
	}

	panels := sideEffectPanels(all, figures)
	c := NewChart(summaryTitle(titlesOf(figures)), summaryCaption(all, dividesIdle(panels)), panels...)
	c.Columns, c.Topic = len(c.Panels), OnSideEffects
	c.showsMeansOf(all)
	c.remark(omittedRuns(all))
	c.remarkOnOverload(overloadedOf(compared))

	c.finding = changesIn(comparisons, "")
	if c.finding == nil {
		c.finding = comparisons[0].sentences("")
	}
	return c
}

// Comparison draws the delays and any side effects of as many of some candidates as fit.
// It leaves out those that may owe their delays to looser rules.
func Comparison(all []*ranking.Candidate, remarks ...string) *Chart {
	aside := ranking.SetAside(all)
	all = withoutLooserRows(all)
	figures := shownAmong(all, sideEffects...)
	panels := sideEffectPanels(all, figures)
	for _, p := range panels {
		if p.Bars != nil { // the first panel names the rows
			p.Bars.Categories = make([]string, len(p.Bars.Categories))
		}
	}

	caption := JoinSentences(ranking.DelayLegend, summaryCaption(all, dividesIdle(panels)))
	title := summaryTitle(append([]string{"delays"}, titlesOf(figures)...))
	c := NewChart(title, caption, slices.Insert(panels, 0, delayPanel("delay", all))...)
	c.Columns = len(c.Panels)
	c.showsMeansOf(all)
	c.remark(omittedRuns(all), ranking.SetAsideCaption(aside))
	c.remark(remarks...)
	c.SideEffects, c.HasEveryRow = figures, aside == nil && len(all) <= maxRows
	return c
}

// MoreNodes draws the delays of today's cluster beside the delays of a larger cluster, for which an advice has no other figures.
func MoreNodes(today *ranking.Candidate, more *metrics.MoreNodes) *Chart {
	p := delayPanel("delay", []*ranking.Candidate{today})
	p.Bars.Categories = append(p.Bars.Categories, answer.SizeLabel(nil, more.Added))
	for i, seconds := range []float64{more.WorkDelaySeconds, more.JobDelaySeconds} {
		l := &p.Bars.Layers[i]
		l.Values, l.Texts = append(l.Values, seconds), append(l.Texts, tableprint.Rounded(seconds))
		l.Ranges = append(l.Ranges, rangeOf([]float64{seconds}))
	}
	p.X = SecondsAxis("", max(time.Minute.Seconds(), endOfBars(p.Bars.Layers)))

	c := NewChart("The delays today and with more nodes", ranking.DelayLegend, p)
	c.showsMeansOf([]*ranking.Candidate{today})
	c.HasEveryRow = true
	return c
}

func withoutLooserRows(all []*ranking.Candidate) []*ranking.Candidate {
	aside := ranking.SetAside(all)
	return lists.Filter(all, func(c *ranking.Candidate) bool { return !slices.Contains(aside, c) })
}

// RunsComparison is the Comparison of the rows of a finding, as its answer sees them.
func RunsComparison(f *ranking.Finding, a *answer.Answer) *Chart {
	rows := ranking.RowsAsAsked(f)
	if len(rows) > maxRows { // the best ones must be among those that fit
		rows = ranking.TableRows(f)
	}
	if !namesRow(a) {
		return Comparison(rows)
	}

	advised := ranking.Choice(f)
	marked := withMark(rows, advised, ranking.RecommendedRow)
	if closest := ranking.ClosestToLog(f); closest != advised {
		marked = withMark(marked, closest, "like today")
	}

	c := Comparison(marked)
	if advised != nil && !ranking.QuotesJobDelay(f) { // the table has it, and its bars would crowd those that decide
		keepWorkDelay(&c.Panels[0])
	}
	return c
}

// keepWorkDelay takes a delayPanel.
func keepWorkDelay(p *figure.Panel) {
	work := p.Bars.Layers[0]
	work.Name = ""
	p.Title, p.Bars.Layers = metrics.Title(metrics.WorkDelay), []figure.Layer{work}
}

// withMark returns some rows, of which one has some words after its name. That one may be nil.
func withMark(rows []*ranking.Candidate, one *ranking.Candidate, words string) []*ranking.Candidate {
	return lists.Map(rows, func(c *ranking.Candidate) *ranking.Candidate {
		if one == nil || c.Runs[0] != one.Runs[0] {
			return c
		}
		marked := *c
		marked.Name += " (" + words + ")"
		return &marked
	})
}

// StepsComparison is the Comparison of some steps.
func StepsComparison(steps *ranking.Steps) *Chart {
	rows, _ := stepRows(steps)
	drawn := lists.Map(withoutLooserRows(rows), func(c *ranking.Candidate) string { return c.Name })
	c := Comparison(rows, steps.WhatIfLegend(drawn)...)
	if steps.TopologyGainsLittle() { // its row often has the least slowdown and the fewest requeues
		c.reservations = []string{"Topology is not recommended, because it hardly shortens the delays."}
	}
	return c
}

func sideEffectPanels(all []*ranking.Candidate, figures []*ranking.Figure) (panels []figure.Panel) {
	shown := all[:min(len(all), maxRows)]
	layer := func(f *ranking.Figure, name string, color figure.Color) figure.Layer {
		return figure.Layer{Name: name, Color: color, Texts: lists.Map(shown, f.Text),
			Ranges: lists.Map(shown, func(c *ranking.Candidate) figure.Range { return rangeOf(f.Values(c)) }),
			Values: lists.Map(shown, func(c *ranking.Candidate) float64 { return valueOf(f, c) })}
	}
	names := lists.Map(shown, func(c *ranking.Candidate) string {
		return ranking.MarkedInChart(c.Name, c, all) + caveat(c.Runs[0].Metrics)
	})
	add := func(title string, f *ranking.Figure, layers ...figure.Layer) {
		p := newPanel(title, f, all)
		if p.Empty == "" {
			p.Bars = &figure.Bars{Categories: names, Layers: layers, Grouped: true}
			p.X = figure.Axis{Format: FormatNumber, Whole: f == ranking.Requeues, Max: endOfBars(layers)}
			if f == ranking.Slowdown {
				p.X.Min, p.X.Max = 1, max(1.5, p.X.Max) // so that noise looks small
			}
			names = make([]string, len(names)) // the panels share their rows
		}
		panels = append(panels, p)
	}
	for _, f := range figures {
		if f != ranking.Idle {
			add(f.Title, f, layer(f, "", DarkGrey))
			continue
		}
		add(shortTitleOf(f), ranking.Held, layer(f, "", DarkGrey))
		if idle := panels[len(panels)-1].Bars; idle != nil {
			stack(idle, layer(ranking.Held, heldName, heldColor), layer(ranking.Free, freeName, purple))
			joinSliver(idle)
		}
	}
	return panels
}

// stack divides the bars of one layer into their parts. Only the whole keeps its text and its range.
func stack(bars *figure.Bars, parts ...figure.Layer) {
	bars.Sum = &bars.Layers[0]
	bars.Grouped = false
	bars.Layers = lists.Map(parts, func(l figure.Layer) figure.Layer { return figure.Layer{Name: l.Name, Color: l.Color, Values: l.Values} })
}

// joinSliver draws the idle GPU-hours in one piece if their held part is too thin to be read in any bar.
func joinSliver(idle *figure.Bars) {
	const leastShare = 0.05
	if slices.Max(idle.Layers[0].Values) < leastShare*slices.Max(idle.Sum.Values) {
		idle.Sum.Color = purple
		idle.Layers, idle.Sum, idle.Grouped = []figure.Layer{*idle.Sum}, nil, true
	}
}

// dividesIdle reports whether one of some panels draws the held part of the idle GPU-hours.
func dividesIdle(panels []figure.Panel) bool {
	return slices.ContainsFunc(panels, func(p figure.Panel) bool { return p.Bars != nil && p.Bars.Sum != nil })
}

func delayPanel(title string, all []*ranking.Candidate) figure.Panel {
	shown := all[:min(len(all), maxRows)]
	faults := ranking.Faults(shown)
	bars := &figure.Bars{Grouped: true, Categories: lists.Map(shown, func(c *ranking.Candidate) string { return ranking.MarkedInChart(c.Name, c, all) })}
	weights := []string{" (mean per GPU-hour)", " (mean per job)"}
	for i, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
		layer := figure.Layer{Name: metrics.Title(metric) + weights[i], Color: []figure.Color{blue, sky}[i]}
		for k, c := range shown {
			values, mean, words := c.Observations(metric), math.NaN(), cmp.Or(faults[k], tableprint.None)
			if faults[k] != "" {
				values = nil
			}
			if values != nil {
				mean = stats.Mean(values)
				words = tableprint.Rounded(mean)
			}
			layer.Values = append(layer.Values, mean)
			layer.Texts = append(layer.Texts, words)
			layer.Ranges = append(layer.Ranges, rangeOf(values))
		}
		bars.Layers = append(bars.Layers, layer)
	}

	end := max(time.Minute.Seconds(), endOfBars(bars.Layers))
	return figure.Panel{Title: title, Bars: bars, X: SecondsAxis("", end)}
}

func omittedRuns(all []*ranking.Candidate) string {
	if len(all) <= maxRows {
		return ""
	}
	return fmt.Sprintf("These are the first %d of %d.", maxRows, len(all))
}

// rowsOfRuns returns the rows of a finding's table. compared has the one that its headline names, and then any against which a chart
// sets that.
func rowsOfRuns(f *ranking.Finding) (all []*ranking.Candidate, compared []row) {
	if steps := ranking.StepsIn(f); steps != nil {
		return stepRows(steps)
	}
	all = ranking.TableRows(f)
	return all, lists.Map(ranking.Pair(f), func(c *ranking.Candidate) row { return rowUnder(c, all) })
}

// stepRows is rowsOfRuns for some steps. Today's row and the recommended row are marked.
func stepRows(steps *ranking.Steps) (all []*ranking.Candidate, compared []row) {
	for i, own := range steps.Rows() {
		named := *own
		switch {
		case i == 0:
			if steps.BeginsAtToday() {
				named.Name += answer.TodayMark
			}
			compared = []row{{&named, rowUnder(own, steps.All).where}}
		case own == steps.Recommended && steps.NeedsChange():
			compared = slices.Insert(compared, 0, row{&ranking.Candidate{Name: own.Name, Runs: own.Runs}, "after the recommended changes"})
			named.Name += " (" + ranking.RecommendedRow + ")"
		}
		all = append(all, &named)
	}
	return all, compared
}

// endOfBars returns the end of the longest range.
func endOfBars(layers []figure.Layer) (end float64) {
	for _, l := range layers {
		for _, r := range l.Ranges {
			end = max(end, r.High)
		}
	}
	return end
}

// valueOf returns a figure of a candidate, or NaN if the figure is unknown.
func valueOf(f *ranking.Figure, c *ranking.Candidate) float64 {
	if v, ok := f.Of(c); ok {
		return v
	}
	return math.NaN()
}

// newPanel returns a panel without ticks if the figure has nothing to show.
func newPanel(title string, f *ranking.Figure, all []*ranking.Candidate) figure.Panel {
	p := figure.Panel{Title: title, Empty: whyEmpty(f, all)}
	if p.Empty != "" {
		p.X.Names, p.Y.Names = []string{""}, []string{""}
	}
	return p
}

// whyEmpty returns the text of a panel that has nothing to show, or "".
func whyEmpty(f *ranking.Figure, all []*ranking.Candidate) string {
	if _, ruledOut := f.RuledOut(all); ruledOut {
		return "ruled out by the input"
	}
	if !slices.ContainsFunc(all, func(c *ranking.Candidate) bool { return !math.IsNaN(valueOf(f, c)) }) {
		return "not measured"
	}
	return ""
}

func summaryCaption(all []*ranking.Candidate, drawsHeld bool) string {
	if drawsHeld {
		return JoinSentences(ranking.IdleLegend, ruledOutCaption(all))
	}
	return JoinSentences(ranking.IdleDefinition, ruledOutCaption(all))
}

// ruledOutCaption says which side effects the input rules out. It may be "".
func ruledOutCaption(all []*ranking.Candidate) string {
	var reasons []string
	for _, f := range ranking.Figures() {
		if why, isRuledOut := f.RuledOut(all); isRuledOut {
			reasons = append(reasons, why.Fact())
		}
	}
	return JoinSentences(reasons...)
}
