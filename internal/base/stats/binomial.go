package stats

import "math"

// BinomialTail returns the probability of at least k successes in n trials of probability p. It
// sums only positive terms, so there is no cancellation. O(n^2); n is a number of seeds.
func BinomialTail(n, k int, p float64) float64 {
	if k > n {
		return 0
	}
	pmf := make([]float64, n+1) // of i successes so far
	pmf[0] = 1
	for trial := range n {
		for i := trial + 1; i > 0; i-- {
			pmf[i] = float64(pmf[i]*(1-p)) + float64(pmf[i-1]*p)
		}
		pmf[0] = float64(pmf[0] * (1 - p))
	}
	tail := 0.0
	for i := n; i >= max(0, k); i-- {
		tail += pmf[i]
	}
	return min(1, tail)
}

// MeanError returns the mean of values and its standard error, for values that are
// independent or nearly so, such as the means of long batches. It panics if there are fewer
// than two.
func MeanError(values []float64) (mean, standardError float64) {
	n := float64(len(values))
	if n < 2 {
		panic("stats: the standard error of fewer than two values")
	}
	for _, v := range values {
		mean += v / n
	}
	squares := 0.0
	for _, v := range values {
		squares += float64((v - mean) * (v - mean))
	}
	return mean, math.Sqrt(squares / float64(n*(n-1)))
}
