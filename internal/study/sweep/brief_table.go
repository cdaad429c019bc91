package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// briefRows bounds the settings in the table of a brief.
const briefRows = 8

// fillTable has a row for each setup if one axis varies. With more, the values of one run across.
func (r *Review) fillTable(b *answer.Brief) {
	if len(r.Dimensions) > 1 {
		r.fillGrid(b)
	} else {
		r.fillList(b)
	}
	if slices.ContainsFunc(r.Setups, func(s *Setup) bool { return s.Fault != "" }) {
		b.Legend = append(b.Legend, ranking.FaultLegend)
	}

	// A large log has fewer replays in its cells than in its choice, so the headline can have two figures for today.
	recommended := r.grid.Recommended
	if r.recommendation().HasChanges() && recommended != nil && !recommended.RanOnce() && r.Base.Runs[0].RanOnce() {
		b.Legend = append(b.Legend, fmt.Sprintf("The recommendation has means of %d replays, and all other figures are of one.", len(recommended.Replays)))
	}
}

func (r *Review) label(s *Setup, on ...*Dimension) string {
	label := strings.Join(lists.Map(on, func(d *Dimension) string { return d.Label(s) }), ", ")
	if r.MarksToday(s, on...) {
		return label + answer.TodayMark
	}
	return cmp.Or(label, s.Name)
}

func titles(dimensions []*Dimension) string {
	return strings.Join(lists.Map(dimensions, func(d *Dimension) string { return d.Title }), ", ")
}

func (r *Review) column(m *Measure) ranking.Measure {
	return ranking.Measure{Heading: m.Heading, Cell: func(c *ranking.Candidate) string { return m.Text(r.setupOf(c)) }}
}

// sizeColumns leaves out the cost if the sentence on the sizes or the columns of a bill have it.
func (r *Review) sizeColumns() []ranking.Measure {
	isCostShown := r.WithRole(SizeRole) != nil || ranking.DecidesBy(metrics.TotalCost, candidates(r.grid.points))
	return lists.Map(lists.Filter(r.SizeMeasures(), func(m *Measure) bool { return m == busy || !isCostShown }), r.column)
}

func (r *Review) fillList(b *answer.Brief) {
	shown := sample(r.Setups, 2*briefRows, r.Base, r.Chosen)
	rows := lists.Map(shown, func(s *Setup) ranking.Row {
		return ranking.Row{Labels: []string{r.label(s, r.Dimensions...)}, Candidate: &s.Candidate}
	})
	columns := append(r.askedColumns(), r.sizeColumns()...)
	b.Table, b.Legend = ranking.BriefTable([]string{titles(r.Dimensions)}, rows, columns...)
	b.OmittedRows = len(r.Setups) - len(shown)

	for _, delay := range []*Measure{WorkDelay, jobDelay} {
		if column := slices.Index(b.Table.Header, delay.Heading); column >= 0 {
			for i, s := range shown {
				b.Table.Rows[i][column] = delay.Text(s)
			}
		}
	}
}

// fillGrid gives up the last columns that the sentences do not need, until the table fits a screen.
func (r *Review) fillGrid(b *answer.Brief) {
	across := cmp.Or(r.Policy(), r.WithRole(DemandRole), r.Dimensions[0])
	down := r.Except(across)
	columns := representatives(r.Setups, []*Dimension{across}, r.Base, r.Chosen)
	rows := representatives(r.Setups, down, r.Base, r.Chosen)

	b.Table = r.gridOf(across, columns, rows)
	for i := len(columns) - 1; i > 0 && r.isTooWide(b.Table); i-- {
		s := columns[i]
		isNeeded := s.Agrees(cmp.Or(r.setupOf(r.Answer()), r.Chosen), across) || across.IsToday(s) || s.Step() == metrics.AssumedRow
		if !isNeeded {
			columns = slices.Delete(columns, i, i+1)
			b.Table = r.gridOf(across, columns, rows)
		}
	}
	b.OmittedRows = max(0, len(r.Setups)-len(rows)*len(columns))

	b.Legend = []string{"Delay: finish minus ideal finish, averaged by GPU-hours (work) / by job.", ranking.IdleLegend}
	b.Legend = append(b.Legend, ranking.DashLegend(r.Candidates())...)
	if means := ranking.MeansLegend(candidatesOf(columns)); means != "" {
		b.Legend = append(b.Legend, means)
	}
	if r.steps != nil {
		b.Legend = append(b.Legend, r.baseSteps().WhatIfLegend("columns", lists.Map(columns, across.Label))...)
	}
}

// isTooWide does not let the steps wrap, since nobody has asked for each of them.
func (r *Review) isTooWide(table tableprint.Grid) bool {
	wraps := len(tableprint.Compact(&table, answer.ScreenWidth-len("> "))) > len(table.Rows)+1
	return !answer.Fits(table) || wraps && r.steps != nil
}

// representatives returns a setup for each of a few combinations of values, with those of some that must stay.
func representatives(all []*Setup, on []*Dimension, kept ...*Setup) []*Setup {
	firsts := lists.Map(Groups(all, on...), func(same []*Setup) *Setup { return same[0] })
	isKept := func(first *Setup) bool {
		return slices.ContainsFunc(kept, func(s *Setup) bool { return s.Agrees(first, on...) })
	}
	return sample(firsts, briefRows, lists.Filter(firsts, isKept)...)
}

// gridOf has a block of all rows for the delays and for each measure that tells the rows apart. The other figures follow for one row.
func (r *Review) gridOf(across *Dimension, columns, rows []*Setup) tableprint.Grid {
	down := r.Except(across)
	grid := tableprint.Grid{Words: 1, Header: []string{titles(down)}}
	for _, s := range columns {
		grid.Header = append(grid.Header, ranking.Marked(across.Phrase(s), &s.Candidate, candidatesOf(columns)))
	}

	addHeading := func(heading string) {
		grid.Rows = append(grid.Rows, append([]string{heading}, make([]string, len(columns))...))
	}
	addRow := func(label string, row *Setup, m ranking.Measure) {
		line := r.line(row, across)
		cells := lists.Map(columns, func(column *Setup) string {
			if at := slices.IndexFunc(line, func(s *Setup) bool { return s.Agrees(column, across) }); at >= 0 {
				return m.Cell(&line[at].Candidate)
			}
			return tableprint.None
		})
		grid.Rows = append(grid.Rows, append([]string{"  " + label}, cells...))
	}

	moving := r.figureThatMovesMost()
	for _, m := range r.blocks(moving) {
		addHeading(m.Heading)
		for _, row := range rows {
			addRow(r.label(row, down...), row, m)
		}
	}

	addHeading("at " + r.label(r.Chosen, down...))
	for _, f := range ranking.Figures() {
		m := r.column(FigureMeasure(f))
		if _, isRuledOut := f.RuledOut(r.Candidates()); isRuledOut {
			m.Cell = func(*ranking.Candidate) string { return tableprint.None }
		}
		if f != moving {
			addRow(m.Heading, r.Chosen, m)
		}
	}
	return grid
}

func (r *Review) blocks(moving *ranking.Figure) []ranking.Measure {
	delays := ranking.Measure{Heading: "delay", Cell: func(c *ranking.Candidate) string {
		s := r.setupOf(c)
		return cmp.Or(s.Fault, WorkDelay.Text(s)+"/"+jobDelay.Text(s))
	}}
	bills := ranking.BillColumns(lists.Map(r.Candidates(), func(c *ranking.Candidate) ranking.Row { return ranking.Row{Candidate: c} }))
	same := lists.GroupBy(slices.Concat([]ranking.Measure{delays}, bills, r.askedColumns()), func(m ranking.Measure) string { return m.Heading })
	blocks := lists.Map(same, func(ms []ranking.Measure) ranking.Measure { return ms[0] })

	sentenceHasBusy := r.WithRole(SizeRole) != nil && r.WithRole(DemandRole) == nil
	if !sentenceHasBusy {
		blocks = append(blocks, r.sizeColumns()...)
	}
	if moving != nil {
		blocks = append(blocks, r.column(FigureMeasure(moving)))
	}
	return blocks
}

// figureThatMovesMost returns the one that the study names, the slowdown of networks, or else that whose range under one policy
// is the largest share of its highest value. It is nil if none moves.
func (r *Review) figureThatMovesMost() (moving *ranking.Figure) {
	figures := []*ranking.Figure{ranking.Held, ranking.Slowdown, ranking.Requeues}
	for _, m := range r.namedMetrics() {
		if at := slices.IndexFunc(figures, func(f *ranking.Figure) bool { return f.Is(m.Name) }); at >= 0 {
			return figures[at]
		}
	}
	if r.WithRole(NetworkRole) != nil {
		return ranking.Slowdown
	}

	widest := 0.0
	for _, f := range figures {
		var highest, moved float64
		for _, same := range Groups(r.Setups, lists.Filter(r.Dimensions, (*Dimension).IsPolicy)...) {
			means := slices.DeleteFunc(lists.Map(same, FigureMeasure(f).Mean), math.IsNaN)
			if len(means) > 0 && f.Format(slices.Min(means)) != f.Format(slices.Max(means)) {
				highest = max(highest, slices.Max(means))
				moved = max(moved, slices.Max(means)-slices.Min(means))
			}
		}
		if moved > widest*highest {
			moving = f
			widest = moved / highest
		}
	}
	return moving
}
