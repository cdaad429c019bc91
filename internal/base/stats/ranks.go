package stats

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// doubledRanks returns twice the rank of each value, counting from 1: values that are
// equal share the mean of their ranks, whose double is whole. ties is the sum of t^3 - t
// over the groups of t equal values. Infinities are equal to themselves. O(n log n).
//
// It panics if a value is NaN.
func doubledRanks(values []float64) (ranks []int64, ties float64) {
	order := make([]int, len(values))
	for i, v := range values {
		if math.IsNaN(v) {
			panic("stats: a value is NaN")
		}
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(values[a], values[b]) })
	ranks = make([]int64, len(values))
	for from := 0; from < len(order); {
		to := from + 1
		for to < len(order) && values[order[to]] == values[order[from]] {
			to++
		}
		for _, i := range order[from:to] {
			ranks[i] = int64(from + 1 + to)
		}
		t := float64(to - from)
		ties += float64(float64(t*t)*t) - t
		from = to
	}
	return ranks, ties
}

// OneIf is the indicator of a condition: 1 if it holds, and otherwise 0.
func OneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// subsets counts the subsets of at most most items by size and sum: subsets(items, m)[k][s] have
// k of the items, which are not negative, and sum to s. Counts are exact as long as there
// are fewer than 2^63 subsets of a size. O(n most sum).
func subsets(items []int64, most int) [][]int64 {
	sum := lists.Sum(items)
	counts := make([][]int64, most+1)
	for k := range counts {
		counts[k] = make([]int64, sum+1)
	}
	counts[0][0] = 1
	for _, x := range items {
		for k := most; k > 0; k-- {
			for s := sum; s >= x; s-- {
				counts[k][s] += counts[k-1][s-x]
			}
		}
	}
	return counts
}

func twoSided(p float64) float64 { return min(1, 2*p) }
