package htmlreport

import (
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report/figure"
)

// chartOf draws a curve with its targets, today's nodes and the recorded value.
func chartOf(c answer.Curve) *figure.Chart {
	c = withoutFlatTail(c)
	panel := figure.Panel{X: figure.Axis{Label: c.Field, Whole: true}, Y: figure.Axis{Label: metrics.Title(c.Metric)}}
	if m, known := metrics.Lookup(c.Metric); known && m.Unit == "s" {
		panel.Y.Scale, panel.Y.Format = figure.LogSeconds, tableprint.Duration
	}

	// Numbers lie at their true distances. Other values, such as names, are evenly spaced.
	position := map[string]float64{}
	for _, p := range c.Points {
		x, err := strconv.ParseFloat(p.Label, 64)
		position[p.Label] = x
		panel.X.Whole = panel.X.Whole && x == math.Trunc(x)
		if err != nil {
			panel.X.Names = []string{}
		}
	}
	isNumeric := panel.X.Names == nil
	if !isNumeric {
		for i, p := range c.Points {
			position[p.Label], panel.X.Names = float64(i), append(panel.X.Names, p.Label)
		}
	}
	lineOf := func(name string, points []answer.Point) figure.Line {
		line := figure.Line{Name: name}
		for _, p := range points {
			at := figure.Point{X: position[p.Label], Y: p.Value}
			line.Points = append(line.Points, at)
			if p.Marked {
				line.Marks = append(line.Marks, at)
			}
		}
		return line
	}
	panel.Lines = []figure.Line{lineOf(c.Name, c.Points)}
	if c.Corrected != nil {
		panel.Lines = append(panel.Lines, lineOf("corrected", c.Corrected))
	}
	for _, target := range c.Targets {
		panel.Guides = append(panel.Guides, figure.Guide{Y: target, Text: "target"})
	}
	if isNumeric && c.Today > 0 {
		panel.Uprights = []figure.Upright{{X: float64(c.Today), Text: "today: " + text.Count(c.Today, "node")}}
	}
	if r := c.Recorded; isNumeric && r != nil {
		nodes, _ := strconv.ParseFloat(r.Label, 64) // it is a count
		panel.Lines = append(panel.Lines, figure.Line{Name: "recorded", Marks: []figure.Point{{X: nodes, Y: r.Value}}, Texts: []string{"recorded"}})
	}
	return &figure.Chart{Title: "The " + metrics.Title(c.Metric) + " by " + c.Field, Height: 3.2, Panels: []figure.Panel{panel}, Caption: c.Caption}
}

// withoutFlatTail ends a curve of node counts where it has become level. A search tries clusters of many
// times today's size, which would squeeze the sizes that matter into a corner.
func withoutFlatTail(c answer.Curve) answer.Curve {
	if c.Today == 0 {
		return c
	}
	changesAt := func(points []answer.Point, i int) bool {
		if i >= len(points) {
			return false
		}
		const tolerance = 0.01
		last := points[len(points)-1].Value
		return !(math.Abs(points[i].Value-last) <= tolerance*math.Abs(last))
	}
	end := len(c.Points)
	for end > 2 {
		nodes, _ := strconv.Atoi(c.Points[end-2].Label) // it is a count
		if nodes < c.Today || changesAt(c.Points, end-2) || changesAt(c.Corrected, end-2) {
			break
		}
		end--
	}
	if end < len(c.Points) {
		c.Caption += " The curve stays level up to " + c.Points[len(c.Points)-1].Label + " nodes."
		c.Points, c.Corrected = c.Points[:end], c.Corrected[:min(end, len(c.Corrected))]
	}
	return c
}
