package ranking

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// A sideEffect has the named rows of a headline in which a figure is over a tenth off the baseline's.
type sideEffect struct {
	figure        *Figure
	baseline      float64
	baselineName  string
	lower, higher rowValues

	// isShared says that all named rows lie on the same side. One range would otherwise hide which of them gains.
	isShared bool
}

// rowValues has one figure of some rows.
type rowValues struct {
	names  []string
	values []float64
}

func (r *rowValues) add(name string, value float64) {
	r.names = append(r.names, name)
	r.values = append(r.values, value)
}

// differing returns nil if no named row differs from the baseline in a figure, or if one of them lacks it.
func (h *Headline) differing(f *Figure) *sideEffect {
	baselineRow := h.quoted.Rows[h.baseline]
	baseline, isKnown := f.Of(baselineRow)
	if !isKnown {
		return nil
	}

	e := &sideEffect{figure: f, baseline: baseline, baselineName: baselineRow.Name}
	for _, at := range h.named {
		row := h.quoted.Rows[at]
		value, isKnown := f.Of(row)
		differs := differByATenth(value, baseline) && f.Format(value) != f.Format(baseline)
		switch {
		case !isKnown:
			return nil
		case differs && value < baseline:
			e.lower.add(row.Name, value)
		case differs:
			e.higher.add(row.Name, value)
		}
	}

	onOneSide := max(len(e.lower.names), len(e.higher.names))
	if onOneSide == 0 {
		return nil
	}
	e.isShared = onOneSide == len(h.named)
	return e
}

// words sets the values against the baseline's. The unit begins with a space, or is "".
func (e *sideEffect) words(unit string) string {
	baseline := e.figure.Format(e.baseline)
	if e.isShared {
		return e.span(slices.Concat(e.lower.values, e.higher.values)) + unit + " instead of " + baseline
	}

	var sides []string
	for _, side := range []rowValues{e.lower, e.higher} {
		if len(side.names) > 0 {
			sides = append(sides, e.span(side.values)+unit+" under "+few(side.names))
		}
	}
	return strings.Join(sides, " but ") + ", against " + baseline + " under " + e.baselineName
}

// span gives only the top of a range of saved GPU-hours, whose bottom is mostly 0.
func (e *sideEffect) span(values []float64) string {
	span := text.Span(values, e.figure.Format)
	most := slices.Max(values)
	holdsLess := e.figure == Held && most < e.baseline
	if holdsLess && span != Held.Format(most) {
		return "at most " + Held.Format(most)
	}
	return span
}
