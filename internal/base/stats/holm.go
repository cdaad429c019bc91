package stats

import (
	"cmp"
	"slices"
)

// Holm adjusts p-values for multiple comparisons and keeps their order. It controls the family-wise
// error rate under any dependence.
//
// source: Holm, A simple sequentially rejective multiple test procedure, Scandinavian Journal of
// Statistics 6, 1979.
func Holm(ps []float64) []float64 {
	order := make([]int, len(ps))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(ps[a], ps[b]) })
	adjusted := make([]float64, len(ps))
	highest := 0.0
	for k, i := range order {
		highest = max(highest, min(1, ps[i]*float64(len(ps)-k)))
		adjusted[i] = highest
	}
	return adjusted
}
