package plots

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file draws a what-if beside today.

// EffectCharts are those that open the page of a what-if. Teams and Demand may be nil.
type EffectCharts struct {
	Figures, Teams, Demand *Chart

	hasOutage bool
}

// InOrder puts the chart first that shows the effect best. Of an outage, that is the time line.
func (c *EffectCharts) InOrder() []*Chart {
	if c.hasOutage {
		return []*Chart{c.Demand, c.Figures, c.Teams}
	}
	return []*Chart{c.Figures, c.Teams, c.Demand}
}

// EffectOfRuns draws the effect among some stored runs. It fails if their tables are damaged.
func EffectOfRuns(e *ranking.Effect, check *metrics.LogCheck, stored []*rundir.Run) (*EffectCharts, error) {
	after := e.After.Setup.Runs[0]
	var pair []Run
	today := runOfRow(e.Before.Name, ranking.FirstRunOf(after.Setup.Baseline))
	if whatIf := storedRunOf(e.After.Setup, stored); today != nil && whatIf != nil {
		pair = []Run{*today, NewRun(e.After.Name, whatIf)}
	}
	return effectCharts(e, check, []ranking.EffectSide{e.Before, e.After}, pair)
}

// effectOfSweep draws the Effect of a review. It fails if a cell is damaged.
func effectOfSweep(r *sweep.Review, check *metrics.LogCheck) (*EffectCharts, error) {
	var pair []Run
	for _, side := range []ranking.EffectSide{r.Effect.Before, r.Effect.After} {
		run, err := runOfSetup(r, r.SetupOf(side.Setup), side.Name)
		if err != nil {
			return nil, err
		}
		if run != nil {
			pair = append(pair, *run)
		}
	}
	charts, err := effectCharts(r.Effect, check, r.EffectSides(), pair)
	if err != nil {
		return nil, err
	}

	// The name of a side has only the change, and none of the values on the other axes.
	shared := r.Shared([]*sweep.Setup{r.SetupOf(r.Effect.Before.Setup), r.SetupOf(r.Effect.After.Setup)})
	for _, c := range charts.InOrder() {
		if c != nil && shared != "" {
			c.remark("The simulated figures are " + shared + ".")
		}
	}
	return charts, nil
}

// effectCharts takes the runs of both sides for the chart of the demand, which it leaves out if one is missing.
func effectCharts(e *ranking.Effect, check *metrics.LogCheck, sides []ranking.EffectSide, pair []Run) (*EffectCharts, error) {
	c := &EffectCharts{Figures: effectBars(e, sides), Teams: effectTeams(e, check)}
	c.Figures.MustLead = len(sides) > 2 // the teams have only one of several what-ifs
	if len(pair) < 2 {
		return c, nil
	}

	rows := rowsOfEffect(e)
	pair[0].row, pair[1].row = rows[1], rows[0]
	var err error
	c.Demand, err = demandOfChange(pair)
	if err != nil || c.Demand == nil {
		return c, err
	}
	c.Demand.remarkOnOverload(overloadedOf(rows))

	if mayHaveOutage(e) {
		c.hasOutage = markOutage(c.Demand)
		c.Demand.MustLead = c.hasOutage
	}
	return c, nil
}

// mayHaveOutage reports whether a what-if takes nodes away or delivers them at other times. Random failures do not count,
// because they have no one outage to recover from, and nor do rented nodes that come and go.
func mayHaveOutage(e *ranking.Effect) bool {
	before, after := e.Before.Setup, e.After.Setup
	setupOf := func(c *ranking.Candidate) metrics.Setup { return file.Or(c.Runs[0].Setup, metrics.Setup{}) }
	closedHours := func(c *ranking.Candidate) float64 {
		return c.Amount("window.gpu_hours.down") + c.Amount("window.gpu_hours.cordoned")
	}

	hasOtherNodes := closedHours(after) > closedHours(before) || setupOf(after).Deliveries != setupOf(before).Deliveries
	return hasOtherNodes && !setupOf(after).RandomFailures
}

// askedEffect draws a metric for the sides of a sweep's effect, which include today even if no cell has it.
func askedEffect(r *sweep.Review, m *sweep.Measure) *Chart {
	sides := r.EffectSides()
	layer := policySeries{style: todayStyle}.layer(m, lists.Map(sides, func(s ranking.EffectSide) *sweep.Setup { return r.SetupOf(s.Setup) }), m.Text)
	layer.Colors = colorsOfSides(len(sides))
	top := slices.Max(lists.Map(layer.Ranges, func(values figure.Range) float64 { return values.High }))

	p := figure.Panel{X: figure.Axis{Label: m.Title, Min: m.Floor, Max: max(top, m.Floor+0.5), Format: m.Format}}
	if m.IsTime {
		top = max(top, time.Minute.Seconds())
		p.X = SecondsAxis(m.Title, top)
	}
	names := lists.Map(sides, func(s ranking.EffectSide) string { return s.Name })
	p.Bars = &figure.Bars{Grouped: true, Categories: names, Layers: []figure.Layer{layer}}

	c := NewChart(titleBy(m.Title, r.Dimensions), definitionOf(r, m), p)
	setBasisOfSweep(c, r, m)
	return c
}

// colorsOfSides gives today, which is the first side, and the what-ifs the colours that they have in the chart of the teams.
func colorsOfSides(n int) []figure.Color {
	colors := slices.Repeat([]figure.Color{figure.Style(decidedStyle)}, n)
	colors[0] = figure.Style(todayStyle)
	return colors
}

// effectBars has a panel for each figure of the headline.
func effectBars(e *ranking.Effect, sides []ranking.EffectSide) *Chart {
	panel := func(title string, seconds func(ranking.EffectSide) *float64, words func(ranking.EffectSide) string) figure.Panel {
		layer := figure.Layer{Color: figure.Style(todayStyle), Colors: colorsOfSides(len(sides)), Texts: lists.Map(sides, words)}
		layer.Values = lists.Map(sides, func(s ranking.EffectSide) float64 { return file.Or(seconds(s), 0) })
		top := max(time.Minute.Seconds(), slices.Max(layer.Values))
		bars := &figure.Bars{Grouped: true, Categories: make([]string, len(sides)), Layers: []figure.Layer{layer}}
		return figure.Panel{Title: title, X: SecondsAxis("", top), Bars: bars}
	}
	waits := panel(e.After.WaitTitle(), func(s ranking.EffectSide) *float64 { return s.P95WaitSeconds }, ranking.EffectSide.WaitText)
	delays := panel("work delay", func(s ranking.EffectSide) *float64 { return s.WorkDelaySeconds }, ranking.EffectSide.DelayText)
	waits.Bars.Categories = lists.Map(sides, func(s ranking.EffectSide) string { return s.Name })

	caption := ranking.DelayLegend
	if e.After.ExpectedWait != nil {
		caption = JoinSentences(caption, size.ExpectedLegend)
	}

	// Both figures can fall while the highest tier pays for that.
	panels := []figure.Panel{waits, delays}
	for _, column := range ranking.TopTierColumn(e.Before.Setup) {
		top := e.Before.Setup.TierFigures().Waits[0].Tier
		seconds := func(s ranking.EffectSide) *float64 {
			return file.Or(s.Setup.TierFigures().WaitOf(top), metrics.TierWait{}).P95
		}
		panels = append(panels, panel(column.Heading, seconds, func(s ranking.EffectSide) string { return column.Cell(s.Setup) }))
	}

	c := NewChart("The wait and the delay", caption, panels...)
	c.Columns = len(panels)
	c.showsMeansOf([]*ranking.Candidate{e.After.Setup})
	c.remarkOnOverload(overloadedOf(rowsOfEffect(e)))
	if e.After.ExpectedWait == nil {
		c.finding = p95Waits.among(rowsOfEffect(e))
	}
	return c
}

func rowsOfEffect(e *ranking.Effect) []row {
	return []row{{e.After.Setup, "with " + e.Change}, {e.Before.Setup, e.Before.Name}}
}

// effectTeams draws the teams of today's cluster. It is nil unless there are several.
func effectTeams(e *ranking.Effect, check *metrics.LogCheck) *Chart {
	today := row{&ranking.Candidate{Name: e.Before.Name, Runs: e.Before.Setup.Runs}, e.Before.Name}
	return teamsOfRows([]row{today}, &teamComparison{check: check})
}
