package kubescheduler

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSparseCountsEqualAnArray(t *testing.T) {
	const domains = 2 * fewDomains
	y, want, r := pairCounts{pool: &levelPool{domains: domains}}, make([]int32, domains), rand.New(rand.NewPCG(1, 1))
	for pods := range 80 {
		places := make([]int32, pods)
		for i := range places {
			places[i] = r.Int32N(domains)
		}
		for _, by := range []int32{1, -1} {
			for _, d := range places {
				y.change(0, d, by, []scope{nil})
				want[d] += by
				if y.count(d) != want[d] || y.least(d, domains) != slices.Min(want[d:]) {
					t.Fatalf("domain %d of %+v, want %v", d, y, want)
				}
				if pods <= fewDomains && y.index != nil {
					t.Fatalf("%d pods have an index", pods)
				}
			}
		}
	}
	if n := len(y.pool.indexes); n != 1 {
		t.Errorf("%d indexes were returned, want the one that all rounds share", n)
	}
}
