package metrics

import (
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Eight GPUs cost 2 an hour each, and four of them are out of service throughout a window of one hour.
func TestOnlyGPUsThatExistArePaidFor(t *testing.T) {
	for account, want := range map[ledger.Account]float64{ledger.Down: 16, ledger.Spare: 16, ledger.Absent: 8} {
		r, _ := reporttest.Simulate(t, "gang", func(cfg *sim.Config) {
			cfg.Prices = &sim.Prices{GPUHour: []float64{2}}
			cfg.Window = sim.Window{Kind: sim.WindowFixed, To: reporttest.Hour}
		}, reporttest.Gang("A", 0, 1, 3600))
		r.Unavailable = make([]ledger.Sums, 1)
		r.Unavailable[0][account].AddProduct(4000, uint64(reporttest.Hour))
		if got := newCost(r).Capacity; got != want {
			t.Errorf("%s: the capacity costs %v, want %v", account, got, want)
		}
	}
}

func TestAMonthHasThirtyDays(t *testing.T) {
	if got := MonthlyCost(8, 2.5); got != 14_400 {
		t.Errorf("8 GPUs at 2.50 an hour cost %v, want 14400", got)
	}
}

func TestOnlyAWindowWithALengthHasACostPerHour(t *testing.T) {
	for _, c := range []struct {
		seconds, want float64
		ok            bool
	}{{7200, 5, true}, {0, 0, false}} {
		got, ok := PerHour(Values{{Name: "cost.capacity", Number: 10}, {Name: "window.seconds", Number: c.seconds}}, "cost.capacity")
		if ok != c.ok || ok && got != c.want {
			t.Errorf("a window of %v s: %v, %v", c.seconds, got, ok)
		}
	}
}
