package slots

import (
	"math/rand/v2"
	"testing"
)

func TestTableEqualsAMapAndGrowsOnlyWithTheLiveIndexes(t *testing.T) {
	const n = 500
	random := rand.New(rand.NewPCG(1, 2))
	table, want, pointers, peak := New[int](n), map[int32]int{}, map[int32]*int{}, 0
	for step := 1; step < 10_000; step++ {
		if i := random.Int32N(n); random.IntN(2) == 0 {
			pointers[i] = table.Take(i)
			*pointers[i], want[i] = step, step
		} else {
			table.Release(i)
			delete(want, i)
		}
		peak = max(peak, len(want))
		i := random.Int32N(n)
		value, has := want[i]
		if table.Has(i) != has || *table.At(i) != value || has && table.At(i) != pointers[i] {
			t.Fatalf("step %d: index %d has %d, want %d in the slot that it took", step, i, *table.At(i), value)
		}
	}
	if table.Peak() != peak {
		t.Errorf("%d slots for at most %d live indexes", table.Peak(), peak)
	}
}
