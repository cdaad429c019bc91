package deck

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
)

const mostOptions = 6

// options has the base of the answer first, and the advised one in bold. It is nil if there is nothing to compare.
func (all Review) options() *Section {
	lead := all[0]
	if schedule := lead.Answer.Brief.Schedule; schedule.IsDecision() && schedule.IsShown() {
		return optionsOfSchedule(schedule)
	}
	if table := lead.Answer.Screen(answer.Page).Table; len(table.Rows) > 0 && table.Rows[0].Name == "" {
		return optionsOfCells(table)
	}
	rows := all.optionRows()
	if len(rows) < 2 {
		return nil
	}

	m := lead.measure(rows)
	t := &figure.Table{Header: []string{""}, Words: 1, IsAiry: true, Spans: &figure.Spans{Of: lists.Map(rows, m.of)}}
	for i, row := range rows {
		t.Rows = append(t.Rows, []string{row.Name})
		if row.Advised {
			t.Bold = append(t.Bold, i)
		}
	}
	addColumn(t, "nodes", lists.Map(rows, nodesOf))
	addColumn(t, AddedCostLabel, lists.Map(rows, lead.costOf))
	addColumn(t, answer.ChanceHeading, lists.Map(rows, func(row answer.Row) string { return row.ChanceText }))
	addColumn(t, m.title, lists.Map(rows, m.text))

	s := &Section{Title: lead.optionsTitle(rows, m), Table: t}
	if t.Bold != nil {
		s.Foot = "The advised option is bold."
	}
	switch target := lead.target(); {
	case !slices.ContainsFunc(rows, func(row answer.Row) bool { return row.ExpectedWait != nil }):
		s.Foot = plots.JoinSentences(s.Foot, ranking.DelayLegend)
	case target != nil:
		t.Spans.Line, t.Spans.LineName = target.Value, "target: "+plan.BoundText(target.Value)
		s.Foot = plots.JoinSentences(s.Foot, "Each wait is that of the simulated jobs, and no forecast.")
	}
	s.Words = lead.onAdvisedChanges()
	if lead.Answer.Brief.Schedule != nil {
		s.Words = plots.JoinSentences(s.Words, "These options are for today's demand, without growth.")
	}
	return s
}

// onAdvisedChanges names the changes of the advised row, which its label may only call recommended. A plan's labels name them.
func (r Result) onAdvisedChanges() string {
	advised := decidedRow(r.Answer.Result())
	if advised == nil || !advised.Advised || len(advised.Changes) == 0 || r.Plan != nil {
		return ""
	}
	return "The advised option has " + text.List(advise.InWords(advised.Changes)) + "."
}

// optionsOfSchedule has the months. The sizes for today's demand would look like further purchases beside them.
func optionsOfSchedule(schedule *answer.ScheduleTable) *Section {
	const mostRows = 13
	g := schedule.Grid()
	s := &Section{Title: "Each month needs these nodes.", Table: &figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words, IsAiry: len(g.Rows) <= mostOptions}}
	if len(g.Rows) > mostRows {
		s.Table.Rows = append(slices.Clip(g.Rows[:mostRows-1]), g.Rows[len(g.Rows)-1])
		s.Words = "The plan's page also has the months before the last row."
	}
	if schedule.Groups != nil {
		s.Title = "Each month has a minimum, and a safer size with headroom."
	}
	s.Table.Legend = schedule.Legend
	return s
}

// optionsOfCells serves an answer whose rows have columns of their own: offers, mixes, sizes, or the waits of a backtest.
func optionsOfCells(table answer.BriefTable) *Section {
	if len(table.Rows) < 2 {
		return nil
	}
	table.Rows = fewest(table.Rows, mostOptions)
	g := table.WithColumns(func(c answer.Column) bool { return !c.IsDetail }).Grid()

	t := &figure.Table{Rows: make([][]string, len(g.Rows)), Words: g.Words, Bold: g.Recommended, IsAiry: true}
	for at, heading := range g.Header {
		addColumn(t, heading, lists.Map(g.Rows, func(row []string) string { return row[at] }))
	}
	return &Section{Title: "The answer rests on these figures.", Table: t}
}

// optionRows has those of the lead, and then the advised ones of the results with the same premises.
func (all Review) optionRows() []answer.Row {
	lead := all[0].Answer
	own := lists.Filter(lead.Result().Rows, func(row answer.Row) bool { return row.Kind != answer.OtherSchedulerRow || row.Advised })
	for _, row := range lead.Brief.Table.Rows {
		isListed := slices.ContainsFunc(own, func(other answer.Row) bool { return other.Name == row.Name })
		if row.Kind == answer.HeadroomRow && !isListed {
			own = append(own, row)
		}
	}
	if base := slices.IndexFunc(own, func(row answer.Row) bool { return row.IsBase }); base > 0 {
		own = slices.Concat(own[base:base+1], own[:base], own[base+1:])
	}

	var further []answer.Row
	for _, r := range all.alike() {
		for _, row := range r.Answer.Result().Rows {
			isSame := func(other answer.Row) bool {
				return other.Policy == row.Policy && other.Nodes == row.Nodes && slices.Equal(other.Changes, row.Changes)
			}
			if row.Advised && !slices.ContainsFunc(slices.Concat(own, further), isSame) {
				further = append(further, r.asOption(row))
			}
		}
	}
	further = further[:min(len(further), mostOptions/2)]
	return append(fewest(own, mostOptions-len(further)), further...)
}

// asOption names the row of a folder that does not lead, and so advises nothing.
func (r Result) asOption(row answer.Row) answer.Row {
	if row.Changes != nil {
		row.Name = ranking.SetupName(row.Policy, row.Changes)
	}
	row.Name += " (from " + r.Folder + ")"
	row.Advised, row.IsBase = false, false
	row.Deciding = nil // another comparison may have decided by another figure
	return row
}

// fewest drops the last rows that matter least until some number is left.
func fewest(rows []answer.Row, most int) []answer.Row {
	rows = slices.Clone(rows)
	for _, dropsOnlyDetails := range []bool{true, false} {
		for i := len(rows) - 1; i > 0 && len(rows) > most; i-- {
			if row := rows[i]; !row.Advised && (row.IsDetail || !dropsOnlyDetails) {
				rows = slices.Delete(rows, i, i+1)
			}
		}
	}
	return rows[:min(len(rows), most)]
}

// addColumn skips one whose cells are all empty or unknown.
func addColumn(t *figure.Table, heading string, cells []string) {
	if !slices.ContainsFunc(cells, func(cell string) bool { return cell != "" && cell != tableprint.None }) {
		return
	}
	t.Header = append(t.Header, heading)
	for i, cell := range cells {
		t.Rows[i] = append(t.Rows[i], cell)
	}
}

func nodesOf(row answer.Row) string {
	if row.Nodes == 0 {
		return ""
	}
	return strconv.Itoa(row.Nodes)
}

func (r Result) costOf(row answer.Row) string {
	if row.AddedCost == nil || row.IsBase {
		return ""
	}
	return tableprint.Money(*row.AddedCost, r.Currency)
}

const plainOptionsTitle = "These options were simulated."

// optionsTitle says what the advised row gives, or else what the best of the others would.
func (r Result) optionsTitle(rows []answer.Row, m measure) string {
	base := rows[0]
	advised := decidedRow(answer.Result{Ruling: answer.Ruling{Policy: r.Answer.Result().Ruling.Policy}, Rows: rows})
	buying := lists.Find(rows, func(row *answer.Row) bool { return row.Kind == answer.PurchaseRow })
	changed := lists.Find(rows, func(row *answer.Row) bool { return row.Kind == answer.RecommendedRow })
	sparesPurchase := r.Plan != nil && buying != nil && !buying.Advised && advised != nil && advised.Nodes == base.Nodes
	switch {
	case !base.IsBase || m.of(base) == nil || advised != nil && m.of(*advised) == nil:
		return plainOptionsTitle
	case r.schedule() != nil:
		return plainOptionsTitle
	case r.triesChangesFirst() && changed != nil && advised != nil:
		return fmt.Sprintf("Other settings alone give %s; with them, %s meet the target.", m.text(*changed), text.Count(advised.Nodes, "node"))
	case r.lacksTarget() && advised != nil:
		return fmt.Sprintf("The default target takes %s; a looser one may take fewer.", text.Count(advised.Nodes, "node"))
	case m.isDeciding && advised == nil:
		return plainOptionsTitle
	case m.isDeciding:
		return fmt.Sprintf("With the advised option, the %s is %s, against %s.", m.title, m.text(*advised), m.text(base))
	case advised == nil:
		return fmt.Sprintf("These options compare with a %s of %s.", m.title, m.text(base))
	case advised.IsRival:
		return fmt.Sprintf("The advised option has a %s of %s.", m.title, m.text(base))
	case advised.IsBase:
		return fmt.Sprintf("No change is advised, at a %s of %s.", m.title, m.text(base))
	case sparesPurchase:
		purchase := text.CountOf(buying.Nodes-base.Nodes, "more node", "more nodes")
		if buying.AddedCost != nil {
			purchase = r.costOf(*buying) + " a month"
		}
		return fmt.Sprintf("With %s, today's nodes meet the target; buying takes %s.", r.Plan.ChangeName(), purchase)
	}

	// The gain of a plan for a what-if is over that what-if, and today's wait may be far shorter than both.
	whatIf := lists.Find(rows, func(row *answer.Row) bool { return row.Kind == answer.WhatIfRow && !row.Advised })
	if r.Plan != nil && whatIf != nil {
		base = *whatIf
	}
	return fmt.Sprintf("The advised option has a %s of %s, against %s.", m.title, m.text(*advised), m.text(base))
}
