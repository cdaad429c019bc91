package metrics

import (
	"math/big"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// milliNanosPerHour is one GPU-hour in the unit of the ledger, milli-GPU x ns.
const milliNanosPerHour = 1000 * 3600 * uint64(1e9)

// LedgerTotals are the accounts of a run up to its own end, or extended to a later end so that runs
// of unequal length can be compared.
type LedgerTotals struct {
	End      int64                                // ns from the start of the scenario
	Sums     [][ledger.NumAccounts]ledger.Uint128 // milli-GPU x ns, per GPU model
	Reserved ledger.Uint128                       // reserved quota that no bound pod used, milli-GPU x ns

	finalRates []ledger.Rates // milli-GPU in each account at the end, per GPU model
	reserved   int64          // milli-GPU of unused reserved quota at the end
	livelock   bool           // see endsInLivelock

	// The accounts of ledger.Withheld over all GPU models, and their milli-GPU at the end.
	withheld      ledger.Sums
	withheldRates [ledger.Slots]int64
}

// endsInLivelock reports whether a livelock or ceaseless failures, and not `until`, may have ended a
// run while jobs were running. Such jobs would go on losing their progress.
func endsInLivelock(r *sim.Result) bool {
	if r.Config == nil || r.Config.Until != 0 {
		return false
	}
	endless := r.Config.Failures != nil || len(r.Config.Calendar) > 0
	return slices.ContainsFunc(r.Findings, func(f sim.Finding) bool {
		return f.Kind == sim.Livelock || endless && f.Kind == sim.Starvation
	})
}

// NewLedgerTotals copies the accounts of a run at its own end.
func NewLedgerTotals(r *sim.Result) *LedgerTotals {
	b := &LedgerTotals{End: r.End, Reserved: r.Reserved, reserved: r.ReservedRate, livelock: endsInLivelock(r)}
	if r.Books == nil {
		return b
	}
	b.Sums = make([][ledger.NumAccounts]ledger.Uint128, r.Books.Models())
	for m := range b.Sums {
		for a := range ledger.NumAccounts {
			b.Sums[m][a] = r.Books.Sum(m, a)
		}
		b.finalRates = append(b.finalRates, r.Books.Rates(m))
		for _, a := range ledger.Withheld() {
			b.withheld[a].Add(r.Books.Sum(m, a))
			b.withheldRates[a] += r.Books.Rate(m, a)
		}
	}
	return b
}

// ExtendTo extends the totals to a later end, in ns. Every account keeps its final rate, except
// that terminating pods count as gone. It panics if `until` stopped running jobs, whose time is
// in no account yet: compared runs must share their `until`.
func (b *LedgerTotals) ExtendTo(end int64) {
	dt := uint64(end - b.End)
	b.Reserved.AddProduct(uint64(b.reserved), dt)
	b.End = end
	if dt == 0 {
		return
	}
	for _, a := range ledger.Withheld() {
		b.withheld[a].AddProduct(uint64(b.withheldRates[a]), dt)
	}
	for m := range b.Sums {
		if b.finalRates[m][ledger.Running] != 0 && !b.livelock {
			panic("metrics: cannot extend a ledger while jobs are running")
		}
		rates := b.finalRates[m].AfterEnd()
		for a := range b.Sums[m] {
			b.Sums[m][a].AddProduct(uint64(rates[a]), dt)
		}
	}
}

// totals is the ledger of one period over all GPU models, in milli-GPU x ns.
type totals struct {
	accounts ledger.Sums
	reserved ledger.Uint128
	stalls   sim.Stalls
}

func (b *LedgerTotals) totals() totals {
	t := totals{accounts: b.withheld, reserved: b.Reserved}
	for m := range b.Sums {
		for a := range b.Sums[m] {
			t.accounts[a].Add(b.Sums[m][a])
		}
	}
	return t
}

func (t *totals) sum(include func(ledger.Account) bool) (sum ledger.Uint128) {
	for _, a := range ledger.Accounts() {
		if include(a) {
			sum.Add(t.accounts[a])
		}
	}
	return sum
}

func (t *totals) capacity() ledger.Uint128 { return t.sum(func(ledger.Account) bool { return true }) }

func (t *totals) unused() ledger.Uint128 { return t.sum(ledger.Account.Idle) }

// idleHours adds the rounded hours of the accounts, so that it equals what a brief or a script gets from their metrics.
func (t *totals) idleHours() float64 {
	free := 0.0
	for _, a := range BlockedAccounts {
		free += Hours(t.accounts[a])
	}
	return Hours(t.accounts[ledger.Held]) + free
}

func (t *totals) wasted() ledger.Uint128 {
	return t.sum(func(a ledger.Account) bool { return a.Idle() && a != ledger.NoDemand })
}

func (t *totals) utilisation() (float64, bool) {
	capacity := t.capacity()
	if capacity.IsZero() {
		return 0, false
	}
	return t.accounts[ledger.Useful].Float64() / capacity.Float64(), true
}

// Hours converts milli-GPU x ns to GPU-hours. Whole hours are exact. It panics at 2^64 hours.
func Hours(u ledger.Uint128) float64 {
	whole, rest := bits.Div64(u.Hi, u.Lo, milliNanosPerHour)
	return float64(whole) + float64(rest)/float64(milliNanosPerHour)
}

func formatUint128(u ledger.Uint128) string { return bigInt(u).String() }

func bigInt(u ledger.Uint128) *big.Int {
	n := new(big.Int).SetUint64(u.Hi)
	return n.Lsh(n, 64).Or(n, new(big.Int).SetUint64(u.Lo))
}

// AllocatedAccounts hold the GPUs of jobs that do not run.
var AllocatedAccounts = []ledger.Account{ledger.Held, ledger.Starting, ledger.Terminating}

// BlockedAccounts hold the free GPUs that pending jobs cannot use.
var BlockedAccounts = slices.DeleteFunc(slices.Clone(ledger.Accounts()), func(a ledger.Account) bool {
	return a < ledger.BlockedReserved || a >= ledger.NoDemand
})
