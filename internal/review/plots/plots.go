package plots

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/report/figure"
)

// Run is a stored run with a label that is unique within the plot.
type Run struct {
	Label   string
	Summary *report.Summary
	Tables  Tables
	Start   time.Time // the date of time 0; zero if the log has no dates

	scenario         string         // its hash and the seed
	intervals        metrics.Demand // stand for the Tables of a baseline, which has none
	intervalsByModel []metrics.ModelDemand
}

// NewRun labels a stored run.
func NewRun(label string, r *rundir.Run) Run {
	return Run{Label: label, Summary: &r.Summary, Tables: r, Start: r.Manifest.StartTime(), scenario: fmt.Sprint(r.Manifest.Scenario.Hash, r.Manifest.Seed)}
}

// Tables reads a run's tables, as *rundir.Run does. The error is fs.ErrNotExist for a missing one.
type Tables interface {
	Jobs(columns ...string) (*parquet.Table, error)
	Ledger(columns ...string) (*parquet.Table, error)
	Queues(columns ...string) (*parquet.Table, error)
	Series(columns ...string) (*parquet.Table, error)
	DemandByModel() ([]metrics.ModelDemand, error)
}

// Input is either runs or a sweep.
type Input struct {
	Runs  []Run
	Sweep *sweep.Sweep
}

// Options configure a plot. Kind.Takes lists those that apply; zero values select defaults.
type Options struct {
	By     string   // wait-cdf: policy, gang, queue, tenant or model
	Level  string   // of the topology
	Metric string   // of the registry
	X, Y   string   // axes of a sweep
	Where  []string // axis=value: only these cells of a sweep; nil: all
	Cost   float64  // of a GPU-hour, in any currency
	Target *float64 // a value of the metric to mark, in its unit
}

// Kind is a kind of plot.
type Kind struct {
	Name  string
	Doc   string   // one line
	Sweep bool     // requires a sweep; otherwise draws runs or selected cells
	Takes []string // flag names of the options that apply

	draw func(in *Input, o *Options) (*figure.Chart, error)
}

// Kinds returns all kinds, those of runs first.
func Kinds() []Kind { return append(slices.Clip(kinds), answerKind) }

// AnswerKind is the first chart of a page. It needs the page's headline, so package htmlreport provides it, and Draw does not.
const AnswerKind = "answer"

var answerKind = Kind{Name: AnswerKind, Doc: "the first chart of the result's page, with the finding as its title", Takes: []string{"where", "metric"}}

var kinds = []Kind{
	{DefaultKind, "idle GPU-hours, all-reduce slowdown and requeues, by policy or over a swept axis", false, []string{"x", "where"}, drawSummary},
	{"wait-cdf", "share of jobs started within a time, by policy, gang size, queue, tenant or GPU model", false, []string{"by", "where"}, waitCDF},
	{"slowdown-cdf", "share of GPU-time by all-reduce slowdown, from placement and from contention", false, []string{"where"}, slowdownCDF},
	{"ledger", "GPU-hours by account: one bar per policy", false, []string{"where"}, ledgerBars},
	{"ledger-time", "GPUs by account over time: a stack of areas per policy", false, []string{"where"}, ledgerTime},
	{"utilisation", "useful share of the GPUs over time, and how many jobs and GPUs wait", false, []string{"where"}, utilisation},
	{"requeues", "requeues per job and evictions by cause, by policy", false, []string{"where"}, requeues},
	{"fragmentation", "largest gang that would fit, and unusable free GPUs, over time", false, []string{"level", "where"}, fragmentation},
	{"tenants", "GPU-hours and p95 wait of the largest tenants, or else queues, by policy", false, []string{"where"}, tenants},
	{"backtest", "recorded waits of a log beside the simulated ones, by gang size", false, []string{"where"}, backtest},
	{"demand", "GPUs running and asked for by waiting jobs against capacity, by date: a panel per policy and GPU model", false, []string{"where"}, demand},
	{"sweep-curve", "a metric along one axis, a line per policy, its 95% interval over seeds", true, []string{"metric", "target", "x", "where"}, sweepCurve},
	{"sweep-heat", "a metric over two axes, a panel per policy", true, []string{"metric", "x", "y", "where"}, sweepHeat},
	{"frontier", "capacity frontier over cluster sizes: cost, or GPUs, against p95 wait", true, []string{"metric", "target", "where", "cost-per-gpu-hour"}, frontier},
}

// Names returns the names of all kinds.
func Names() []string {
	return lists.Map(Kinds(), func(k Kind) string { return k.Name })
}

// Find looks up a kind by name. The error suggests a close match.
func Find(name string) (*Kind, error) {
	if kind := lists.Find(Kinds(), func(k *Kind) bool { return k.Name == name }); kind != nil {
		return kind, nil
	}
	return nil, fmt.Errorf("unknown kind of plot %q, expected one of %s", name, text.ListAndHint(name, Names()))
}

// Draw builds the chart. It fails if the input lacks data that the kind needs.
func (k *Kind) Draw(in *Input, o Options) (*figure.Chart, error) {
	if k.Sweep && in.Sweep == nil {
		return nil, fmt.Errorf("%s: draws a sweep: expected the folder of one (gangplan sweep -f study.yaml --out DIR), got runs", k.Name)
	}
	drawsSweep := k.Sweep || k.Name == DefaultKind && in.Sweep != nil
	if !drawsSweep {
		var err error
		if in, err = runsOf(in, o.Where); err != nil {
			return nil, fmt.Errorf("%s: %w", k.Name, err)
		}
	}
	c, err := k.draw(in, &o)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", k.Name, err)
	}
	applyStyles(c)
	return c, nil
}

const maxRuns = 12

// runsOf returns the runs themselves, or the cells of a sweep as runs.
func runsOf(in *Input, where []string) (*Input, error) {
	switch {
	case in.Sweep != nil:
		return cellsOf(in, where)
	case where != nil:
		return nil, fmt.Errorf("--where chooses among the cells of a sweep, got runs")
	case len(in.Runs) == 0:
		return nil, fmt.Errorf("expected at least one run")
	case len(in.Runs) > maxRuns:
		return nil, fmt.Errorf("got %d runs; at most %d fit in one plot", len(in.Runs), maxRuns)
	}
	seen := map[string]bool{}
	for _, r := range in.Runs {
		if seen[r.Label] {
			return nil, fmt.Errorf("two runs are called %q", r.Label)
		}
		seen[r.Label] = true
	}
	return in, nil
}

// cellsOf opens the chosen cells of a sweep.
func cellsOf(in *Input, where []string) (*Input, error) {
	t, err := newTable(in, &Options{Where: where})
	if err != nil {
		return nil, err
	}
	if len(t.cells) > maxRuns {
		return nil, fmt.Errorf("the sweep has %d runs; choose at most %d with --where axis=value", len(t.cells), maxRuns)
	}
	runs, err := sweep.Open(t.cells)
	out := &Input{}
	for i, r := range runs {
		out.Runs = append(out.Runs, NewRun(cmp.Or(t.rest(t.cells[i], nil), t.cells[i].Policy), r))
	}
	return out, err
}
