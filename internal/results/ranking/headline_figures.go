package ranking

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// leastIdleShare is the difference in idle GPU-hours, as a share of the jobs' work, that deserves a sentence.
const leastIdleShare = 0.001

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
		differs := f.Differs(row, baselineRow)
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

// Differs reports whether a figure of a row is far enough from that of a baseline to be worth a sentence. Both must have it.
func (f *Figure) Differs(row, baseline *Candidate) bool {
	value, _ := f.Of(row)
	other, _ := f.Of(baseline)

	isOfHours := f == Idle || f == Held
	isPetty := isOfHours && math.Abs(value-other) < leastIdleShare*baseline.amount(submittedWork)
	return DifferByATenth(value, other) && !isPetty && f.Format(value) != f.Format(other)
}

// words sets the values against the baseline's.
func (e *sideEffect) words() string {
	baseline := e.figure.Format(e.baseline)
	if e.isShared {
		return text.Span(slices.Concat(e.lower.values, e.higher.values), e.figure.Format) + " instead of " + baseline
	}

	var sides []string
	for _, side := range []rowValues{e.lower, e.higher} {
		if len(side.names) > 0 {
			sides = append(sides, text.Span(side.values, e.figure.Format)+" under "+few(side.names))
		}
	}
	return strings.Join(sides, " but ") + ", against " + baseline + " under " + e.baselineName
}
