package deck

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/size"
)

// mostOptions is the number of rows that a slide has room for.
const mostOptions = 12

// briefTable returns the table of the answer without the rows and the columns that its brief leaves out.
func (r Result) briefTable() answer.BriefTable {
	table := r.Answer.Screen(answer.Page).Table.WithColumns(func(c answer.Column) bool { return !c.IsDetail })
	table.Rows = lists.Filter(table.Rows, func(row answer.Row) bool {
		return row.Advised || !row.IsDetail && row.Kind != answer.OtherSchedulerRow
	})
	return table
}

// tableOf has the recommended rows in bold. It is nil without rows.
func tableOf(table answer.BriefTable) *figure.Table {
	if len(table.Rows) == 0 {
		return nil
	}
	g := table.Grid()
	return &figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words, Bold: g.Recommended, IsAiry: true}
}

// options has the table of the answer. It is nil if there is nothing to compare, or if the chart of the headline has all that the table has.
func (all Review) options() *Slide {
	lead := all[0]
	table, further, chart, isOfSweep := lead.briefTable(), all.furtherRows(), lead.FirstChart(), lead.Answer.Review().IsOfSweep
	if lead.matchesPoorly() && !isOfSweep { // the user of a sweep has asked for each of its sizes
		table.Rows = lead.withoutFewerNodes(table.Rows)
	}
	hasCosts := table.Has(answer.CostColumn) || table.Has(answer.ChanceColumn)
	isShown := chart != nil && (chart.HasEveryRow && !hasCosts || len(table.Rows) < 2)
	if len(table.Rows) == 0 || isShown && further == nil {
		return nil
	}

	s := &Slide{Kind: OptionsSlide, Title: lead.optionsTitle(), Foot: lead.subject()}
	omitted := max(0, len(table.Rows)+len(further)-mostOptions)
	for i, left := len(table.Rows)-1, omitted; i > 0 && left > 0; i-- {
		if !table.Rows[i].Advised {
			table.Rows, left = slices.Delete(table.Rows, i, i+1), left-1
		}
	}
	if isOfSweep {
		omitted += lead.Answer.Brief.OmittedRows
	}
	if omitted > 0 {
		s.Foot = plots.JoinSentences(fmt.Sprintf("The table leaves out %s, which the page of the result has.", text.Count(omitted, "further row")), s.Foot)
	}
	for _, row := range further {
		table.Rows = append(table.Rows, lead.inColumnsOf(table, row))
	}
	s.Table = tableOf(table)
	if lead.ruling().Kind == answer.Effect && len(table.Rows) == 2 && len(table.Headings) == 1 {
		s.Table = turned(s.Table)
		if at := slices.IndexFunc(table.Columns, func(c answer.Column) bool { return c.ID == answer.WaitColumn }); at >= 0 && lead.comparesWaits() {
			s.Table.Bold = []int{at}
		}
	}

	legend := lists.Filter(lead.Answer.ForSlides().Screen(answer.Page).Terms, func(term answer.Sentence) bool { return !term.IsDetail && (!term.IsBackground || term.Of != "") })
	var words, terms []string
	for _, entry := range legend {
		if entry.Opens && lead.ruling().Kind == answer.Effect { // it says what the what-if changes
			words = append(words, entry.Text)
		} else {
			terms = append(terms, asSentence(entry.Text))
		}
	}
	s.Terms = plots.JoinSentences(lists.Distinct(terms)...)
	s.Words = plots.JoinSentences(append(words, lead.Answer.Brief.Target.String())...)
	if table.Has(answer.ChanceColumn) && !lead.matchesPoorly() {
		s.Words = plots.JoinSentences(s.Words, "A future month has other jobs, and the chance says how likely it is to meet the target.")
	}
	if lead.matchesPoorly() {
		s.Words = plots.JoinSentences(s.Words, unsureFigures, doNotResize)
	} else {
		s.Words = plots.JoinSentences(s.Words, lead.Answer.ForSlides().Slide().Mismatch)
	}
	if lead.Answer.Brief.Schedule != nil {
		s.Words = plots.JoinSentences(s.Words, "These options are for today's demand, without growth.")
	}
	return s
}

// withoutFewerNodes leaves out the rows of a smaller cluster than today's, unless the answer recommends them.
func (r Result) withoutFewerNodes(rows []answer.Row) []answer.Row {
	base := lists.Find(r.Answer.Result().Rows, func(row *answer.Row) bool { return row.IsBase })
	return lists.Filter(rows, func(row answer.Row) bool {
		return base == nil || row.Advised || row.Nodes == 0 || row.Nodes >= base.Nodes
	})
}

// turned makes the rows of a table its columns, as suits two rows with many figures.
func turned(t *figure.Table) *figure.Table {
	column := func(at int) []string {
		return append([]string{t.Header[at]}, lists.Map(t.Rows, func(row []string) string { return row[at] })...)
	}
	other := &figure.Table{Header: column(0), Words: 1, IsAiry: true}
	for at := 1; at < len(t.Header); at++ {
		other.Rows = append(other.Rows, column(at))
	}
	return other
}

// asSentence gives an entry of a legend a full stop, so that it does not run into the next.
func asSentence(entry string) string { return strings.TrimSuffix(entry, ".") + "." }

// furtherRows returns the recommended rows of the other results that have the premises of the lead, unless the lead has them too.
func (all Review) furtherRows() (further []answer.Row) {
	const most = 3
	own := all[0].Answer.Result().Rows
	for _, r := range all.alike() {
		for _, row := range r.Answer.Result().Rows {
			isSame := func(other answer.Row) bool {
				return other.Policy == row.Policy && other.Nodes == row.Nodes && slices.Equal(other.Changes, row.Changes)
			}
			if !row.Advised || slices.ContainsFunc(slices.Concat(own, further), isSame) {
				continue
			}
			if row.Changes != nil {
				row.Name = ranking.SetupName(row.Policy, row.Changes)
			}
			row.Name += " (from " + r.Folder + ")"
			further = append(further, row)
		}
	}
	return further[:min(len(further), most)]
}

// inColumnsOf writes a row of another result for a table. It recommends nothing there.
func (r Result) inColumnsOf(table answer.BriefTable, row answer.Row) answer.Row {
	cells := map[answer.ColumnID]string{
		answer.WaitColumn:      measure{of: expectedWaitOf}.text(row),
		answer.WorkDelayColumn: measure{of: workDelayOf}.text(row),
		answer.ChanceColumn:    row.ChanceText,
		answer.CostColumn:      answer.CostCell(row.AddedCost, r.Answer.Review().Currency).Text,
	}
	if row.Nodes > 0 {
		cells[size.Nodes] = strconv.Itoa(row.Nodes)
	}

	written := answer.Row{Labels: make([]string, len(table.Headings))}
	written.Labels[0] = row.Name
	written.Cells = lists.Map(table.Columns, func(c answer.Column) string { return cells[c.ID] })
	return written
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

// comparesWaits reports whether the answer is on a what-if whose simulated p95 waits tell its whole effect.
func (r Result) comparesWaits() bool {
	e := r.Answer.Brief.Effect
	return r.ruling().Kind == answer.Effect && e != nil && e.IsPlain && e.Jobs == "" && !e.After.IsEstimate && e.Waits != 0 && e.Waits*e.Delays >= 0
}

// optionsTitle says what the recommended row gives.
func (r Result) optionsTitle() string {
	result, review, effect := r.Answer.Result(), r.Answer.Review(), r.Answer.Brief.Effect
	m := r.measure(result.Rows)
	ofKind := func(kind answer.RowKind) *answer.Row {
		return lists.Find(result.Rows, func(row *answer.Row) bool { return row.Kind == kind })
	}
	base := lists.Find(result.Rows, func(row *answer.Row) bool { return row.IsBase })
	advised, buying, changed := answer.AdvisedRow(result.Rows, result.Ruling), ofKind(answer.PurchaseRow), ofKind(answer.RecommendedRow)

	switch {
	case r.comparesWaits():
		const format = "For all jobs together, the p95 wait is %s with the what-if, and %s without it."
		return fmt.Sprintf(format, tableprint.Rounded(*effect.After.P95WaitSeconds), tableprint.Rounded(*effect.Before.P95WaitSeconds))
	case result.Ruling.Kind == answer.Effect && effect != nil:
		const format = "For all jobs together, the work delay is %s with the what-if, and %s without it."
		return fmt.Sprintf(format, effect.After.DelayText, effect.Before.DelayText)
	case r.causeLeads():
		return "These options were simulated, but find the cause of the waiting before you choose one."
	case result.Ruling.Kind == answer.CannotTell:
		return "These options were simulated, but the log supports none of them yet."
	case review.IsNewCluster && result.Ruling.HasSaferSize():
		const format = "The simulated jobs need %s, and headroom brings that to %d."
		return fmt.Sprintf(format, text.Count(*result.Ruling.Nodes, "node"), *result.Ruling.NodesWithHeadroom)
	case advised == nil || m.of(*advised) == nil || r.schedule() != nil || r.hasEarlierStep():
		return "The answer rests on these figures."
	case review.MayWait && changed != nil:
		const format = "Other settings alone give a %s of %s. With them, %s meet the target."
		return fmt.Sprintf(format, m.title, m.text(*changed), text.Count(advised.Nodes, "node"))
	case r.lacksTarget():
		return fmt.Sprintf("The default target takes %s, and a looser target may take fewer.", text.Count(advised.Nodes, "node"))
	case result.Ruling.IsTie:
		return "The marked options are about equally good."
	case advised.IsBase && !advised.IsRival && r.onRecentMiss() != "":
		return fmt.Sprintf("Over the whole period, the %s is %s. %s", m.title, m.text(*advised), r.onRecentMiss())
	case advised.IsBase && !advised.IsRival:
		return fmt.Sprintf("No change is recommended. Over the whole period, the %s is %s.", m.title, m.text(*advised))
	case base == nil || advised.IsBase || m.of(*base) == nil:
		return fmt.Sprintf("With the recommended option, the %s is %s.", m.title, m.text(*advised))
	case base.IsRival:
		return fmt.Sprintf(againstRival, m.title, m.text(*advised), m.text(*base), ranking.SchedulerInWords(*base))
	case buying != nil && !buying.Advised && advised.Nodes == base.Nodes && buying.Nodes > base.Nodes:
		purchase := text.CountOf(buying.Nodes-base.Nodes, "more node", "more nodes")
		if buying.AddedCost != nil {
			purchase += ", for " + tableprint.Money(*buying.AddedCost, review.Currency) + " a month"
		}
		return fmt.Sprintf("With %s, today's nodes meet the target. Otherwise you would need %s.", advised.Name, purchase)
	}

	// The gain of a plan for a what-if is over that what-if, and today's wait may be far shorter than both.
	if whatIf := ofKind(answer.WhatIfRow); whatIf != nil && !whatIf.Advised {
		base = whatIf
	}
	if result.Ruling.HasSaferSize() && result.Ruling.NodesToBuy != nil {
		return fmt.Sprintf("The target takes %s, and %d are safer.", text.Count(*result.Ruling.Nodes, "node"), *result.Ruling.NodesWithHeadroom)
	}
	return fmt.Sprintf("With the recommended option, the %s is %s, instead of %s.", m.title, m.text(*advised), m.text(*base))
}

// sideEffects has the idle GPU-hours, the slowdown and the requeues of a grid. It is nil if the chart of the headline has them, or if they do not differ.
func (r Result) sideEffects() *Slide {
	c, hasNetworks := r.chartOn(plots.OnSideEffects), r.Answer.Review().HasNetworks
	if c == nil || c.LacksFinding && !hasNetworks {
		return nil
	}
	s := &Slide{Kind: SideEffectsSlide, Title: c.Finding(), Chart: c, Foot: r.footOf(c)}
	if hasNetworks { // the chart has the slowdown, and its finding may be on another figure
		s.Title, s.Terms = c.Title, meaningsOf(slowdown, uplinks)
	}
	return s
}
