package metrics

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Idle says why GPUs are idle while jobs wait.
type Idle struct {
	Replays int         `json:"replays"` // whose hours are divided
	Causes  []IdleCause `json:"causes"`  // the largest first
}

// An IdleCause has a share of those GPU-hours.
type IdleCause struct {
	Cause string  `json:"cause"` // words that follow "due to"
	Share float64 `json:"share"`
}

// idleCauses groups the accounts of those hours as a director would.
var idleCauses = []struct {
	words    string
	accounts []string
}{
	{"quotas", []string{"blocked_quota"}},
	{"fragmented nodes", []string{"blocked_shape", "blocked_topology"}},
	{"too few free GPUs", []string{"blocked_insufficient"}},
	{"incomplete gangs", []string{"held"}},
	{"reservations", []string{"blocked_reserved"}},
	{"other causes", []string{"blocked_backoff", "blocked_gate", "blocked_order", "blocked_latency", "blocked_preemption"}},
}

// idleHoursByCause returns those of one replay's window, in the order of idleCauses.
func idleHoursByCause(values Values) []float64 {
	hours := make([]float64, len(idleCauses))
	for i, c := range idleCauses {
		for _, account := range c.accounts {
			own, _ := values.Get("window.gpu_hours." + account)
			hours[i] += own
		}
	}
	return hours
}

// idleOver divides the idle GPU-hours of all of some replays. It is nil if there are none.
func idleOver(hoursByReplay ...[]float64) *Idle {
	sums := make([]float64, len(idleCauses))
	for _, hours := range hoursByReplay {
		for i, own := range hours {
			sums[i] += own
		}
	}
	all := lists.Sum(sums)
	if all == 0 {
		return nil
	}

	idle := &Idle{Replays: len(hoursByReplay)}
	for i, c := range idleCauses {
		if sums[i] > 0 {
			idle.Causes = append(idle.Causes, IdleCause{Cause: c.words, Share: sums[i] / all})
		}
	}
	slices.SortStableFunc(idle.Causes, func(a, b IdleCause) int { return cmp.Compare(b.Share, a.Share) })
	return idle
}

// IdleOf returns that of all replays of a run, or of the first if it has no others or was stored without theirs. It may be nil.
func IdleOf(r *Run) *Idle { return cmp.Or(r.Idle, idleOver(idleHoursByCause(r.Metrics))) }
