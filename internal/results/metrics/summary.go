package metrics

import (
	"fmt"
	"math/big"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// Extended returns the metrics of a stored run as Measure computes them after ExtendTo; only
// GPU-time changes. It fails for a malformed summary, an earlier end, or jobs that still run.
func (s *Summary) Extended(endNanos int64) (Values, error) {
	b, err := s.ledgerTotals()
	if err != nil {
		return nil, err
	}
	if endNanos < s.EndNanos {
		return nil, fmt.Errorf("the run ends at %d ns and cannot be extended to the earlier %d ns", s.EndNanos, endNanos)
	}
	for _, m := range s.Models {
		if m.Running != 0 && !s.Livelock && endNanos > s.EndNanos {
			return nil, fmt.Errorf("jobs are still running at its end, %s: it cannot be extended to %s",
				tableprint.Duration(float64(s.EndNanos)/1e9), tableprint.Duration(float64(endNanos)/1e9))
		}
	}
	b.ExtendTo(endNanos)
	f := &aggregates{run: &sim.Result{}, whole: b.totals()}
	if f.run.AtRisk, err = parseUint128(s.AtRisk); err != nil {
		return nil, err
	}
	values := append(Values{}, s.Metrics...)
	extendValues(values, f)
	return values, nil
}

// extendValues replaces the values that grow with the end of a run. The aggregates need only the extended ledger and the run.
func extendValues(values Values, f *aggregates) {
	for i, v := range values {
		if m, known := Lookup(v.Name); known && m.growsWithEnd() {
			number, ok := m.value(f)
			values[i] = newValue(v.Name, number, ok)
		}
	}
}

// growsWithEnd reports whether extending a run changes the metric. Stalls do not grow after the end.
func (m *Metric) growsWithEnd() bool {
	fixed := OnDemand(m.Name) || m.Name == IdleHours || strings.HasPrefix(m.Name, windowPrefix) || strings.HasPrefix(m.Name, workPrefix) ||
		strings.HasPrefix(m.Name, "gpu_hours.stall_") || strings.HasPrefix(m.Name, failuresPrefix)
	return m.Unit == "GPU-hours" && !fixed || m.Name == "utilisation"
}

func (s *Summary) ledgerTotals() (*LedgerTotals, error) {
	b := &LedgerTotals{End: s.EndNanos, reserved: s.Taken, livelock: s.Livelock}
	if unfinished, ok := s.Metrics.Get("jobs.unfinished"); ok && unfinished == 0 && s.Window == "" {
		b.reserved = 0 // a summary without a window counts the quota of the job that finished last
	}
	var err error
	if b.Reserved, err = parseUint128(s.Reserved); err != nil {
		return nil, err
	}
	for _, m := range s.Models {
		var sums [ledger.NumAccounts]ledger.Uint128
		var finalRates ledger.Rates
		if n := len(m.Accounts); n != len(sums) && n != len(ledger.Accounts()) { // the former if nothing withheld was measured
			return nil, fmt.Errorf("gpu_models: %s has %d accounts, expected %d", m.Model, n, len(ledger.Accounts()))
		}
		for i, account := range m.Accounts {
			a := ledger.Accounts()[i]
			if account.Account != a.String() {
				return nil, fmt.Errorf("gpu_models: %s: account %s in the place of %s", m.Model, account.Account, a)
			}
			sum, err := parseUint128(account.Sum)
			if err != nil {
				return nil, err
			}
			if a < ledger.NumAccounts {
				sums[a], finalRates[a] = sum, account.Held
			} else {
				b.withheld[a].Add(sum)
				b.withheldRates[a] += account.Held
			}
		}
		finalRates[ledger.Running] = m.Running
		b.Sums, b.finalRates = append(b.Sums, sums), append(b.finalRates, finalRates)
	}
	return b, nil
}

func parseUint128(s string) (ledger.Uint128, error) {
	n, ok := new(big.Int).SetString(s, 10)
	if !ok || n.Sign() < 0 || n.BitLen() > 128 {
		return ledger.Uint128{}, fmt.Errorf("%q: expected a whole number below 2^128", s)
	}
	low := new(big.Int).And(n, new(big.Int).SetUint64(1<<64-1))
	return ledger.Uint128{Hi: new(big.Int).Rsh(n, 64).Uint64(), Lo: low.Uint64()}, nil
}

// Summary is summary.json: the run at its own end. Sums are decimal strings because they exceed
// what JSON readers keep exactly.
type Summary struct {
	Run
	EndNanos int64         `json:"end_ns"`
	AtRisk   string        `json:"at_risk_milli_gpu_ns"`
	Reserved string        `json:"quota_reserved_unused_milli_gpu_ns"`
	Taken    int64         `json:"quota_reserved_unused_milli_gpu"` // unused reserved quota at the end
	Models   []ModelTotals `json:"gpu_models"`

	Livelock      bool           `json:"livelock_without_until,omitempty"` // extension counts running GPUs as lost
	Fragmentation *Fragmentation `json:"fragmentation,omitempty"`
	Waiting       []Waiting      `json:"waiting,omitempty"`

	LookBack *lookback.Stored `json:"look_back,omitempty"` // in the runs that the command run stores
}

// ModelTotals is the ledger totals of one GPU model.
type ModelTotals struct {
	Model    string          `json:"model"`
	Accounts []AccountTotals `json:"accounts"`
	Running  int64           `json:"running_milli_gpu"` // still running at the end; its time is settled
}

// AccountTotals is one account of a model.
type AccountTotals struct {
	Account string `json:"account"`
	Sum     string `json:"milli_gpu_ns"`
	Held    int64  `json:"milli_gpu"` // milli-GPU in this account at the end
}

// Summary measures the run, and records its exact ledger totals.
func (m *Measurement) Summary(label string) *Summary {
	r := m.result
	s := &Summary{Run: m.Run(label, nil), EndNanos: r.End, Livelock: endsInLivelock(r), AtRisk: formatUint128(r.AtRisk),
		Reserved: formatUint128(r.Reserved), Taken: r.ReservedRate, Models: make([]ModelTotals, r.Books.Models()), Fragmentation: newFragmentation(r), Waiting: newWaiting(r)}
	for m := range s.Models {
		rates := r.Books.Rates(m)
		s.Models[m] = ModelTotals{Model: r.Config.Cluster.Models[m], Running: rates[ledger.Running]}
		for _, a := range ledger.Accounts() {
			s.Models[m].Accounts = append(s.Models[m].Accounts, AccountTotals{a.String(), formatUint128(r.Books.Sum(m, a)), r.Books.Rate(m, a)})
		}
	}
	return s
}

// Waiting is a scheduler message for jobs that are still queued at the end.
type Waiting struct {
	Message string `json:"message"`
	Jobs    int    `json:"jobs"`  // number of jobs with this message
	First   string `json:"first"` // id of the first such job
}

// newWaiting lists the messages, each once, in the order of their first jobs.
func newWaiting(r *sim.Result) []Waiting {
	var list []Waiting
	at := map[string]int{}
	for j, message := range r.Messages() {
		i, ok := at[message]
		if !ok {
			i = len(list)
			at[message] = i
			list = append(list, Waiting{Message: message, First: r.Config.Job(j).ID})
		}
		list[i].Jobs++
	}
	return list
}
