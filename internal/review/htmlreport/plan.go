package htmlreport

import (
	"fmt"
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
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// planView is what plan.html shows beside the plan's own sentences.
type planView struct {
	*plan.Plan
	Screen      *opening
	Figures     []figure.Tile
	ChangeTexts []string
	Tables      []answer.Table // who loses, and the idle GPU-hours
	Trust       []string
	Notes       []string
}

func tile(label, value, note string) figure.Tile {
	return figure.Tile{Label: label, Value: value, Note: note}
}

// Plan makes the page of a plan.
func Plan(p *plan.Plan) (*Page, error) {
	charts := []*plots.Chart{plots.Plan(p), plots.PlanTeams(p), plots.PlanDemand(p), plots.PlanWaiting(p)}
	if charts[0] == nil { // the headline is then about the waiting or the load
		slices.Reverse(charts)
	}
	screen, err := openingOf(p.Answer(), charts...)
	if err != nil {
		return nil, err
	}

	told := screen.Told()
	v := &planView{Plan: p, Screen: screen, Figures: keyFigures(p, screen.answer.Result().Ruling), Trust: trustOf(p, screen, told)}
	screen.facts = deck.Facts{LookBack: p.LookBack, Plan: p, Tiles: v.Figures, Currency: p.Currency, Targets: p.Targets}
	v.Notes = append(told.Paragraphs(slices.Concat(p.Reasons, p.MoreDemandFigure())), told.Notes(screen.answer.Notes()).Strings()...)

	if p.HasPatches() {
		for _, c := range p.Changes {
			v.ChangeTexts = append(v.ChangeTexts, c.Text)
		}
		v.Tables = append(v.Tables, losersTable(p))
	}
	if p.AsIs.At(p.Nodes.Today) != nil {
		v.Tables = append(v.Tables, idleTable(p))
	}
	return &Page{Title: "Capacity plan", About: p.Subject(), Log: p.Log, Opening: screen, plan: v}, nil
}

// wholeFigures are those of a new cluster. There are none without a size.
func wholeFigures(p *plan.Plan) []figure.Tile {
	if p.After == nil || p.Nodes.WithHeadroom == nil {
		return nil
	}
	fewest := tile("nodes without headroom", strconv.Itoa(p.After.Nodes), "for the made-up jobs")
	if p.Cost != nil {
		fewest.Note = p.Cost.String() + " for 30 days"
	}
	return []figure.Tile{
		tile("nodes that you need", strconv.Itoa(*p.Nodes.WithHeadroom), fmt.Sprintf("with %.0f%% headroom", 100*p.Headroom)),
		fewest,
		tile(metrics.Title(p.Metric), tableprint.RoundedWait(p.After.Wait), "on "+text.Count(p.After.Nodes, "node")+"; the target is "+plan.BoundText(p.Bound)),
	}
}

// keyFigures names a number of nodes to buy only if the decision of the headline has one.
func keyFigures(p *plan.Plan, ruling answer.Ruling) []figure.Tile {
	hasSchedule := p.Opening != nil && p.Opening.Schedule.IsDecision()
	if p.IsWhole && hasSchedule {
		return scheduleFigures(p.Opening.Scope.Purchases, p.Currency)
	}
	if p.IsWhole {
		return wholeFigures(p)
	}

	wait, nodes := metrics.Title(p.Metric), text.Count(p.Nodes.Today, "node")
	rentsAll := p.Nodes.Today == 0
	if rentsAll {
		nodes = "rented nodes"
	}
	today := tile(wait+" today", "unknown", "on "+nodes)
	after := tile(wait+" after the change", "unknown", "this log cannot tell")
	buy := tile("nodes to buy", "unknown", "this log cannot tell")
	switch unchanged := p.AsIs.At(p.Nodes.Today); {
	case p.WhatIf != nil && p.WhatIf.Today.LacksJobs && unchanged != nil:
		today = tile(wait+" with the what-if", unchanged.WaitText(), "on "+nodes)
	case p.WhatIf != nil && p.Kind != answer.Keep && unchanged != nil: // the plan's gain is over the what-if
		today = tile(wait+" with the what-if", unchanged.WaitText(), "against "+tableprint.RoundedWait(p.WhatIf.Today.Wait)+" today")
	case p.WhatIf != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.WhatIf.Today.Wait), "without the what-if, on "+text.Count(p.WhatIf.Today.Nodes, "node")
	case p.Today.Recorded != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Recorded), "as recorded on "+nodes
	case p.AsIs.At(p.Nodes.Today) != nil:
		today.Value, today.Note = tableprint.RoundedWait(p.AsIs.At(p.Nodes.Today).Wait), "as simulated on "+nodes
	case rentsAll && p.AsIs != nil: // the curve begins at one node
		today.Value, today.Note = tableprint.RoundedWait(p.Today.Simulated), "as simulated on "+nodes
	}
	withoutTarget := today.Note
	today.Note += "; the target is " + plan.BoundText(p.Bound)
	showsOptions := p.Kind == answer.Options || p.Kind == answer.OutOfReach
	if ruling.NodesToBuy == nil && !showsOptions {
		if changed := p.WithChanges.At(p.Nodes.Today); changed != nil && p.HasPatches() {
			after.Value, after.Note = tableprint.RoundedWait(changed.Wait), "for the same jobs on "+nodes
		}
		return []figure.Tile{today, after, buy}
	}

	if showsOptions {
		o := p.Featured()
		larger := tile(wait+" on "+text.Count(o.Nodes, "node"), o.Wait.String(), "for the same jobs")
		if p.HidesOptions() {
			larger = buy
		}
		if remedied := p.AfterRemedy; remedied != nil {
			after = tile(wait+" without the cause", remedied.WaitText(), "for the same jobs on "+text.Count(remedied.Nodes, "node"))
			if remedied.WithChanges {
				after.Note += ", with " + p.ChangeName()
			}
			larger.Note = "if the cause stays"
			return []figure.Tile{today, after, larger}
		}
		if changed := p.ChangedToday(); changed != nil {
			after.Value, after.Note, larger.Note = changed.Range.String(), "for the same jobs on "+nodes, "without the change"
			return []figure.Tile{today, after, larger}
		}
		return []figure.Tile{today, larger, tile("waiting for nodes", fmt.Sprintf("%.0f%%", 100*(p.Waiting.Nodes-p.BacklogShare)), "of all recorded waiting")}
	}

	if hasSchedule {
		return append([]figure.Tile{today}, scheduleFigures(p.Opening.Scope.Purchases, p.Currency)...)
	}

	toBuy := *ruling.NodesToBuy
	all := text.Count(p.After.Nodes, "node")
	after.Value, after.Note = tableprint.RoundedWait(p.After.Wait), "for the same jobs on "+all
	if p.Mix != nil && p.Mix.Cheapest.Rents {
		after.Note += " and the rented ones"
	}
	switch {
	case p.After.Range != nil:
		after.Value = p.After.Range.String()
	case p.After.Wait != nil && p.CheckedRange().String() != after.Value:
		after.Note += "; " + p.CheckedRange().String() + " under other assumptions"
	}
	switch {
	case p.Kind == answer.Keep && p.WhatIf != nil: // today's wait may miss the target that the what-if meets
		after.Label, after.Note = wait+" with the what-if", "nothing else has to change"
	case p.Kind == answer.Keep:
		after = tile("target", plan.BoundText(p.Bound), "nothing has to change")
		today.Note = withoutTarget
	}
	buy.Value = strconv.Itoa(toBuy)
	if p.Offer != "" {
		buy.Label += " of " + p.Offer
	}
	switch {
	case p.Mix != nil:
		buy = tile("nodes to own", strconv.Itoa(p.After.Nodes), p.Cost.String()+" for 30 days, with any rent")
		if !rentsAll {
			buy.Note += "; today's " + nodes + " alone cost " + tableprint.Money(p.Mix.Today.OwnedMonthly(), p.Currency)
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
	}
	if isPlainPurchase := p.Mix == nil && p.Burst == nil && p.SlowClass == nil && !p.DefaultTarget; isPlainPurchase && p.Cost != nil {
		buy = costFigure(p, toBuy)
	}

	if changed := p.WithChanges.At(p.Nodes.Today); p.TriesChangesFirst() && changed != nil && changed.Range != nil {
		after.Value, after.Note = changed.Range.String(), "for the same jobs on today's "+nodes
	}
	if p.HasEarlierStep() && toBuy > 0 {
		after.Label = wait + " after a purchase"
	}
	if isPutOff := p.TriesChangesFirst() || p.HasEarlierStep(); isPutOff && toBuy > 0 {
		buy.Note = "only if the target is still missed: " + buy.Note
	}
	return []figure.Tile{today, after, buy}
}

// costFigure is that of a plan with a price. A smaller cluster is no part of the decision, so it saves nothing.
func costFigure(p *plan.Plan, toBuy int) figure.Tile {
	if toBuy == 0 {
		return tile(deck.AddedCostLabel, tableprint.Money(0, p.Currency), "no nodes to buy")
	}
	return tile(deck.AddedCostLabel, p.Cost.String(), fmt.Sprintf("%s to buy; %d in all", text.Count(toBuy, "node"), p.After.Nodes))
}

// scheduleFigures have the first purchase of a schedule, and the size after its last one, or else in its last month.
func scheduleFigures(months []answer.DatedPurchase, currency string) []figure.Tile {
	sized := lists.Filter(months, func(month answer.DatedPurchase) bool { return month.Nodes != nil })
	if len(sized) == 0 || sized[0].NodesToBuy == nil { // a stored plan may have been edited
		return nil
	}
	first, last := sized[0], sized[len(sized)-1]
	for _, month := range sized {
		if file.Or(month.NodesToBuy, 0) > 0 {
			last = month
		}
	}
	now := tile("nodes to buy first", strconv.Itoa(*first.NodesToBuy), text.Count(*first.Nodes, "node")+" in all by "+first.By)
	if last.AddedCost == nil {
		return []figure.Tile{now, tile("nodes in all by "+last.By, strconv.Itoa(*last.Nodes), "no price was given")}
	}
	return []figure.Tile{now, tile("all purchases, a month", tableprint.Money(*last.AddedCost, currency), text.Count(*last.Nodes, "node")+" by "+last.By)}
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
	for _, c := range p.OtherChecks() {
		sentence := fmt.Sprintf("With %s, the plan's %s is %s", c.Assumption, metrics.Title(p.Metric), p.WaitTextOf(c))
		if c.Cost != nil {
			sentence += ", for " + c.Cost.String() + " a month"
		}
		list = append(list, sentence+".")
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
