package htmlreport

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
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

// planView is what plan.html shows beside the plan's own sentences.
type planView struct {
	*plan.Plan
	Screen      *opening
	ChangeTexts []string
	Tables      []answer.Table // who loses, and the idle GPU-hours
	Trust       []string
	Notes       []string

	Folder  string   // of the plan, as seen from the first call; "" for the page within that folder
	Further []string // the commands that repeat the other folders of a review
}

// Plan makes the page of a plan.
func Plan(p *plan.Plan) *Page {
	charts := []*plots.Chart{plots.Plan(p), plots.PlanTeams(p), plots.PlanDemand(p), plots.PlanWaiting(p)}
	if charts[0] == nil { // the headline is then about the waiting or the load
		slices.Reverse(charts)
	}
	screen := openingOf(p.Answer(), charts...)

	told := screen.Told()
	v := &planView{Plan: p, Screen: screen, Trust: trustOf(p, screen, told)}
	screen.facts = deck.Facts{LookBack: p.LookBack, Targets: p.Targets}
	v.Notes = append(told.Paragraphs(p.Reasons), told.Notes(screen.answer.ForItsPolicies().Notes()).Strings()...)

	if p.HasPatches() {
		for _, c := range p.Changes {
			v.ChangeTexts = append(v.ChangeTexts, c.Text)
		}
	}
	if p.HasPatches() && len(p.Losers) > 0 {
		v.Tables = append(v.Tables, losersTable(p))
	}
	if p.AsIs.At(p.Nodes.Today) != nil {
		v.Tables = append(v.Tables, idleTable(p))
	}
	return &Page{Title: "Capacity plan", About: p.Subject(), Log: p.Log, Opening: screen, plan: v}
}

// StepCommands repeat the steps of the plan.
func (v *planView) StepCommands() []string {
	return lists.Map(v.Steps, func(step plan.Step) string {
		if v.Folder == "" {
			return step.Command
		}
		return "(" + launch.ShellLine([]string{"cd", v.Folder}) + " && " + step.Command + ")"
	})
}

// SetFolder tells the page of a plan where its steps are, if the page is written elsewhere.
func (p *Page) SetFolder(folder string) {
	if p.plan == nil {
		return
	}
	p.plan.Folder = folder
	if !filepath.IsAbs(folder) { // cd would take a dash for an option, and would search CDPATH
		p.plan.Folder = "./" + folder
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

// trustOf lists the evidence for a plan and its limits. The appendix has the notes that do not fit.
func trustOf(p *plan.Plan, screen *opening, told *answer.Told) (list []string) {
	// The opening has the short form of a finding, so the long one follows where it says more.
	major := notice.List(p.Findings).Where(notice.Note.InHeadline).Without(notice.Code(p.Obstacle))
	if screen.Has(answer.Inference) {
		major = major.Without(notice.ChangeInPlace)
	}
	list = lists.Map(told.Notes(major), notice.Note.Fact)

	if p.Today.Recorded != nil {
		list = append(list, fmt.Sprintf("On today's cluster the %s was %s, and is %s in the first replay.",
			metrics.Title(p.Metric), tableprint.RoundedWait(p.Today.Recorded), tableprint.RoundedWait(p.Today.Simulated)))
	}
	minor := screen.answer.OwnFindings().OfWeight(notice.MayChange).Without(notice.GoodMatch, notice.FairMatch, notice.PoorMatch)
	list = slices.Concat(list, told.Notes(minor).Sentences(), told.Paragraphs(p.Offers.Sources()))
	if p.Kind != answer.CannotTell {
		list = append(list, "The plan simulates the demand of this one period. Other jobs, or faster GPUs, give other sizes.")
	}
	const shownNotices = 3
	notices := screen.Told().Notes(screen.answer.Notes().Notices())
	list = append(list, told.Notes(notices[:min(len(notices), shownNotices)]).Strings()...)
	if len(notices) > shownNotices {
		list = append(list, fmt.Sprintf("The appendix has %d more such notices.", len(notices)-shownNotices))
	}
	return list
}
