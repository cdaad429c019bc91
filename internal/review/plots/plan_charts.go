package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// This file has the charts that follow the curve of a plan. A plan keeps no run, so they draw the sums that it stores.

func changedName(p *plan.Plan) string {
	return ranking.SetupName(p.Input.Policy, advise.NamesOf(slices.Concat(p.Changes, p.SetAside)))
}

// PlanTeams draws the teams of today's cluster. It is nil unless the plan has stored several.
func PlanTeams(p *plan.Plan) *Chart {
	return storedTeams(teamsOn("today", "", todayStyle, p.Today.Teams), p.Check, false)
}

// PlanDemand draws the weekly means of the demand. It is nil without them.
func PlanDemand(p *plan.Plan) *Chart {
	if len(p.WeeklyDemand) == 0 {
		return nil
	}
	name := "GPUs that the log's jobs ask for"
	if p.WhatIf != nil {
		name += ", without the what-if"
	}

	c := NewChart(demandTitle, "", weeklyPanel(name, p.WeeklyDemand, p.Input.GPUs, p.WeeksEnd))
	if nodes := p.Nodes.Today; nodes > 0 && p.WhatIf == nil { // the other pages count nodes
		c.Panels[0].Guides[0].Text += " on " + text.Count(nodes, "node")
	}
	if p.WeeklyByModel != nil {
		c = NewChart(demandByModelTitle, "A job counts for the model that it needs.")
	}
	for _, m := range p.WeeklyByModel {
		capacity := m.GPUs
		if m.Model == needs.Several {
			capacity = p.Input.GPUs
		}
		panel := weeklyPanel(name, m.Demand, capacity, p.WeeksEnd)
		panel.Title = modelTitle(m.Model)
		c.Panels = append(c.Panels, panel)
	}
	c.Columns, c.Topic, c.isOfLog = grid(len(c.Panels)), OnDemand, true

	var causes string
	if p.Recorded() != nil {
		causes = p.SharesOfWholeLog()
	}
	stateWeeklyDemand(c, causes)
	c.remark("Each value is the mean of a week, which hides the peaks at which jobs wait.")
	return labelBelow(c)
}

// stateWeeklyDemand gives the load of the busiest week, and draws no conclusion from it: jobs wait for nodes well below a mean
// of 100%. Such a mean is a finding only beside causes, the sentence on why jobs waited, which is "" if none of the log did.
func stateWeeklyDemand(c *Chart, causes string) {
	busiest := slices.MaxFunc(c.Panels, func(a, b figure.Panel) int { return cmp.Compare(peakLoad(a), peakLoad(b)) })
	demand := text.Count(int(math.Round(peakGPUs(busiest))), "GPU")
	if busiest.Title != "" {
		demand += " (" + busiest.Title + ")"
	}
	if load := peakLoad(busiest); isNumber(load) {
		c.state(fmt.Sprintf("In the busiest week, the mean demand was %s, or %s of the capacity.", demand, FormatPercent(load)))
	} else {
		c.state(fmt.Sprintf("In the busiest week, the mean demand was %s, and none is in service.", demand))
	}

	if causes != "" {
		c.qualify(causes)
	}
	c.LacksFinding = causes == "" && peakLoad(busiest) <= 1
}

// peakGPUs is the highest point of a weekly panel.
func peakGPUs(p figure.Panel) float64 {
	return slices.Max(lists.Map(p.Lines[0].Points, func(week figure.Point) float64 { return week.Y }))
}

// peakLoad is the share of a panel's capacity that its peakGPUs are. It is infinite for a model without GPUs in service.
func peakLoad(p figure.Panel) float64 { return peakGPUs(p) / p.Guides[0].Y }

// weekAxis numbers some weeks from 1, and labels them with their first days unless their end is the zero time.
func weekAxis(weeks int, end time.Time) figure.Axis {
	const mostTicks = 7
	axis := figure.Axis{Label: "week of the log", Whole: true, Min: 0.5, Max: float64(weeks) + 0.5}
	if end.IsZero() {
		return axis
	}

	axis.Label = "week from (" + Zone(end) + ")"
	for week := 1; week <= weeks; week += (weeks + mostTicks - 1) / mostTicks {
		axis.Ticks = append(axis.Ticks, float64(week))
	}
	axis.Format = func(week float64) string {
		return end.AddDate(0, 0, 7*(int(math.Round(week))-1-weeks)).Format(time.DateOnly)
	}
	return axis
}

func weeklyPanel(name string, weeks []float64, capacity float64, end time.Time) figure.Panel {
	const mostLabels = 13 // a quarter of a year; more would hide the line

	line := figure.Line{Texts: make([]string, len(weeks))}
	for i, gpus := range weeks {
		line.Points = append(line.Points, figure.Point{X: float64(i + 1), Y: gpus})
		if len(weeks) <= mostLabels || gpus == slices.Max(weeks) {
			line.Texts[i] = text.Number(gpus, 0)
		}
	}
	line.Marks = line.Points

	return figure.Panel{
		Lines:  []figure.Line{line},
		Guides: []figure.Guide{{Y: capacity, Text: "capacity: " + tableprint.GPUs(capacity)}},
		X:      weekAxis(len(weeks), end),
		Y:      figure.Axis{Label: name, Max: 1.15 * max(capacity, slices.Max(weeks))},
	}
}

// causeColors are in the order of audit.Causes.Parts.
var causeColors = []figure.Color{{G: 114, B: 178}, {R: 230, G: 159}, {R: 204, G: 121, B: 167}, {G: 158, B: 115}, {R: 170, G: 170, B: 170}}

// causeLayers returns the layers of the waiting, and for each of audit.Causes.Parts the position of its layer. They have the words
// of the line Waiting. If that names no cause, one layer has all that it calls unexplained, so that the chart shows its share.
func causeLayers(p *plan.Plan) (layers []figure.Layer, layerOf []int) {
	const nodes, limits, unclear = 0, 1, 4
	const roundsToZero = 0.005

	namesNoCause := p.Unexplained != nil && len(p.Causes) == 0
	for i, part := range p.Waiting.Parts() {
		layers, layerOf = append(layers, figure.Layer{Name: part.Words, Color: causeColors[i]}), append(layerOf, i)
		isExplained := i == nodes || i == limits && p.QuotaShare+p.UserLimitShare > 0
		if namesNoCause && !isExplained {
			layerOf[i] = unclear
		}
	}

	if p.QuotaShare > 0 && p.Waiting.Limits-p.QuotaShare < roundsToZero {
		layers[limits].Name = "at quotas"
	}
	if namesNoCause {
		layers[unclear].Name = "unexplained"
	}
	return layers, layerOf
}

// PlanWaiting stacks the waiting jobs of the record by their cause. It is nil without recorded waits.
func PlanWaiting(p *plan.Plan) *Chart {
	if !p.HasWaiting() || len(p.Periods) == 0 {
		return nil
	}
	const day = 24 * 3600
	layers, layerOf := causeLayers(p)
	stack := &figure.Stack{Edges: []float64{0}, Layers: layers}
	axis, unit := figure.Axis{Label: "day of the log"}, float64(day)
	if dated := withDates(timeAxis(p.Periods[len(p.Periods)-1].To), p.Begins); dated.Ticks != nil {
		axis, unit = dated, 1
	} else if back := p.LookBack; back != nil && back.FromDay > 0 {
		axis.Format = func(days float64) string { return FormatNumber(float64(back.FromDay) + days) }
	}
	for i := range layers {
		layers[i].Values = make([]float64, len(p.Periods))
	}
	for at, period := range p.Periods {
		stack.Edges = append(stack.Edges, period.To/unit)
		for i, part := range period.Jobs.Parts() {
			layers[layerOf[i]].Values[at] += part.Value
		}
	}
	stack.Layers = lists.Filter(stack.Layers, func(l figure.Layer) bool { return slices.Max(l.Values) > 0 })

	c := NewChart("Why jobs waited", "", figure.Panel{Stack: stack, X: axis, Y: figure.Axis{Label: "mean number of waiting jobs"}})
	c.Topic, c.isOfLog = OnCauses, true
	c.state(p.Shares())
	c.setBasis("The waits are those of the log.")
	c.explain(p.Shares())
	if p.BacklogShare >= 0.01 { // less would be 0% in every figure
		c.remark("The backlog after outages counts as a lack of nodes.")
	}
	return c
}
