package report

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/sim"
)

type (
	// Run is the Policy, Seed, Digest, Metrics and Verdicts of one simulation run.
	Run = metrics.Run
	// Verdict is a finding on a run, such as a deadlock.
	Verdict = metrics.Verdict
	// Values are the metrics of one run. Get(name) returns one, and false if it is null.
	Values = metrics.Values
	// Value is the Name and Number of one metric, which may be Null.
	Value = metrics.Value
	// Metric declares the Name, Unit and meaning of a metric.
	Metric = metrics.Metric
	// Direction says which values of a metric are better.
	Direction = metrics.Direction
	// LedgerTotals are a run's accounts. ExtendTo extends them to the end of a longer run.
	LedgerTotals = metrics.LedgerTotals
	// StoredRun is a run directory's Manifest and Summary, with methods that read its tables.
	StoredRun = rundir.Run
	// Summary is a stored Run with its exact ledger totals.
	Summary = metrics.Summary
)

// The directions. Neutral metrics describe a run without rating it.
const Neutral, Lower, Higher = metrics.Neutral, metrics.Lower, metrics.Higher

// Metrics returns all metrics in display order. Callers must not modify the slice.
func Metrics() []Metric { return metrics.All() }

// LookupMetric finds a metric by name.
func LookupMetric(name string) (*Metric, bool) { return metrics.Lookup(name) }

// Measure computes every metric. Totals are nil, or those of r extended to a later end.
func Measure(r *sim.Result, totals *LedgerTotals) Values { return metrics.Measure(r, totals) }

// NewRun measures a run, as Measure does, and labels it for a Document.
func NewRun(label string, r *sim.Result, t *LedgerTotals) Run { return metrics.NewRun(label, r, t) }

// OpenRun opens a run directory. It fails if the run is incomplete or damaged, and with
// fs.ErrNotExist if dir does not exist.
func OpenRun(dir string) (*StoredRun, error) { return rundir.Open(dir) }

// Finding ranks the runs of a Document by delay and undone work. Its Outcome is "winner", "tie",
// "trade-off", "single" or "unranked". Best and Beaten hold policy labels, Losses the groups of jobs
// that are worse off under the best, and Sentences the finding in words.
type Finding = ranking.Finding
