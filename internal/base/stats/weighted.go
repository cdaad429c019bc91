package stats

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/uint128"
)

// Weighted is a sample of values with weights, in which +Inf is a missing value. The zero Weighted
// is empty. The first query after an Add sorts: O(n log n).
type Weighted struct {
	ones   []float64 // the values, for as long as all weights are 1
	points []point
	total  uint128.Uint128
	sorted bool
}

type point struct {
	value  float64
	weight uint128.Uint128
}

var one = uint128.Uint128{Lo: 1}

// Add adds a value. It panics on NaN.
func (w *Weighted) Add(value float64, weight uint128.Uint128) {
	if math.IsNaN(value) {
		panic("stats: a value is NaN")
	}
	w.total.Add(weight)
	if w.sorted = false; weight == one && w.points == nil {
		w.ones = append(doubled(w.ones), value)
		return
	}
	for _, v := range w.ones {
		w.points = append(w.points, point{v, one})
	}
	w.ones, w.points = nil, append(doubled(w.points), point{value, weight})
}

// doubled makes room in a full slice. append would grow a long one by a quarter, and so copy each
// value four times.
func doubled[T any](s []T) []T {
	if len(s) < cap(s) {
		return s
	}
	return append(make([]T, 0, max(8, 2*len(s))), s...)
}

// Quantile returns the smallest value whose cumulative weight reaches ceil(p W / 100), for total
// weight W and p in 1 to 100. It reports false if the quantile is missing or W is 0.
func (w *Weighted) Quantile(p int) (float64, bool) {
	checkPercent(p)
	rank := w.total.Scale(uint64(p), 100, true)
	if rank.IsZero() {
		return 0, false
	}
	var below uint128.Uint128
	for x := range w.ascending() {
		if below.Add(x.weight); !below.Less(rank) {
			return x.value, !math.IsInf(x.value, 1)
		}
	}
	panic("stats: a quantile's rank exceeds the total weight")
}

// Mean returns the weighted mean of the values that are not missing, or false if their weight is 0.
// It sums in sorted order, so the order of Add does not affect rounding.
func (w *Weighted) Mean() (float64, bool) {
	var sum float64
	var weight uint128.Uint128
	for x := range w.ascending() {
		if !math.IsInf(x.value, 1) {
			sum += float64(x.value * x.weight.Float64())
			weight.Add(x.weight)
		}
	}
	if weight.IsZero() {
		return 0, false
	}
	return sum / weight.Float64(), true
}

// ascending yields the points by value, then by weight.
func (w *Weighted) ascending() iter.Seq[point] {
	if !w.sorted {
		slices.Sort(w.ones)
		slices.SortFunc(w.points, comparePoints) // points that compare equal are equal
		w.sorted = true
	}
	return func(yield func(point) bool) {
		for i := 0; i < len(w.ones) && yield(point{w.ones[i], one}); i++ {
		}
		for i := 0; i < len(w.points) && yield(w.points[i]); i++ {
		}
	}
}

func comparePoints(a, b point) int {
	if a.value != b.value {
		return cmp.Compare(a.value, b.value)
	}
	return cmp.Or(cmp.Compare(a.weight.Hi, b.weight.Hi), cmp.Compare(a.weight.Lo, b.weight.Lo))
}
