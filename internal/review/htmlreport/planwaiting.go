package htmlreport

import (
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/report/figure"
)

// causeColors are in the order of audit.Causes.Parts.
var causeColors = []figure.Color{{G: 114, B: 178}, {R: 230, G: 159}, {R: 204, G: 121, B: 167}, {G: 158, B: 115}, {R: 170, G: 170, B: 170}}

// waitingChart stacks the waiting jobs of the record by their cause. It is nil without recorded waits.
func waitingChart(p *plan.Plan) *figure.Chart {
	if !p.HasWaiting() || len(p.Periods) == 0 {
		return nil
	}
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
	return &figure.Chart{Title: "Why jobs waited", Panels: []figure.Panel{panel}, Width: 11, Fitted: true, Caption: caption}
}
