package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file makes the short table under a grid, which has the other figures of the cells that the headline rests on.

const mostShortRows = 5

// shortRows returns today's setup, and then those that the headline quotes.
func (r *Review) shortRows() []*Setup {
	rows := lists.Filter(r.Shown(), r.isTodaysRow)
	if r.Baseline != nil {
		rows = append(rows, r.Baseline)
	}

	if e := r.Effect; r.effectLeads() {
		rows = append(rows, r.SetupOf(e.Before.Setup))
		rows = append(rows, r.quotedWhatIfs()...)
	} else if replies := r.replies(); len(replies) > 0 {
		rows = append(rows, replies[0].quoted...)
	}
	if r.sizeLeads() && !r.effectLeads() {
		rows = append(rows, r.changed(r.Base))
	}

	rows = lists.Distinct(lists.Filter(rows, func(s *Setup) bool { return s != nil }))
	if len(rows) == 0 {
		return []*Setup{r.Base}
	}
	return rows[:min(len(rows), mostShortRows)]
}

// shortMeasures returns the columns of the short table for some setups: the usual figures, and those that the headline quotes.
func (r *Review) shortMeasures(rows []*Setup) []ranking.Measure {
	quotesJobDelay := r.jobDelayDecides || slices.ContainsFunc(r.choices, func(c judgedChoice) bool { return c.words.QuotesJobDelay })
	isNamed := func(heading string) bool {
		return slices.ContainsFunc(r.namedMetrics(), func(m *metrics.Metric) bool { return r.MeasureOf(m).Heading == heading })
	}
	isTarget := func(heading string) bool {
		return slices.ContainsFunc(r.targets, func(t size.Target) bool { return r.timeMeasure(t.Metric).Heading == heading })
	}

	spare := []answer.ColumnID{meetsColumn, answer.HeldColumn}
	if r.ChoiceLeads() { // it compares cells of one size
		spare = append(spare, answer.BusyColumn)
	}
	if !quotesJobDelay {
		spare = append(spare, answer.JobDelayColumn)
	}
	if r.Effect != nil && !r.effectLeads() {
		spare = append(spare, answer.WaitColumn)
	}
	return lists.Filter(r.columns(rows), func(m ranking.Measure) bool {
		return !slices.Contains(spare, m.ID) || isNamed(m.Heading) || isTarget(m.Heading)
	})
}

// shortRow is labelled with the setting of a setup and, if the sweep has several, its policy.
func (r *Review) shortRow(s *Setup, rows []*Setup) ranking.Row {
	const today = "today"
	labels := []string{today}
	if sizes := r.sizeAxes(); s != r.Baseline && len(sizes) == 1 { // the size says most about today's cluster
		labels[0] = cmp.Or(r.settingOf(s), label(s, sizes))
	} else if s != r.Baseline {
		labels[0] = cmp.Or(r.settingOf(s), today)
	}
	hasBlocks := r.Policy() != nil && r.hasBlocksOfSettings(r.Policy())
	if hasBlocks && s != r.Baseline && r.IsRecommended(s) {
		labels[0] = withComma(cmp.Or(r.settingOf(s), label(s, r.sizeAxes()))) + r.Policy().Label(s)
	}
	if r.Policy() != nil && !hasBlocks || r.Packed != nil {
		policy := s.Scheduler()
		if s != r.Baseline {
			policy = cmp.Or(r.policyOf(s), policy)
		}
		labels = append(labels, policy)
		if s != r.Baseline && labels[0] == today { // otherwise each policy would read as today's
			labels[0] = "today's setting"
		}
	}

	row := r.rowOf(s, labels)
	row.IsToday = row.IsToday && labels[0] != today
	row.Marks = ranking.MarkedInChart("", &s.Candidate, candidatesOf(rows))
	return row
}

// rowsUnderGrid returns the shortRows, after all the user's cells if only the rows of the advice have called for a grid.
func (r briefing) rowsUnderGrid() []*Setup {
	if !r.advises() {
		return r.shortRows()
	}
	cells := lists.Filter(r.Setups, r.Policy().IsToday)
	if len(cells) > mostTableRows {
		return r.shortRows()
	}
	return lists.Distinct(slices.Concat(sortedBy(cells, r.axes()), r.shortRows()))
}

// fillShortTable gives a brief the table of rowsUnderGrid. The policies with one setting stand together, under its name.
func (r briefing) fillShortTable(b *answer.Brief) {
	rows := r.rowsUnderGrid()
	rows = slices.Concat(lists.GroupBy(rows, func(s *Setup) string { return r.shortRow(s, rows).Labels[0] })...)
	short := lists.Map(rows, func(s *Setup) ranking.Row { return r.shortRow(s, rows) })
	b.Table = ranking.TableOf(make([]string, len(short[0].Labels)), short, r.shortMeasures(rows))
	b.Table.GroupsRows = len(b.Table.Headings) > 1

	// The labels have words for looser rules, and the grid may have explained the faults.
	b.Legend = ranking.WithoutMarks(r.legend(r.Shown(), r.shortMeasures(rows)))
	hasFault := slices.ContainsFunc(rows, func(s *Setup) bool { return s.Fault != "" })
	if !hasFault || slices.Contains(b.Grid.Legend, ranking.FaultLegend) {
		b.Legend = lists.Filter(b.Legend, func(s answer.Sentence) bool { return s.Code != onFaults })
	}
}
