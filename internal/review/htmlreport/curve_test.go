package htmlreport

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/report/figure"
)

func TestACurveOfNodesHasATrueAxisAndMarksToday(t *testing.T) {
	c := answer.Curve{Name: "gang", Metric: "wait.p95_seconds", Field: "nodes", Targets: []float64{1800}, Today: 12,
		Points:   []answer.Point{{Label: "10", Value: 7200}, {Label: "11", Value: 3600}, {Label: "40", Value: 60}},
		Recorded: &answer.Point{Label: "12", Value: 9000}}
	panel := chartOf(c).Panels[0]
	curve, recorded, today := panel.Lines[0], panel.Lines[1], panel.Uprights[0]
	if panel.X.Names != nil || curve.Points[2].X != 40 || panel.Guides[0].Y != 1800 {
		t.Errorf("the axis, the curve or the target: %+v", panel)
	}
	if recorded.Marks[0] != (figure.Point{X: 12, Y: 9000}) || today.X != 12 {
		t.Errorf("recorded %v, today %v", recorded.Marks, today)
	}
	c.Points[1].Label = "StrictFIFO"
	if named := chartOf(c).Panels[0]; len(named.X.Names) != 3 || named.Lines[0].Points[2].X != 2 {
		t.Errorf("names are not evenly spaced: %+v", named)
	}
}

func TestALevelTailDoesNotSqueezeACurveOfNodes(t *testing.T) {
	c := answer.Curve{Metric: "wait.p95_seconds", Field: "nodes",
		Points: []answer.Point{{Label: "10", Value: 7200}, {Label: "12"}, {Label: "20"}, {Label: "160"}}}
	for today, want := range map[int]int{10: 2, 20: 3, 160: 4} {
		c.Today = today
		if got := chartOf(c).Panels[0].Lines[0].Points; len(got) != want {
			t.Errorf("with %d nodes today: %v", today, got)
		}
	}
}
