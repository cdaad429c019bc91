package plots

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Run is a stored run with a label that is unique within the plot.
type Run struct {
	Label   string
	Summary *metrics.Summary
	Tables  Tables    // nil for a row without a folder, whose Summary has its demand
	Start   time.Time // the date of time 0; zero if the log has no dates

	row      row // of the answer
	stored   *rundir.Run
	scenario string // its hash and the seed
}

// NewRun labels a stored run.
func NewRun(label string, r *rundir.Run) Run {
	scenario := fmt.Sprint(r.Manifest.Scenario.Hash, r.Manifest.Seed)
	return Run{Label: label, Summary: &r.Summary, Tables: r, Start: r.Manifest.StartTime(), stored: r, scenario: scenario}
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

	where     []string // of selection
	selection *Selection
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
	Takes []string // flag names of the options that apply

	// A kind without drawSweep draws some cells of a sweep as runs.
	drawRuns  func(in *runSet, o *Options) (*Chart, error)
	drawSweep func(in *Input, o *Options) (Slide, error)
}

// Kinds returns all kinds, those of runs first.
func Kinds() []Kind { return slices.Concat(kinds, kindsOfPage) }

// These kinds need the headline of a result's page, so package htmlreport provides them, and Draw does not.
const (
	AnswerKind = "answer"
	ReviewKind = "review"
)

var kindsOfPage = []Kind{
	{Name: AnswerKind, Doc: "the chart of the deck's second slide, with the answer as its title", Takes: []string{"where", "metric"}},
	{Name: ReviewKind, Doc: "a deck of slides for a review, as PDF, or as Markdown with pictures", Takes: []string{"where", "metric"}},
}

var kinds = []Kind{
	{DefaultKind, "idle GPU-hours, all-reduce slowdown and requeues, by policy or over a swept axis", []string{"x", "where"}, summaryOfRuns, summaryOfSweep},
	{"wait-cdf", "share of jobs started within a time, by policy, gang size, queue, tenant or GPU model", []string{"by", "where"}, waitCDF, nil},
	{"slowdown-cdf", "share of GPU-time by all-reduce slowdown, from placement and from contention", []string{"where"}, slowdownCDF, nil},
	{"ledger", "GPU-hours by account: one bar per policy", []string{"where"}, ledgerBars, nil},
	{"ledger-time", "GPUs by account over time: a stack of areas per policy", []string{"where"}, ledgerTime, nil},
	{"utilisation", "useful share of the GPUs over time, and how many jobs and GPUs wait", []string{"where"}, utilisation, nil},
	{"requeues", "requeues per job and evictions by cause, by policy", []string{"where"}, requeues, nil},
	{"fragmentation", "largest gang that would fit, and unusable free GPUs, over time", []string{"level", "where"}, fragmentation, nil},
	{"tenants", "GPU-hours and p95 wait of the largest tenants, or else queues, by policy", []string{"where"}, tenants, nil},
	{"backtest", "recorded waits of a log beside the simulated ones, by gang size", []string{"where"}, backtest, nil},
	{"demand", "GPUs running and asked for by waiting jobs against capacity, by date: a panel per policy and GPU model", []string{"where"}, demandOfRuns, nil},
	{"sweep-curve", "a figure along one axis, a line per policy, with its range over seeds and replays", []string{"metric", "target", "x", "where"}, nil, sweepCurve},
	{"sweep-heat", "a figure over two axes, a panel per policy", []string{"metric", "x", "y", "where"}, nil, sweepHeat},
	{"frontier", "capacity frontier over cluster sizes: cost, or GPUs, against a wait or delay", []string{"metric", "target", "where", "cost-per-gpu-hour"}, nil, frontier},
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

// Draw builds the slide. It fails if the input lacks data that the kind needs.
func (k *Kind) Draw(in *Input, o Options) (Slide, error) {
	slide, err := k.draw(in, &o)
	if err != nil {
		return Slide{}, fmt.Errorf("%s: %w", k.Name, err)
	}
	applyStyles(&slide.Chart.Chart)
	return slide, nil
}

func (k *Kind) draw(in *Input, o *Options) (Slide, error) {
	switch {
	case in.Sweep != nil && k.drawSweep != nil:
		return k.drawSweep(in, o)
	case k.drawRuns == nil:
		return Slide{}, errors.New("draws a sweep: expected the folder of one (gangplan sweep -f study.yaml --out DIR), got runs")
	}

	set, err := runsOf(in, o.Where)
	if err != nil {
		return Slide{}, err
	}
	c, err := k.drawRuns(set, o)
	return Slide{Chart: c, Answer: set.answer}, err
}
