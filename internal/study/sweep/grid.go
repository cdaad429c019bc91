package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file lays the setups of a review out as a grid. grid_cells.go says what each cell shows.

const (
	mostTableRows = 12 // of a sweep with several axes; more get a grid
	mostGridCells = 60 // above which a grid holds further axes at one value
)

// A Layout gives each dimension of a review its place in a grid.
type Layout struct {
	Columns *Dimension   // nil if the values of no axis fit side by side
	Rows    []*Dimension // the outermost first, which is the policy if that is among them
	Held    []*Dimension // at the values of At
	At      *Setup
}

// among returns those of some setups that have the held values.
func (l Layout) among(setups []*Setup) []*Setup {
	return lists.Filter(setups, func(s *Setup) bool { return s.Agrees(l.At, l.Held...) })
}

// HeldTerms names the held values, as "16 nodes and 2:1 uplinks", or is "".
func (l Layout) HeldTerms() string {
	return text.List(lists.Map(l.Held, func(d *Dimension) string { return d.term(l.At) }))
}

// axes returns the dimensions that the user has varied. The steps and the recommended changes are none of them.
func (sp *Space) axes() []*Dimension {
	if sp.advises() {
		return sp.Except(sp.Policy())
	}
	return sp.Dimensions
}

// hasBlocksOfSettings reports whether a dimension only tells today's settings from the recommended ones.
func (sp *Space) hasBlocksOfSettings(d *Dimension) bool {
	return d.IsPolicy() && sp.advises() && sp.steps == nil
}

// AxisTitle names a dimension in a grid.
func (sp *Space) AxisTitle(d *Dimension) string {
	if sp.hasBlocksOfSettings(d) {
		return "settings"
	}
	return d.Title
}

// valueLabel names a setup's value under the AxisTitle.
func (sp *Space) valueLabel(d *Dimension, s *Setup) string {
	if sp.hasBlocksOfSettings(d) && d.IsToday(s) {
		return "today's"
	}
	return sp.gridLabel(d, s)
}

// gridLabel is Label, with a warning beside a policy that may owe its figures to looser rules.
func (sp *Space) gridLabel(d *Dimension, s *Setup) string {
	if !d.IsPolicy() {
		return d.Label(s)
	}
	first := sp.Setups[slices.IndexFunc(sp.Setups, func(other *Setup) bool { return other.Agrees(s, d) })]
	return ranking.MarkedInChart(d.Label(s), &first.Candidate, candidatesOf(sp.line(first, d)))
}

// HasGrid reports whether the answer shows its cells as a grid, and only a few of them in a table.
func (r *Review) HasGrid() bool { return r.hasGrid }

// focus returns the setup that the headline is about.
func (r *Review) focus() *Setup {
	switch {
	case r.effectLeads():
		return r.SetupOf(r.Effect.After.Setup)
	case r.named != nil && r.sizeLeads():
		return r.named
	}
	return r.Chosen
}

// LongestAxis returns the one with the most values among some, or nil for none. A chart or a grid runs along it.
func (r *Review) LongestAxis(among []*Dimension) *Dimension {
	if len(among) == 0 {
		return nil
	}
	return r.longestFirst(among)[0]
}

// longestFirst puts the policy after the axes with as many values, since its names are long.
func (r *Review) longestFirst(axes []*Dimension) []*Dimension {
	shown := r.Shown()
	length := func(d *Dimension) float64 {
		values := float64(len(Groups(shown, d)))
		if d.IsPolicy() {
			return values - 0.5
		}
		return values
	}
	return slices.SortedStableFunc(slices.Values(axes), func(a, b *Dimension) int { return cmp.Compare(length(b), length(a)) })
}

// byImportance orders the axes as candidates for the columns: the sizes first, and otherwise the longest.
func (r *Review) byImportance() []*Dimension {
	return lists.Distinct(slices.Concat(r.longestFirst(r.WithRole(SizeRole)), r.longestFirst(r.axes())))
}

// Layout arranges the grid of the brief.
func (r *Review) Layout() Layout {
	// 1. Take the first axis for the columns whose values fit a screen. Two axes always stay, so that the grid shows what
	// they do together.
	const leastFreeAxes = 2
	for _, columns := range r.byImportance() {
		layout := r.layoutAround(columns, leastFreeAxes)
		if r.gridAs(layout).Fits() {
			return layout
		}
	}

	// 2. If none fits, every cell has a row of its own.
	return r.layoutAround(nil, 1)
}

// layoutAround takes the axis of the columns, or nil. While the cells are too many, it holds the least important of the other
// axes, but never the policy.
func (r *Review) layoutAround(columns *Dimension, leastFreeAxes int) Layout {
	layout := Layout{Columns: columns, At: r.focus()}
	for _, d := range slices.Backward(r.byImportance()) {
		isCrowded := len(r.setupsIn(layout)) > mostGridCells
		mayHold := d != columns && !d.IsPolicy() && len(r.axes())-len(layout.Held) > leastFreeAxes
		if isCrowded && mayHold {
			layout.Held = append(layout.Held, d)
		}
	}

	layout.Held = lists.Filter(r.Dimensions, func(d *Dimension) bool { return slices.Contains(layout.Held, d) })
	layout.Rows = r.Except(append([]*Dimension{columns}, layout.Held...)...)
	return layout
}

func (r *Review) setupsIn(layout Layout) []*Setup { return layout.among(r.Shown()) }

func (r *Review) gridAs(layout Layout) *answer.Grid {
	all := r.marks()
	grid := r.gridWith(layout, all)
	if len(r.flagged) > 0 {
		grid.FlaggedBy, grid.WithoutFlags = r.flaggedBy, r.withoutFlags
		grid.Unflagged = r.gridWith(layout, lists.Filter(all, func(m mark) bool { return m.sign != flagMark }))
	}
	return grid
}

func (r *Review) gridWith(layout Layout, marks marks) *answer.Grid {
	figure := r.GridMeasure()
	setups := layout.among(r.WithAdvisedPacking())
	places := r.Place(setups, layout)

	grid := &answer.Grid{Figure: r.GridTitle(figure), Columns: places.Columns}
	grid.RowAxes = lists.Map(layout.Rows, r.AxisTitle)
	if layout.Columns != nil {
		grid.ColumnAxis = layout.Columns.Title
	}
	cellOf := func(s *Setup) answer.GridCell {
		if s == nil {
			return answer.GridCell{}
		}
		return answer.GridCell{Text: r.GridText(figure, s), IsToday: r.isTodaysRow(s), Marks: marks.of(s)}
	}
	for _, row := range places.Rows {
		grid.Rows = append(grid.Rows, answer.GridRow{Labels: row.Labels, Cells: lists.Map(row.Setups, cellOf)})
	}

	// The legend explains only what these cells have.
	grid.Legend = r.gridLegend(figure, marks, setups)
	if len(layout.Held) > 0 {
		grid.Legend = append(grid.Legend, "Only the cells with "+layout.HeldTerms()+" are shown; the page has all.")
	}
	return grid
}

// gridOfBrief returns the grid in its default layout.
func (r briefing) gridOfBrief() *answer.Grid { return r.gridAs(r.Layout()) }
