package sweep

import (
	"math"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// This file has what only the heat maps and the curves of a grid need.

// GridValue returns the number of GridText. It is +Inf for a word that is worse than any number, and NaN for any other.
func (r *Review) GridValue(m *Measure, s *Setup) float64 {
	switch word := r.wordFor(m, s); {
	case word == overloadWord, word == stoppedWord:
		return math.Inf(1)
	case word != "", m.IsReal && r.isUnknownSize(s):
		return math.NaN()
	case m.Values(s) != nil:
		return m.high(s)
	case s.Fault != "", m.Metric != nil && math.IsInf(SpreadOf(m.Metric, s.Cells).Median, 1):
		return math.Inf(1)
	}
	return math.NaN()
}

// IsFlagged reports whether a caveat knows a setup only by the mark of its cell.
func (r *Review) IsFlagged(s *Setup) bool { return slices.Contains(r.flagged, s) }

// WithAdvisedPacking returns the Shown setups and, with all their settings, the packed rows that the headline advises. A grid
// under that headline would otherwise lack its answer.
func (r *Review) WithAdvisedPacking() []*Setup { return slices.Concat(r.Shown(), r.advisedPacking()) }

func (r *Review) advisedPacking() []*Setup {
	if !r.ChoiceLeads() {
		return nil
	}
	choice := r.choices[0]
	advised := lists.Filter(choice.advised, r.isPacked)
	return lists.Filter(r.Packed, func(s *Setup) bool {
		return slices.ContainsFunc(advised, func(other *Setup) bool { return s.Agrees(other, choice.axes...) })
	})
}

// Starred returns those of some setups that a heat map of a measure marks as the answer of the headline, and what that mark means.
func (r *Review) Starred(m *Measure, among []*Setup) (setups []*Setup, meaning string) {
	first := r.marksAmong(among)[0]
	isRanked := m.Title == r.GridMeasure().Title || m.Title == r.Leading().Title

	switch {
	case first.sign == flagMark:
		return nil, ""
	case r.ChoiceLeads() && r.choices[0].headline.IsOpen(): // the best of every setting would hide the answer
		offered := lists.Map(r.choices[0].headline.Offered(), r.SetupOf)
		switch {
		case len(offered) > 1:
			return offered, "the choices that remain"
		case r.Shared(r.Pair()) != "": // the other values of its cell are no advice
			return offered, "quoted in the headline"
		}
		return offered, "recommended"
	case isRanked, r.ChoiceLeads():
		return first.setups, first.meaning
	case r.Named() != nil: // the marks of each setting would pass for a ranking by this measure
		pair := r.Pair()
		if name := r.Apart(pair[0], pair); !r.IsToday(pair[0]) && name != "" { // as the title has it
			return pair[:1], name
		}
	}
	return nil, ""
}

// SummaryLayout arranges the small grids that stand side by side. They have every policy and two further axes, and hold the
// others at today's values. columns may be nil.
func (r *Review) SummaryLayout(columns *Dimension) Layout {
	const mostRowAxes = 2

	settings := lists.Filter(r.byImportance(), func(d *Dimension) bool { return !d.IsPolicy() })
	if columns == nil {
		columns = settings[0]
	}
	kept := slices.DeleteFunc(slices.Concat([]*Dimension{r.Policy()}, settings), func(d *Dimension) bool { return d == nil || d == columns })
	kept = kept[:min(len(kept), mostRowAxes)]

	held := r.Except(append(kept, columns)...)
	return Layout{Columns: columns, Rows: r.Except(append(slices.Clip(held), columns)...), Held: held, At: r.Base}
}

// PreferredAxes returns the positions of the sweep's axes, in the order in which a grid offers them its columns.
func (r *Review) PreferredAxes() []int {
	return lists.Map(r.byImportance(), func(d *Dimension) int { return d.Index })
}

// Along returns the dimension of an axis that the user wants drawn. The seeds and an axis with one value have none, so for those
// it returns a copy of the review that has one. That copy serves only charts.
func (r *Review) Along(axis int) (*Review, *Dimension) {
	if d := r.dimension(func(d *Dimension) bool { return d.Index == axis }); d != nil {
		return r, d
	}

	a := &r.grid.Axes[axis]
	d := &Dimension{Axis: a, Index: axis, Role: ChoiceRole, today: -1}
	d.Title = d.title()

	wider := *r
	wider.Dimensions = append(slices.Clip(r.Dimensions), d)
	if axis == r.grid.seedAxis() {
		wider.Setups = slices.Concat(lists.Map(r.Setups, d.bySeed)...)
		wider.Packed = nil
	}
	return &wider, d
}

// bySeed divides a setup along the dimension of the seeds.
func (d *Dimension) bySeed(s *Setup) (setups []*Setup) {
	for i, run := range s.Runs {
		cell := *s.Cells[i]
		if isOfStep := cell.ID == ""; isOfStep { // all its cells have the place of the first seed
			cell.At, cell.Values = slices.Clone(cell.At), slices.Clone(cell.Values)
			cell.Values[d.Index] = strconv.FormatUint(run.Seed, 10)
			cell.At[d.Index] = max(0, slices.Index(d.Values, cell.Values[d.Index]))
		}

		own := &Setup{Candidate: s.Candidate, Cells: []*Cell{&cell}, Fault: s.Fault}
		own.Runs = s.Runs[i : i+1]
		setups = append(setups, own)
	}
	return setups
}

// FirstCell returns that of the setup's first seed. A step has the folder of its setting.
func (s *Setup) FirstCell() *Cell { return s.Cells[0] }

// IsToday reports whether the brief marks a setup as today's.
func (sp *Space) IsToday(s *Setup) bool {
	return s == sp.Baseline || sp.isTodaysRow(s) && !sp.isPacked(s)
}
