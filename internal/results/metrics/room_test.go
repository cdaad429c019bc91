package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

func TestWorkThatAnEvictionDiscardsIsNoUse(t *testing.T) {
	for evictions, want := range map[int32]float64{0: 1, 2: 0.75} { // without an eviction, the job has only failed
		row := sim.JobRow{Spent: ledger.Spent{Useful: uint128.Product(3, 1), Lost: uint128.Product(1, 1)}}
		row.Evictions[sim.CausePodsReady] = evictions
		if got := keptShare(&row); got != want {
			t.Errorf("after %d evictions, the kept share is %g, want %g", evictions, got, want)
		}
	}
}
