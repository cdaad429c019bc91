package htmlreport

import (
	"cmp"
	"fmt"
	"html/template"
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/report/figure"
)

// planView is what plan.html shows beside the plan's own sentences.
type planView struct {
	*plan.Plan
	Screen       *opening
	Figures      []keyFigure
	ChangeTexts  []string
	WaitingChart []template.HTML // none without recorded waits
	Tables       []answer.Table  // who loses, and the idle GPU-hours
	Trust        []string
	Notes        []string
}

type keyFigure struct{ Label, Value, Note string }

// Plan makes the page of a plan.
func Plan(p *plan.Plan) (*Page, error) {
	v := &planView{Plan: p, Figures: keyFigures(p), Trust: trustOf(p), Notes: notice.Join(p.Assumptions, p.Warnings).Strings()}
	v.Notes = slices.Concat(p.Reasons, p.MoreDemandFigure(), v.Notes)
	v.Screen = &opening{Screen: p.PageAnswer().Screen(answer.Page)}

	// The opening has the short form of a finding, so the long one follows where it says more.
	inFull := lists.Map(notice.List(p.Findings).Where(notice.Note.InHeadline).Without(notice.Code(p.Obstacle)), notice.Note.Fact)
	v.Trust = append(inFull, v.Trust...)
	v.Trust = slices.DeleteFunc(v.Trust, func(sentence string) bool {
		return slices.Contains(slices.Concat(v.Screen.Stuck, v.Screen.Caveats), sentence)
	})

	if p.HasPatches() {
		for _, c := range p.Changes {
			v.ChangeTexts = append(v.ChangeTexts, c.Text)
		}
		v.Tables = append(v.Tables, losersTable(p))
	}
	if p.AsIs.At(p.Nodes.Today) != nil {
		// The text of an SVG shrinks with it, so a phone gets a chart of its own width.
		var drawn section
		for _, isNarrow := range []bool{false, true} {
			if err := drawn.draw(planChart(p, isNarrow)); err != nil {
				return nil, err
			}
		}
		if !p.HidesOptions() {
			v.Screen.Lead = drawn.Figures // wide, and then narrow
		}
		v.Tables = append(v.Tables, idleTable(p))
	}
	if p.HasWaiting() && len(p.Periods) > 0 {
		var drawn section
		if err := drawn.draw(waitingChart(p)); err != nil {
			return nil, err
		}
		v.WaitingChart = drawn.Figures
	}
	return &Page{Title: "Capacity plan", About: p.Subject(), plan: v}, nil
}

// wholeFigures are those of a new cluster. There are none without a size.
func wholeFigures(p *plan.Plan) []keyFigure {
	if p.After == nil || p.Nodes.WithHeadroom == nil {
		return nil
	}
	fewest := keyFigure{"nodes without headroom", strconv.Itoa(p.After.Nodes), "for the made-up jobs"}
	if p.Cost != nil {
		fewest.Note = p.Cost.String() + " for 30 days"
	}
	return []keyFigure{
		{"nodes that you need", strconv.Itoa(*p.Nodes.WithHeadroom), fmt.Sprintf("with %.0f%% headroom", 100*p.Headroom)},
		fewest,
		{metrics.Title(p.Metric), tableprint.RoundedWait(p.After.Wait), "on " + text.Count(p.After.Nodes, "node") + "; the target is " + plan.BoundText(p.Bound)},
	}
}

func keyFigures(p *plan.Plan) []keyFigure {
	if p.IsWhole {
		return wholeFigures(p)
	}

	wait, nodes := metrics.Title(p.Metric), text.Count(p.Nodes.Today, "node")
	rentsAll := p.Nodes.Today == 0
	if rentsAll {
		nodes = "rented nodes"
	}
	today := keyFigure{wait + " today", "unknown", "on " + nodes}
	after := keyFigure{wait + " after the change", "unknown", "this log cannot tell"}
	buy := keyFigure{"nodes to buy", "unknown", "this log cannot tell"}
	switch {
	case p.WhatIf != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.WhatIf.Today.Wait), "without the what-if, on "+text.Count(p.WhatIf.Today.Nodes, "node")
	case p.Today.Recorded != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Recorded), "as recorded on "+nodes
	case p.AsIs.At(p.Nodes.Today) != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.AsIs.At(p.Nodes.Today).Wait), "as simulated on "+nodes
	case rentsAll && p.AsIs != nil: // the curve begins at one node
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Simulated), "as simulated on "+nodes
	}
	today.Note += "; the target is " + plan.BoundText(p.Bound)
	if p.Kind == plan.CannotTell {
		if changed := p.WithChanges.At(p.Nodes.Today); changed != nil && p.HasPatches() {
			after.Value, after.Note = tableprint.RoundedWait(changed.Wait), "expected on "+nodes
		}
		return []keyFigure{today, after, buy}
	}

	if p.Kind == plan.Options || p.Kind == plan.OutOfReach {
		o := p.Featured()
		larger := keyFigure{wait + " on " + text.Count(o.Nodes, "node"), o.Wait.String(), "for the same jobs"}
		if p.HidesOptions() {
			larger = buy
		}
		if remedied := p.AfterRemedy; remedied != nil {
			after = keyFigure{wait + " without the cause", remedied.WaitText(), "expected on " + text.Count(remedied.Nodes, "node")}
			if remedied.WithChanges {
				after.Note += ", with " + p.ChangeName()
			}
			larger.Note = "if the cause stays"
			return []keyFigure{today, after, larger}
		}
		if changed := p.ChangedToday(); changed != nil {
			after.Value, after.Note, larger.Note = changed.Range.String(), "expected on "+nodes, "without the change"
			return []keyFigure{today, after, larger}
		}
		return []keyFigure{today, larger, {"waiting for nodes", fmt.Sprintf("%.0f%%", 100*(p.Waiting.Nodes-p.BacklogShare)), "of all recorded waiting"}}
	}

	toBuy := *p.Nodes.ToBuy
	all := text.Count(p.After.Nodes, "node")
	after.Value, after.Note = tableprint.RoundedWait(p.After.Wait), "expected on "+all
	switch {
	case p.AfterRange == nil:
	case p.Record != nil:
		after.Value = cmp.Or(p.After.Range, p.AfterRange).String()
	case p.After.Wait != nil && p.CheckedRange().String() != after.Value:
		after.Note += "; " + p.CheckedRange().String() + " under the assumptions below"
	}
	if p.Kind == plan.Keep {
		after.Value, after.Note = today.Value, "nothing has to change"
	}
	if p.Shift != nil {
		after.Note = "for the whole log, on " + all
	}
	buy.Value = strconv.Itoa(toBuy)
	if p.Offer != "" {
		buy.Label += " of " + p.Offer
	}
	switch {
	case p.Mix != nil:
		buy = keyFigure{"nodes to own", strconv.Itoa(p.After.Nodes), p.Cost.String() + " for 30 days, with any rent"}
		if !rentsAll {
			buy.Note += "; today's " + nodes + " alone cost " + tableprint.Money(p.Mix.Today.OwnedMonthly(), p.Currency)
		}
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
	if p.DefaultTarget && toBuy > 0 && p.Mix == nil { // nobody has asked for this purchase
		buy.Label += " for the default target"
	}
	switch {
	case p.Burst != nil:
		buy.Value += fmt.Sprintf(" or %d", p.Burst.ToBuy)
		buy.Note = "with or without one burst. With it: " + buy.Note
	case p.SlowClass != nil && !p.SlowClass.IsUnsized:
		buy.Value += fmt.Sprintf(" or %d", p.SlowClass.ToBuy)
		buy.Note = "with or without a target for " + p.SlowClass.Name + ". With it: " + buy.Note
	case p.Shift != nil && p.Shift.Nodes != nil:
		buy.Value += fmt.Sprintf(" or %d", *p.Shift.Nodes-p.Nodes.Today)
		buy.Note = "for the whole log, or for its later demand. For all of it: " + buy.Note
	}
	return []keyFigure{today, after, buy}
}

// planChart draws the wait by the nodes or, if the plan has chosen a mix, the cost by the owned nodes.
func planChart(p *plan.Plan, isNarrow bool) *figure.Chart {
	chart := waitChart(p)
	if p.Mix != nil {
		chart = costChart(p)
	}
	if p.ByOptions {
		chart = optionsChart(p)
	}
	chart.Width, chart.Height = 6.5, 3.1 // inches
	if !isNarrow {
		return chart
	}
	// A legend would take a third of the width.
	chart.Width, chart.Height = 2.9, 3.1
	lines := chart.Panels[0].Lines
	if len(lines) > 1 {
		chart.Caption = "Solid: " + lines[0].Name + ". Dashed: " + lines[1].Name + ". " + chart.Caption
	}
	for i := range lines {
		lines[i].Name = ""
	}
	return chart
}

// sizesPanel draws a value of the sizes near the decision, without and with the changes. The search also tries far
// larger ones, which would squeeze them. A value of nil leaves a gap.
func sizesPanel(p *plan.Plan, value func(*plan.Point) *float64) figure.Panel {
	largest := p.Nodes.Today
	for _, n := range []*int{p.Nodes.AsIs, p.Nodes.WithChanges} {
		if n != nil {
			largest = max(largest, *n)
		}
	}
	const room, farOut = 1.35, 2
	panel := figure.Panel{X: figure.Axis{Label: "nodes", Whole: true, Min: math.Inf(1), Max: float64(largest + 1)}}
	add := func(name string, s *plan.Sizing) {
		line := figure.Line{Name: name}
		for i := range s.Curve {
			at := figure.Point{X: float64(s.Curve[i].Nodes), Y: math.NaN()}
			if at.X > farOut*float64(largest) && len(line.Points) > 1 {
				break
			}
			if y := value(&s.Curve[i]); y != nil {
				at.Y = *y
			}
			line.Points = append(line.Points, at)
			panel.X.Min, panel.X.Max = min(panel.X.Min, at.X-1), max(panel.X.Max, at.X)
			if at.X > room*float64(largest) {
				break
			}
		}
		panel.Lines = append(panel.Lines, line)
	}
	add("as it is", p.AsIs)
	if p.WithChanges != nil {
		add("with "+p.ChangeName(), p.WithChanges)
	}
	return panel
}

// mark rings the point of a number of nodes, if the line has one.
func mark(line *figure.Line, nodes int, label string) {
	for _, at := range line.Points {
		if at.X == float64(nodes) && !math.IsNaN(at.Y) {
			line.Marks, line.Texts = append(line.Marks, at), append(line.Texts, label)
		}
	}
}

func waitChart(p *plan.Plan) *figure.Chart {
	panel := sizesPanel(p, func(point *plan.Point) *float64 { return point.Wait })
	panel.Y = figure.Axis{Label: metrics.Title(p.Metric), Scale: figure.LogSeconds, Format: tableprint.Duration}
	panel.Guides = []figure.Guide{{Y: p.Bound, Text: "target"}}
	mark(&panel.Lines[0], p.Nodes.Today, p.BaseLabel())
	if p.WithChanges != nil {
		mark(&panel.Lines[1], p.Nodes.Today, "today's nodes")
	}
	caption := "Simulated waits. The rings mark today's nodes."
	if p.AsIs.Corrected {
		caption = p.Correction() + " The rings mark today's nodes."
	}
	if p.Record != nil && p.After != nil && p.After.Range != nil {
		caption += " A size must meet the target at the high end of its range, which can lie above the curve."
	}
	curve := p.Decided().Curve
	replayed := lists.Filter(curve, func(point plan.Point) bool { return point.Replays > 1 })
	caption += ranking.MeansCaption(lists.Map(replayed, func(point plan.Point) string { return strconv.Itoa(point.Nodes) }), len(curve))
	switch {
	case p.Kind == plan.CannotTell:
		caption += " These curves support no purchase."
	case p.BuysOffer():
		caption += " All nodes here are of today's kind."
	}
	return &figure.Chart{Title: "The " + metrics.Title(p.Metric) + " by the number of nodes", Panels: []figure.Panel{panel}, Caption: caption}
}

// costChart serves a cluster that rents, whose waits hardly depend on the nodes that it owns.
func costChart(p *plan.Plan) *figure.Chart {
	panel := sizesPanel(p, func(point *plan.Point) *float64 {
		if point.Wait == nil || *point.Wait > p.Bound {
			return nil
		}
		return point.CostPerHour
	})
	panel.X.Label, panel.Y.Label = "owned nodes", cmp.Or(p.Currency, "cost")+" an hour"
	mark(&panel.Lines[0], p.Nodes.Today, "today's nodes")
	decided := &panel.Lines[0]
	if p.MakesChanges() {
		decided = &panel.Lines[1]
	}
	onCurve := p.Decided().At(p.After.Nodes)
	switch {
	case p.Mix.Cheapest.Rents && onCurve != nil && file.Or(onCurve.CostPerHour, 0) == file.Or(p.After.CostPerHour, 0):
		mark(decided, p.After.Nodes, "cheapest")
	case p.Mix.Cheapest.Rents:
		panel.Guides = []figure.Guide{{Y: p.Mix.Cheapest.CostPerHour, Text: "the plan, with other nodes"}}
	default:
		panel.Guides = []figure.Guide{{Y: p.Mix.Cheapest.CostPerHour, Text: "renting none"}}
	}
	return &figure.Chart{Title: "The total cost by the number of owned nodes", Panels: []figure.Panel{panel},
		Caption: "Owned and rented nodes together. Sizes that miss the target are left out."}
}

func losersTable(p *plan.Plan) answer.Table {
	const shown, hour = 6, 3600
	title := "Who loses by the change: how late a job ends on average, on today's nodes"
	t := newTable(title, 1, "", answer.BaseLabel(p.WhatIf != nil), "after")
	for _, l := range p.Losers[:min(shown, len(p.Losers))] {
		t.Rows = append(t.Rows, []string{l.Label(), tableprint.Rounded(l.Before * hour), tableprint.Rounded(l.After * hour)})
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
	t := newTable(ranking.Idle.Title+", in the simulation", 1, "", answer.BaseLabel(p.WhatIf != nil))
	if p.Mix != nil {
		t.Header[1] = "today, renting"
	}
	points := []*plan.Point{p.AsIs.At(p.Nodes.Today)}
	if p.Kind != plan.Keep && p.After != nil && p.After.Idle != nil {
		t.Header, points = append(t.Header, "after"), append(points, p.After)
	}
	lacksIdleHours := func(point *plan.Point) bool { return point.Held == nil || point.Free == nil }
	if slices.ContainsFunc(points, lacksIdleHours) {
		t.Title, t.Rows = "Unused GPU-hours, in the simulation", unusedRows(points)
		return t
	}
	if replays := points[0].IdleReplays; replays > 1 {
		t.Title += " (means of " + text.Count(replays, "replay") + ")"
	}
	t.Rows = [][]string{{"idle while jobs wait"}, {" held by incomplete gangs"}, {" left free"}}
	for _, point := range points {
		held, free := math.Round(*point.Held), math.Round(*point.Free)
		for i, hours := range []float64{held + free, held, free} {
			t.Rows[i] = append(t.Rows[i], text.Number(hours, 0))
		}
	}
	return t
}

// unusedRows has the figures that earlier releases stored, which include the hours in which no job waits.
func unusedRows(points []*plan.Point) [][]string {
	rows := [][]string{{"unused GPU-hours"}, {" allocated to jobs that do not run"}, {" free, but waiting jobs cannot use them"}, {" free, and no job waits"}}
	for _, point := range points {
		unused := "–"
		if point.Idle != nil {
			unused = text.Number(*point.Idle, 0)
		}
		rows[0] = append(rows[0], unused)
		parts := []float64{point.Shares.AllocatedIdle, point.Shares.Blocked, point.Shares.Free}
		for i, part := range parts {
			share := part / max(1e-12, parts[0]+parts[1]+parts[2])
			rows[i+1] = append(rows[i+1], fmt.Sprintf("%.0f%%", 100*share))
		}
	}
	return rows
}

// trustOf lists the evidence for a plan and its limits. The appendix has the notes that do not fit.
func trustOf(p *plan.Plan) (list []string) {
	if p.Today.Recorded != nil {
		list = append(list, fmt.Sprintf("On today's cluster the %s was %s, and is %s in the simulation.",
			metrics.Title(p.Metric), tableprint.RoundedWait(p.Today.Recorded), tableprint.RoundedWait(p.Today.Simulated)))
	}
	for _, c := range p.OtherChecks() {
		sentence := fmt.Sprintf("With %s, the plan's %s is %s", c.Assumption, metrics.Title(p.Metric), p.WaitTextOf(c))
		if c.Cost != nil {
			sentence += ", for " + c.Cost.String() + " a month"
		}
		list = append(list, sentence+".")
	}
	list = append(list, p.HeadroomFigure()...)
	list = slices.Concat(list, p.Caveats, p.Offers.Sources())
	if p.Kind != plan.CannotTell {
		list = append(list, "The plan simulates the demand of this one period. Other jobs, or faster GPUs, give other sizes.")
	}
	const shownNotices = 3
	notices := notice.Join(p.Assumptions, p.Warnings).Notices().Strings()
	if len(notices) > shownNotices {
		notices = append(slices.Clone(notices[:shownNotices]), fmt.Sprintf("The appendix has %d more such notices.", len(notices)-shownNotices))
	}
	return append(list, notices...)
}
