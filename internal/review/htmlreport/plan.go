package htmlreport

import (
	"fmt"
	"html/template"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/report/figure"
)

// planView is what plan.html shows beside the plan's own sentences.
type planView struct {
	*plan.Plan
	Alerts      []string // could reverse the decision
	Figures     []keyFigure
	ChangeTexts []string
	Chart       []template.HTML // wide, and then narrow
	Tables      []answer.Table  // the choices of hardware, who loses, and the idle GPU-hours
	Trust       []string
	Notes       []string
}

type keyFigure struct{ Label, Value, Note string }

// Plan makes the page of a plan.
func Plan(p *plan.Plan) (*Page, error) {
	v := &planView{Plan: p, Figures: keyFigures(p), Trust: trustOf(p), Notes: notice.Join(p.Assumptions, p.Warnings).Strings()}
	v.Alerts = slices.Clone(p.Hazards)
	for _, n := range notice.Join(p.Assumptions, p.Warnings) {
		if n.Weight == notice.MayReverse {
			v.Alerts = append(v.Alerts, n.Sentence())
		}
	}
	if g := p.HardwareTable(); len(g.Rows) > 0 {
		g.Title = "What each choice costs"
		v.Tables = append(v.Tables, answer.Table{Grid: g})
	}
	if p.Kind != plan.CannotTell && len(p.Changes) > 0 {
		for _, c := range p.Changes {
			v.ChangeTexts = append(v.ChangeTexts, c.Text)
		}
		v.Tables = append(v.Tables, losersTable(p))
	}
	if p.AsIs.At(p.Nodes.Today) != nil {
		// The text of an SVG shrinks with it, so a phone gets a chart of its own width.
		const wide, narrow = 6.5, 3.6 // inches
		var drawn section
		for _, width := range []float64{wide, narrow} {
			if err := drawn.draw(planChart(p, width)); err != nil {
				return nil, err
			}
		}
		v.Chart, v.Tables = drawn.Figures, append(v.Tables, idleTable(p))
	}
	return &Page{Title: "Capacity plan", About: p.Subject(), plan: v}, nil
}

func keyFigures(p *plan.Plan) []keyFigure {
	wait, nodes := metrics.Title(p.Metric), text.Count(p.Nodes.Today, "node")
	today := keyFigure{wait + " today", "unknown", "on " + nodes}
	after := keyFigure{wait + " after the change", "unknown", "this log cannot tell"}
	buy := keyFigure{"nodes to buy", "unknown", "this log cannot tell"}
	switch {
	case p.Today.Recorded != nil:
		today.Value, today.Note = plan.Time(p.Today.Recorded), "as recorded on "+nodes
	case p.AsIs.At(p.Nodes.Today) != nil:
		today.Value, today.Note = plan.Time(p.AsIs.At(p.Nodes.Today).Wait), "as simulated on "+nodes
	}
	today.Note += "; the target is " + tableprint.Rounded(p.Bound)
	if p.Kind == plan.CannotTell {
		return []keyFigure{today, after, buy}
	}

	toBuy := *p.Nodes.ToBuy
	all := text.Count(p.After.Nodes, "node")
	after.Value, after.Note = plan.Time(p.After.Wait), "expected on "+all
	if p.Kind == plan.Keep {
		after.Value, after.Note = today.Value, "nothing has to change"
	}
	buy.Value = strconv.Itoa(toBuy)
	if p.Offer != "" {
		buy.Label += " of " + p.Offer
	}
	switch {
	case p.Mix != nil:
		buy = keyFigure{"nodes to own", strconv.Itoa(p.After.Nodes), p.Cost.String() + " for 30 days, with any rent"}
		if p.Mix.Cheapest.Rents {
			after.Note += " and the rented ones"
		}
	case toBuy == 0:
		buy.Note = "no cost for hardware"
	case p.Cost == nil:
		buy.Note = all + " in all; no price was given"
	default:
		buy.Note = p.Cost.String() + " for 30 days; " + all + " in all"
	}
	return []keyFigure{today, after, buy}
}

// planChart draws the sizes near the decision. The search also tries far larger ones, which would squeeze them.
func planChart(p *plan.Plan, width float64) *figure.Chart {
	const room = 1.35
	largest := p.Nodes.Today
	for _, n := range []*int{p.Nodes.AsIs, p.Nodes.WithChanges} {
		if n != nil {
			largest = max(largest, *n)
		}
	}
	panel := figure.Panel{X: figure.Axis{Label: "nodes", Whole: true},
		Y:      figure.Axis{Label: metrics.Title(p.Metric), Scale: figure.LogSeconds, Format: tableprint.Duration},
		Guides: []figure.Guide{{Y: p.Bound, Text: "target"}}}
	add := func(name, today string, s *plan.Sizing) {
		line := figure.Line{Name: name}
		for _, point := range s.Curve {
			at := figure.Point{X: float64(point.Nodes), Y: math.NaN()}
			if point.Wait != nil {
				at.Y = *point.Wait
			}
			line.Points = append(line.Points, at)
			if point.Nodes == p.Nodes.Today && point.Wait != nil {
				line.Marks, line.Texts = []figure.Point{at}, []string{today}
			}
			if at.X > room*float64(largest) {
				break
			}
		}
		panel.Lines = append(panel.Lines, line)
	}
	today := "today"
	if p.Today.Recorded != nil {
		today = "today, as recorded"
	}
	add("as it is", today, p.AsIs)
	if p.WithChanges != nil {
		add("with "+p.ChangeName(), "today's nodes", p.WithChanges)
	}
	panel.X.Min, panel.X.Max = math.Inf(1), float64(largest+1)
	for _, line := range panel.Lines {
		panel.X.Min = min(panel.X.Min, line.Points[0].X-1)
		panel.X.Max = max(panel.X.Max, line.Points[len(line.Points)-1].X)
	}
	caption := "Simulated waits. The rings mark today's nodes."
	if p.AsIs.Corrected {
		caption = "The recorded wait plus the change that the simulation predicts. The rings mark today's nodes."
	}
	switch {
	case p.Kind == plan.CannotTell:
		caption += " These curves support no purchase."
	case p.Mix != nil:
		caption += " Jobs also use rented nodes."
		panel.X.Label = "owned nodes"
	case p.Offer != "":
		caption += " All nodes here are of today's kind."
	}
	return &figure.Chart{Title: "The " + metrics.Title(p.Metric) + " by the number of nodes", Width: width, Height: 3.3,
		Panels: []figure.Panel{panel}, Caption: caption}
}

func losersTable(p *plan.Plan) answer.Table {
	const shown, hour = 6, 3600
	title := "Who loses by the change: how late a job ends on average, on today's nodes"
	t := newTable(title, 1, "", "today", "after")
	for _, l := range p.Losers[:min(shown, len(p.Losers))] {
		t.Rows = append(t.Rows, []string{plan.LoserName(l), tableprint.Rounded(l.Before * hour), tableprint.Rounded(l.After * hour)})
	}
	if len(p.Losers) > shown {
		t.Title += fmt.Sprintf(" (%d of %d groups)", shown, len(p.Losers))
	}
	if len(p.Losers) == 0 {
		return newTable("Who loses by the change: no queue, size class or tenant", 1)
	}
	return t
}

func idleTable(p *plan.Plan) answer.Table {
	t := newTable("Where the idle GPU-hours go, in the simulation", 1, "", "today")
	points := []*plan.Point{p.AsIs.At(p.Nodes.Today)}
	if p.Kind != plan.Keep && p.Kind != plan.CannotTell {
		t.Header, points = append(t.Header, "after"), append(points, p.After)
	}
	t.Rows = [][]string{{"idle GPU-hours"}, {" held by jobs that do not run"}, {" free, but waiting jobs cannot use them"}, {" free, and no job waits"}}
	for _, point := range points {
		idle := "–"
		if point.Idle != nil {
			idle = text.Number(*point.Idle, 0)
		}
		t.Rows[0] = append(t.Rows[0], idle)
		parts := []float64{point.Shares.AllocatedIdle, point.Shares.Blocked, point.Shares.Free}
		for i, part := range parts {
			share := part / max(1e-12, parts[0]+parts[1]+parts[2])
			t.Rows[i+1] = append(t.Rows[i+1], fmt.Sprintf("%.0f%%", 100*share))
		}
	}
	return t
}

// trustOf lists the evidence for a plan and its limits. The appendix has the notes that do not fit.
func trustOf(p *plan.Plan) (list []string) {
	if p.Today.Recorded != nil {
		list = append(list, fmt.Sprintf("On today's cluster the %s was %s, and is %s in the simulation.",
			metrics.Title(p.Metric), plan.Time(p.Today.Recorded), plan.Time(p.Today.Simulated)))
	}
	if p.Input.PolicyAssumed {
		list = append(list, "Nobody has named today's scheduler, so it is taken to be "+p.Input.Policy+".")
	}
	list = slices.Concat(list, p.Caveats, p.Offers.Sources())
	if p.Kind != plan.CannotTell {
		list = append(list, "The plan replays the demand of this one period. Other jobs, or faster GPUs, give other sizes.")
	}
	const shownNotices = 3
	notices := notice.Join(p.Assumptions, p.Warnings).Notices().Strings()
	if len(notices) > shownNotices {
		notices = append(slices.Clone(notices[:shownNotices]), fmt.Sprintf("The appendix has %d more such notices.", len(notices)-shownNotices))
	}
	return append(list, notices...)
}
