package plots

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// leadsWithSchedule reports whether the headline has purchases by month. No chart may then mark the size for today's demand, which
// is another purchase. o may be nil.
func leadsWithSchedule(o *answer.Opening) bool { return o != nil && o.Schedule.IsDecision() }

// scheduleChart draws the nodes to have in each month of a schedule. It is nil if no month has a size, or if the log has
// already outgrown the schedule.
func scheduleChart(o *answer.Opening) *Chart {
	months := lists.Filter(o.Scope.Purchases, func(p answer.DatedPurchase) bool { return p.Nodes != nil && p.NodesToBuy != nil })
	if len(months) == 0 || months[0].IsOutgrown {
		return nil
	}
	first := months[0]
	today := *first.Nodes - *first.NodesToBuy

	p := figure.Panel{Y: figure.Axis{Label: "nodes in all", Whole: true}}
	p.X = figure.Axis{Label: "the day by which the nodes are needed", Min: -0.25, Max: float64(len(months)) + 0.05}
	p.X.Format = func(at float64) string { return months[max(0, min(len(months)-1, int(at)))].By }
	for at := range months {
		p.X.Ticks = append(p.X.Ticks, float64(at))
	}
	if today > 0 {
		p.Guides = []figure.Guide{{Y: float64(today), Text: "today: " + text.Count(today, "node")}}
	}

	addLine := func(name string, style int, sizeOf func(answer.DatedPurchase) *int) {
		line, owned := figure.Line{Name: name, Style: style + 1, Steps: true, Bold: style == decidedStyle}, today
		for at, month := range months {
			nodes := sizeOf(month)
			if nodes == nil {
				return
			}
			point := figure.Point{X: float64(at), Y: float64(*nodes)}
			line.Points = append(line.Points, point)
			if *nodes > owned {
				line.Marks = append(line.Marks, point)
				line.Texts = append(line.Texts, text.Count(*nodes, "node"))
			}
			owned = *nodes
		}
		line.Points = append(line.Points, figure.Point{X: float64(len(months)), Y: float64(owned)})
		p.Lines = append(p.Lines, line)
		p.Y.Max = max(p.Y.Max, math.Ceil(1.15*float64(owned)))
	}
	if groups := o.Schedule.Groups; len(groups) == 2 {
		addLine(groups[0].Title(), decidedStyle, func(month answer.DatedPurchase) *int { return month.Nodes })
		addLine(groups[1].Title(), todayStyle, func(month answer.DatedPurchase) *int { return month.NodesWithHeadroom })
	} else {
		addLine("nodes to have", decidedStyle, func(month answer.DatedPurchase) *int { return month.Nodes })
	}
	c := NewChart("The nodes to have in each month", "", p)
	c.remark("Each month is sized for the demand at its end.")
	c.HasEveryRow = true
	return c
}
