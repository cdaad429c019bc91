package htmlreport

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/launch"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// Plan makes the page of a plan, whose files are in a folder as seen from the first call.
func Plan(found *plan.Plan, folder string) *Page {
	p := &Page{Title: "Capacity plan", About: found.Subject(), Log: found.Log, isOfPlan: true}
	if found.HasPatches() {
		p.addChanges(found)
	}

	shown := found.Answer()
	p.addAnswer(shown)
	evidence := p.section(answer.Finding)
	evidence.Items = slices.Concat(found.Reasons, limitsOf(found))
	if found.AsIs.At(found.Nodes.Today) != nil {
		evidence.Tables = append(evidence.Tables, idleTable(found))
	}

	if !filepath.IsAbs(folder) { // cd would take a dash for an option, and would search CDPATH
		folder = "./" + folder
	}
	again := p.section(reproduction)
	again.Command, again.Items = found.Command, []string{"gangplan " + found.Version}
	for _, step := range found.Steps {
		again.Parts = append(again.Parts, "("+launch.ShellLine([]string{"cd", folder})+" && "+step.Command+")")
	}

	charts := []*plots.Chart{plots.Plan(found), plots.PlanTeams(found), plots.PlanDemand(found), plots.PlanWaiting(found)}
	if charts[0] == nil { // the headline is then about the waiting or the load
		slices.Reverse(charts)
	}
	p.setResult(shown, deck.Facts{LookBack: found.LookBack, Targets: found.Targets}, charts...)
	return p
}

// addChanges adds the section on the changes to the scheduler.
func (p *Page) addChanges(found *plan.Plan) {
	title := answer.Topic("What you may also change")
	if found.MakesChanges() || found.ChangedToday() != nil {
		title = "What to change"
	}
	s := p.section(title)
	for _, c := range found.Changes {
		s.say(c.Text)
	}
	if where := found.WhereChangesAre(); where != "" {
		s.say(where)
	}
	if len(found.Losers) > 0 {
		s.Tables = append(s.Tables, losersTable(found))
	}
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
	return t
}

func idleTable(p *plan.Plan) answer.Table {
	t := newTable(ranking.Idle.Title+", in the simulation", 1, "", answer.BaseLabel(p.WhatIf != nil))
	if p.Mix != nil {
		t.Header[1] = "today, renting"
	}
	points := []*plan.Point{p.AsIs.At(p.Nodes.Today)}
	isOtherPurchase := p.Opening != nil && p.Opening.Schedule.IsDecision() && p.Opening.Schedule.StandsAlone // the point after the plan is for today's demand
	if p.Kind != answer.Keep && p.After != nil && p.After.Unused != nil && !isOtherPurchase {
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

// unusedRows serves a plan without held and free GPU-hours. Its figures include the hours in which no job waits.
func unusedRows(points []*plan.Point) [][]string {
	rows := [][]string{{"unused GPU-hours"}, {" allocated to jobs that do not run"}, {" free, but waiting jobs cannot use them"}, {" free, and no job waits"}}
	for _, point := range points {
		unused := "–"
		if point.Unused != nil {
			unused = text.Number(*point.Unused, 0)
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

// limitsOf says what the sizes of a plan rest on, beside its notes.
func limitsOf(p *plan.Plan) []string {
	limits := p.Offers.Sources()
	if p.Today.Recorded != nil {
		limits = append(limits, fmt.Sprintf("On today's cluster the %s was %s, and is %s in the first replay.",
			metrics.Title(p.Metric), tableprint.RoundedWait(p.Today.Recorded), tableprint.RoundedWait(p.Today.Simulated)))
	}
	if p.Kind != answer.CannotTell {
		limits = append(limits, "The plan simulates the demand of this one period. Other jobs, or faster GPUs, give other sizes.")
	}
	return limits
}
