package stats

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestRadixSortEqualsSortingByComparison(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for shift := 0; shift < 64; shift += 9 {
		values := make([]int64, 5000)
		for i := range values {
			values[i] = int64(r.Uint64()) >> shift
		}
		want := slices.Sorted(slices.Values(values))
		if sortValues(values); !slices.Equal(values, want) {
			t.Errorf("values of %d bits are not sorted", 64-shift)
		}
	}
}
