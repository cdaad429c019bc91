package stats

import (
	"math"

	"gonum.org/v1/gonum/stat/combin"
)

// Fisher returns the two-sided p of Fisher's exact test that a of n and b of m trials have one rate.
func Fisher(a, n, b, m int) (p float64) {
	ways := func(n, k int) float64 { return combin.LogGeneralizedBinomial(float64(n), float64(k)) }
	logChance := func(k int) float64 { return ways(n, k) + ways(m, a+b-k) - ways(n+m, a+b) }
	const rounding = 1e-7
	for k := max(0, a+b-m); k <= min(n, a+b); k++ {
		if logChance(k) <= logChance(a)+rounding {
			p += math.Exp(logChance(k))
		}
	}
	return p
}
