package study

import (
	"testing"

	"pgregory.net/rapid"

	_ "github.com/gangplan/gangplan/internal/dev/seeded"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// drawLedger generates a ledger history that ends with nothing running.
func drawLedger(t *rapid.T) *sim.Result {
	capacity := rapid.SliceOfN(rapid.Int64Range(1, 100_000), 1, 3).Draw(t, "capacity")
	accounts := ledger.New(capacity)
	account := rapid.Custom(func(t *rapid.T) ledger.Account {
		return ledger.Account(rapid.IntRange(int(ledger.Starting), int(ledger.NoDemand)).Draw(t, "account"))
	})
	for range rapid.IntRange(0, 10).Draw(t, "moves") {
		m := rapid.IntRange(0, len(capacity)-1).Draw(t, "model")
		from := account.Draw(t, "from")
		accounts.Move(int32(m), from, account.Draw(t, "to"), rapid.Int64Range(0, accounts.Rates(m)[from]).Draw(t, "milli"))
		accounts.Advance(accounts.Now() + rapid.Int64Range(0, 1<<50).Draw(t, "dt"))
	}
	return &sim.Result{Books: accounts, End: accounts.Now()}
}

// Extended ledgers balance per GPU model, and extending twice equals extending once.
func TestExtendedLedgersBalance(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		results := rapid.SliceOfN(rapid.Custom(drawLedger), 1, 4).Draw(t, "runs")
		far := &sim.Result{Books: ledger.New(nil), End: rapid.Int64Range(0, 1<<60).Draw(t, "far")}
		extended := Extend(append(results, far))
		for i, x := range extended {
			for m := range x.Sums {
				var capacity int64
				for _, rate := range results[i].Books.Rates(m) {
					capacity += rate
				}
				var want ledger.Uint128
				want.AddProduct(uint64(capacity), uint64(x.End))
				if got := total(x, m); got != want {
					t.Fatalf("run %d, model %d: %v of %v", i, m, got, want)
				}
			}
		}
		near := Extend(results)
		for i := range results {
			near[i].ExtendTo(extended[i].End)
			for m := range near[i].Sums {
				if near[i].Sums[m] != extended[i].Sums[m] {
					t.Fatalf("run %d: two steps give %v, one %v", i, near[i].Sums[m], extended[i].Sums[m])
				}
			}
		}
	})
}
