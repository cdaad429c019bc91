package stats

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/uint128"
)

// WeightedQuantile returns the smallest value whose cumulative weight reaches ceil(p W / 100), for
// total weight W and p in 1 to 100. Nil weights are all 1, and +Inf is a missing value. It reports
// false if the quantile is missing or W is 0.
//
// It panics if the lengths differ or a value is NaN. O(n log n).
func WeightedQuantile(values []float64, weights []uint128.Uint128, p int) (float64, bool) {
	checkPercent(p)
	points := ascending(values, weights)
	rank := total(points).Scale(uint64(p), 100, true)
	if rank.IsZero() {
		return 0, false
	}
	var below uint128.Uint128
	for _, x := range points {
		below.Add(x.weight)
		if !below.Less(rank) {
			return x.value, !math.IsInf(x.value, 1)
		}
	}
	panic("stats: a quantile's rank exceeds the total weight")
}

// WeightedMean returns the weighted mean of the values that are not missing, or false if their
// weight is 0. It sums in sorted order, so the input order does not affect rounding.
//
// It panics if the lengths differ or a value is NaN. O(n log n).
func WeightedMean(values []float64, weights []uint128.Uint128) (float64, bool) {
	points := ascending(values, weights)
	present := points
	for len(present) > 0 && math.IsInf(present[len(present)-1].value, 1) {
		present = present[:len(present)-1]
	}
	weight := total(present)
	if weight.IsZero() {
		return 0, false
	}
	var sum float64
	for _, x := range present {
		sum += float64(x.value * x.weight.Float64())
	}
	return sum / weight.Float64(), true
}

type point struct {
	value  float64
	weight uint128.Uint128
}

// ascending pairs values with weights and sorts them by (value, weight).
func ascending(values []float64, weights []uint128.Uint128) []point {
	if weights != nil && len(weights) != len(values) {
		panic("stats: slice length mismatch")
	}
	points := make([]point, len(values))
	for i, v := range values {
		if math.IsNaN(v) {
			panic("stats: a value is NaN")
		}
		points[i] = point{v, uint128.Uint128{Lo: 1}}
		if weights != nil {
			points[i].weight = weights[i]
		}
	}
	slices.SortStableFunc(points, func(a, b point) int {
		return cmp.Or(cmp.Compare(a.value, b.value), cmp.Compare(a.weight.Hi, b.weight.Hi), cmp.Compare(a.weight.Lo, b.weight.Lo))
	})
	return points
}

func total(points []point) uint128.Uint128 {
	var sum uint128.Uint128
	for _, x := range points {
		sum.Add(x.weight)
	}
	return sum
}
