package stats

import "github.com/gangplan/gangplan/internal/base/lists"

// Holm adjusts p-values for multiple comparisons and keeps their order. It controls the family-wise
// error rate under any dependence.
//
// source: Holm, A simple sequentially rejective multiple test procedure, Scandinavian Journal of
// Statistics 6, 1979.
func Holm(ps []float64) []float64 {
	order := lists.Order(len(ps), func(i int) float64 { return ps[i] })
	adjusted := make([]float64, len(ps))
	highest := 0.0
	for k, i := range order {
		highest = max(highest, min(1, ps[i]*float64(len(ps)-k)))
		adjusted[i] = highest
	}
	return adjusted
}
