package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Worst returns the position of the test that puts the decision most in doubt, or -1 if every test that the answer tells of holds.
func (h Holds) Worst() int {
	for _, weight := range []notice.Weight{notice.MayReverse, notice.MayChange} {
		if at := slices.IndexFunc(h.Tests, func(t Held) bool { return h.weightOf(t) == weight && t.Outcome != metrics.Shifts }); at >= 0 {
			return at
		}
	}
	return -1
}
