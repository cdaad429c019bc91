package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Places gives some setups their rows and columns. The grid of a brief and a heat map both print it.
type Places struct {
	Columns []string // one blank label, if no axis runs along them
	Rows    []PlacedRow
}

// A PlacedRow has a label for each of the Rows of a Layout, and a setup for each column. That is nil if the study excludes it.
type PlacedRow struct {
	Labels []string
	Setups []*Setup
}

// Place arranges those of some setups that have the held values of a layout. Packed rows follow the others, along the axis of
// the choice.
func (r *Review) Place(setups []*Setup, layout Layout) Places {
	setups = layout.among(setups)

	// 1. Each column has an example of its value. Without an axis for them, there is one.
	var across []*Dimension
	if layout.Columns != nil {
		across = append(across, layout.Columns)
	}
	columns := r.groupsWithPacked(setups, across)
	places := Places{Columns: []string{""}}
	if layout.Columns != nil {
		places.Columns = lists.Map(columns, func(same []*Setup) string { return r.placeLabel(layout.Columns, same[0]) })
	}

	// 2. Groups sorts by its last dimension first.
	innermostFirst := slices.Clone(layout.Rows)
	slices.Reverse(innermostFirst)
	for _, same := range r.groupsWithPacked(setups, innermostFirst) {
		row := PlacedRow{Setups: make([]*Setup, len(columns))}
		row.Labels = lists.Map(layout.Rows, func(d *Dimension) string { return r.placeLabel(d, same[0]) })
		for _, s := range same {
			at := slices.IndexFunc(columns, func(column []*Setup) bool { return slices.Contains(column, s) })
			row.Setups[at] = s
		}
		places.Rows = append(places.Rows, row)
	}
	return places
}

// isAxisOfPacking reports whether the packed rows count as further values of a dimension.
func (r *Review) isAxisOfPacking(d *Dimension) bool {
	return r.choices != nil && r.choices[0].axes[0] == d
}

func (r *Review) groupsWithPacked(setups []*Setup, by []*Dimension) [][]*Setup {
	if !slices.ContainsFunc(by, r.isAxisOfPacking) {
		return Groups(setups, by...)
	}
	plain := slices.DeleteFunc(slices.Clone(setups), r.isPacked)
	return slices.Concat(Groups(plain, by...), Groups(lists.Filter(setups, r.isPacked), by...))
}

func (r *Review) placeLabel(d *Dimension, s *Setup) string {
	if r.isAxisOfPacking(d) && r.isPacked(s) {
		return r.gridLabel(d, s) + ranking.PackingMark
	}
	return r.valueLabel(d, s)
}

func (sp *Space) isPacked(s *Setup) bool { return slices.Contains(sp.Packed, s) }
