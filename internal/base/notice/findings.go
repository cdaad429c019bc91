package notice

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Findings are the notes that apply to a result, as Collect decides them.
type Findings List

// Collect returns the findings of a result, the heaviest first. A command's own note replaces those of the
// scenario with its code. Within a weight the order is own, warnings, notices, minor and assumptions.
func Collect(own, minor, assumptions, warnings List) Findings {
	judged := lists.Map(slices.Concat(own, minor), func(n Note) Code { return n.Code })
	assumptions, warnings = assumptions.Without(judged...), warnings.Without(judged...).withoutRepeats()
	notices := Join(assumptions, warnings).Where(Note.IsNotice)
	all := Join(own, warnings.Ordinary(), notices, minor, assumptions)
	slices.SortStableFunc(all, func(a, b Note) int { return cmp.Compare(b.Weight, a.Weight) })
	return Findings(all)
}

// withoutRepeats keeps the first and the last of the doubts with one code. Each value of an axis can raise a
// doubt with figures of its own, and those two show their range. What each limit cuts off is part of the answer, and stays.
func (l List) withoutRepeats() (kept List) {
	for i, n := range l {
		hasOwnCode := !n.IsNotice() && n.Code != "" && n.Code != Stated
		isRepeated := n.Weight == MayReverse && hasOwnCode && n.Code != CutOff && l[:i].Has(n.Code) && l[i+1:].Has(n.Code)
		if !isRepeated {
			kept = append(kept, n)
		}
	}
	return kept
}
