package ranking

import (
	"fmt"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// leastIdleShare is the difference in idle GPU-hours, as a share of the jobs' work, that deserves a sentence.
const leastIdleShare = 0.001

// sideEffects is the third part of a headline: the idle GPU-hours and the slowdown of the quoted row, if they differ from those
// of the baseline.
func (w *headlineWriter) sideEffects() string {
	at := w.quotedRow()
	row, baseline := w.quoted.Rows[at], w.quoted.Rows[w.baseline]

	// Only the first figure needs the names of the rows.
	under, whose := " "+baseline.under(), w.whose(row)
	var clauses []string
	if w.differs(Idle, at) {
		change := answer.Change{Before: Idle.value(baseline, under), After: Idle.value(row, whose)}
		clauses = append(clauses, "the idle GPU-hours "+change.Plural())
		w.QuotesIdle = true
		under, whose = "", ""
	}
	if w.differs(Slowdown, at) {
		change := answer.Change{Before: Slowdown.value(baseline, under), After: Slowdown.value(row, whose)}
		clauses = append(clauses, fmt.Sprintf("the all-reduce slowdown %s", change))
	}

	return phrase(w.quoted.where(), strings.Join(clauses, ", and "))
}

// value quotes the figure of a row that has it, with some further words.
func (f *Figure) value(row *Candidate, suffix string) answer.Value {
	amount, _ := f.Of(row)
	return answer.Amount(amount, f.Format(amount)+suffix)
}

// differs is Figure.Differs for a row and the baseline of a headline. It is false if one of them lacks the figure.
func (h *Headline) differs(f *Figure, at int) bool {
	row, baseline := h.quoted.Rows[at], h.quoted.Rows[h.baseline]
	_, isInRow := f.Of(row)
	_, isInBaseline := f.Of(baseline)
	return isInRow && isInBaseline && f.Differs(row, baseline)
}

// Differs reports whether a figure of a row is far enough from that of a baseline to be worth a sentence. Both must have it.
func (f *Figure) Differs(row, baseline *Candidate) bool {
	value, _ := f.Of(row)
	other, _ := f.Of(baseline)

	isOfHours := f == Idle || f == Held
	isPetty := isOfHours && math.Abs(value-other) < leastIdleShare*baseline.Amount(submittedWork)
	return DifferByATenth(value, other) && !isPetty && f.Format(value) != f.Format(other)
}
