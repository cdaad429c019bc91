package size

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// usableGPUs returns the milli-GPU against which a load is measured. Where nodes fail, come and go,
// that is the mean of those in service during the window.
func usableGPUs(r *sim.Result) float64 {
	c := r.Config
	all := float64(c.Cluster.Capacity()[topology.GPU])
	accounts := []ledger.Account{ledger.Absent, ledger.Spare}
	if c.Failures != nil || len(c.Calendar) > 0 || len(c.Spares) > 0 {
		accounts = append(accounts, ledger.Down, ledger.Cordoned)
	}
	var lacking ledger.Uint128
	for m := range r.Unavailable {
		for _, a := range accounts {
			lacking.Add(r.Unavailable[m][a])
		}
	}
	if lacking.IsZero() {
		return all
	}
	return max(0, all-lacking.Float64()/float64(r.Window.To-r.Window.From))
}

// fewFailures is the count below which its relative standard error exceeds a sixth or so.
const fewFailures = 30

// failureNotes says what an answer under random failures rests on.
func (f *PolicyResult) failureNotes(q *Question) (notes notice.List) {
	seeds := f.decisive().Seeds
	failures, basis := seeds[0].failures, seeds[0].basis
	hasSeveralDraws := len(seeds) > 1 || cmp.Or(f.sufficient, f.decisive()).Means != nil && q.boundsOnlyTimes()
	if basis.RandomFailures && !hasSeveralDraws {
		notes.Add(notice.Doubt(notice.RandomFailures, "This answer rests on one random draw of the failures, and another draw may give another answer.").
			WithRemedy("; ", "use --seeds"))
	}
	var seen int64
	for i := range seeds {
		seen += seeds[i].failedNodes
	}
	if basis.RandomFailures && seen < fewFailures {
		notes.Add(notice.Doubt(failureModel, "The runs at this value saw %s in their windows, too few to show what failures cost.",
			text.Count(int(seen), "node failure")).WithRemedy("; ", "use more seeds or a later until"))
	}
	if failures != nil && len(failures.Rates) > 0 {
		notes.Add(notice.Doubt(failureModel, "gangplan assumes that nodes fail independently. Real nodes often fail together, which can take twice as many spares.").
			WithRemedy(". ", "To replay your real failures, give their log in failures.trace"))
	}
	return notes
}
