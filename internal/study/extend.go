package study

import (
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// Extended is an unmodified result with its ledger totals extended to a common end.
type Extended struct {
	Result *sim.Result
	Totals *report.LedgerTotals
}

// Extend extends all ledgers to the latest end: a deadlocked run keeps holding its GPUs and a
// finished run has no demand. Only GPU-time changes. Extend panics if a shorter run still has
// running jobs, so compared runs must share their `until`.
func Extend(results []*sim.Result) []Extended {
	latest := int64(0)
	for _, r := range results {
		latest = max(latest, r.End)
	}
	out := make([]Extended, len(results))
	for i, r := range results {
		out[i] = Extended{r, report.NewLedgerTotals(r)}
		out[i].Totals.ExtendTo(latest)
	}
	return out
}
