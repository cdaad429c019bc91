package htmlreport

import (
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/report/figure"
)

// optionsChart draws the expected wait of the options within their ranges.
func optionsChart(p *plan.Plan) *figure.Chart {
	var line figure.Line
	for _, o := range p.Sizes {
		line.Points = append(line.Points, figure.Point{X: float64(o.Nodes), Y: o.Wait.Expected})
		line.Band = append(line.Band, figure.Range{Low: o.Wait.Low, High: o.Wait.High})
	}
	mark(&line, p.Nodes.Today, p.BaseLabel())
	if p.Purchase != nil {
		mark(&line, p.Purchase.Nodes, "the purchase")
	}
	wait := metrics.Title(p.Metric)
	panel := figure.Panel{Lines: []figure.Line{line}, Guides: []figure.Guide{{Y: p.Bound, Text: "target"}},
		X: figure.Axis{Label: "nodes", Whole: true},
		Y: figure.Axis{Label: wait, Scale: figure.LogSeconds, Format: tableprint.Duration}}
	return &figure.Chart{Title: "The " + wait + " by the number of nodes", Panels: []figure.Panel{panel},
		Caption: "The band is the range for the recorded jobs. It is no forecast."}
}

// causeColors are in the order of audit.Causes.Parts.
var causeColors = []figure.Color{{G: 114, B: 178}, {R: 230, G: 159}, {R: 204, G: 121, B: 167}, {G: 158, B: 115}, {R: 170, G: 170, B: 170}}

// waitingChart stacks the waiting jobs of the record by their cause.
func waitingChart(p *plan.Plan) *figure.Chart {
	const day = 24 * 3600
	stack := &figure.Stack{Edges: []float64{0}}
	for i, part := range p.Waiting.Parts() {
		stack.Layers = append(stack.Layers, figure.Layer{Name: part.Words, Color: causeColors[i]})
	}
	for _, period := range p.Periods {
		stack.Edges = append(stack.Edges, period.To/day)
		for i, part := range period.Jobs.Parts() {
			stack.Layers[i].Values = append(stack.Layers[i].Values, part.Value)
		}
	}
	panel := figure.Panel{Stack: stack, X: figure.Axis{Label: "days of the log"}, Y: figure.Axis{Label: "waiting jobs"}}
	caption := "From the recorded starts alone. " + p.Shares()
	if p.BacklogShare > 0 {
		caption += " The chart counts the backlog after outages as waiting for nodes."
	}
	return &figure.Chart{Title: "Why jobs waited", Panels: []figure.Panel{panel}, Width: 6.5, Height: 2.6, Caption: caption}
}
