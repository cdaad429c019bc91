package stats

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
)

// Median returns the middle value, or the mean of the middle two, so that negating the values
// negates the result. The mean of -Inf and +Inf is 0. It panics on no values or a NaN. O(n log n).
func Median(values []float64) float64 {
	sorted := ascendingFloats(values)
	return middle(sorted[(len(sorted)-1)/2], sorted[len(sorted)/2])
}

func ascendingFloats(values []float64) []float64 {
	if len(values) == 0 {
		panic("stats: the median of nothing")
	}
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	if math.IsNaN(sorted[0]) {
		panic("stats: a value is NaN")
	}
	return sorted
}

// middle returns the mean of a <= b.
func middle(a, b float64) float64 {
	switch {
	case a == b:
		return a
	case math.IsInf(a, -1) && math.IsInf(b, 1):
		return 0
	}
	return a/2 + b/2
}

// Interval is a two-sided confidence interval. Its ends may be infinite.
type Interval struct{ Low, High float64 }

// MedianInterval bootstraps samples of up to MaxResampledPairs values.
const (
	MaxResampledPairs = 100
	resamples         = 10_000
)

// MedianInterval returns a confidence interval for the population median, or false for fewer than
// two values.
//
// It uses the percentile bootstrap with 10,000 resamples. BCa is unsuitable, because its jackknife
// is inconsistent for a median. Draws depend only on the seed and the sample size, so negated
// values give the negated interval. Above MaxResampledPairs it uses the sign test's order
// statistics, to which the bootstrap converges, in O(n log n).
//
// source: Efron and Tibshirani, An Introduction to the Bootstrap, 1993, sections 11.6 and 13.3;
// David and Nagaraja, Order Statistics, 2003, section 7.1.
func MedianInterval(values []float64, confidence float64, seed uint64) (Interval, bool) {
	if len(values) < 2 {
		return Interval{}, false
	}
	if !(confidence > 0 && confidence < 1) {
		panic("stats: a confidence must be between 0 and 1")
	}
	if len(values) > MaxResampledPairs {
		return signInterval(ascendingFloats(values), confidence), true
	}
	medians := resampledMedians(values, seed)
	out := min(int(math.Round((1-confidence)/2*resamples)), resamples/2-1)
	return Interval{medians[out], medians[resamples-1-out]}, true
}

// resampledMedians returns the sorted bootstrap medians. Draws index the values in input order.
func resampledMedians(values []float64, seed uint64) []float64 {
	n := len(values)
	sorted, ranks := ascendingFloats(values), make([]int, n)
	for i, v := range values {
		ranks[i], _ = slices.BinarySearch(sorted, v)
	}
	medians, drawn := make([]float64, resamples), make([]int, n)
	for i := range medians {
		for k := range drawn {
			drawn[k] = ranks[rng.Below(rng.Hash(seed, rng.Bootstrap, uint64(k), uint64(i)), uint64(n))]
		}
		slices.Sort(drawn)
		medians[i] = middle(sorted[drawn[(n-1)/2]], sorted[drawn[n/2]])
	}
	slices.Sort(medians)
	return medians
}

// signInterval returns the sign test's interval, by the normal approximation.
func signInterval(sorted []float64, confidence float64) Interval {
	n := float64(len(sorted))
	off := int(math.Floor(n/2 - float64(rng.NormalQuantile((1+confidence)/2)*math.Sqrt(n))/2))
	off = max(0, min(off, (len(sorted)-1)/2))
	return Interval{sorted[off], sorted[len(sorted)-1-off]}
}

// Mean returns the arithmetic mean, and 0 for no values.
func Mean(values []float64) float64 {
	return lists.Sum(values) / float64(max(1, len(values)))
}
