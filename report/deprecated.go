package report

import (
	"io"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/sim"
)

// Books is an alias of metrics.LedgerTotals.
//
// Deprecated: use LedgerTotals.
type Books = metrics.LedgerTotals

// ModelBooks is an alias of metrics.ModelTotals.
//
// Deprecated: use the fields of StoredRun.
type ModelBooks = metrics.ModelTotals

// AccountBooks is an alias of metrics.AccountTotals.
//
// Deprecated: use the fields of StoredRun.
type AccountBooks = metrics.AccountTotals

// Fragmentation is an alias of metrics.Fragmentation.
//
// Deprecated: use the fields of StoredRun.
type Fragmentation = metrics.Fragmentation

// LevelFragmentation is an alias of metrics.LevelFragmentation.
//
// Deprecated: use the fields of StoredRun.
type LevelFragmentation = metrics.LevelFragmentation

// Waiting is an alias of metrics.Waiting.
//
// Deprecated: use the fields of StoredRun.
type Waiting = metrics.Waiting

// Input is an alias of rundir.Input.
//
// Deprecated: use the fields of StoredRun.
type Input = rundir.Input

// Record is an alias of rundir.Record.
//
// Deprecated: write runs with `gangplan run --out`.
type Record = rundir.Record

// Table is an alias of rundir.Table.
//
// Deprecated: see docs/reference/results.md.
type Table = rundir.Table

// Grid is an alias of tableprint.Grid.
//
// Deprecated: render a Document with Render.
type Grid = tableprint.Grid

// Step is an alias of rundir.Step.
//
// Deprecated: run `gangplan diff`.
type Step = rundir.Step

// Difference is an alias of rundir.Difference.
//
// Deprecated: run `gangplan diff`.
type Difference = rundir.Difference

// DiffSide is an alias of rundir.DiffSide.
//
// Deprecated: run `gangplan diff`.
type DiffSide = rundir.DiffSide

// Gate is an alias of gate.Report.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type Gate = gate.Report

// GateParting is an alias of gate.Divergence.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateParting = gate.Divergence

// GateScenario is an alias of gate.Scenario.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateScenario = gate.Scenario

// GatePolicy is an alias of gate.Policy.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GatePolicy = gate.Policy

// GateDigest is an alias of gate.Digest.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateDigest = gate.Digest

// GateMetric is an alias of gate.Metric.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateMetric = gate.Metric

// GateLimit is an alias of gate.Limit.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateLimit = gate.Limit

// GateChange is an alias of gate.Change.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateChange = gate.Change

// GateVerdict is an alias of gate.Verdict.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateVerdict = gate.Verdict

// GateStep is an alias of gate.Step.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateStep = gate.Step

// GateOptions is an alias of gate.Options.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
type GateOptions = gate.Options

// GateOK is an alias of gate.OK.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateOK = gate.OK

// GateBetter is an alias of gate.Better.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateBetter = gate.Better

// GateChanged is an alias of gate.Changed.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateChanged = gate.Changed

// GateNew is an alias of gate.New.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateNew = gate.New

// GateFailed is an alias of gate.Failed.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateFailed = gate.Failed

// GateMissing is an alias of gate.Missing.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const GateMissing = gate.Missing

// SummaryLimit is an alias of gate.SummaryLimit.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
const SummaryLimit = gate.SummaryLimit

// OwnBooks forwards to metrics.NewLedgerTotals.
//
// Deprecated: use NewLedgerTotals.
func OwnBooks(r *sim.Result) *Books {
	return metrics.NewLedgerTotals(r)
}

// Diff forwards to rundir.Diff.
//
// Deprecated: run `gangplan diff`.
func Diff(a, b string) (*Difference, error) {
	return rundir.Diff(a, b)
}

// DiffTransitions forwards to rundir.DiffTransitions.
//
// Deprecated: run `gangplan diff`.
func DiffTransitions(cfg *sim.Config, a, b sim.Transitions) *Difference {
	return rundir.DiffTransitions(cfg, a, b)
}

// ReadManifest forwards to rundir.ReadManifest.
//
// Deprecated: use OpenRun.
func ReadManifest(dir string) (*Manifest, error) {
	return rundir.ReadManifest(dir)
}

// FindRuns forwards to rundir.Find.
//
// Deprecated: use OpenRuns.
func FindRuns(path string) ([]string, error) {
	return rundir.Find(path)
}

// CheckRunDirs forwards to rundir.Check.
//
// Deprecated: write runs with `gangplan run --out`.
func CheckRunDirs(dir string, common *Manifest, labels []string) error {
	return rundir.Check(dir, common, labels)
}

// WriteRuns forwards to rundir.Write.
//
// Deprecated: write runs with `gangplan run --out`.
func WriteRuns(dir string, records []Record) (warnings []string, err error) {
	return rundir.Write(dir, records)
}

// Tables forwards to rundir.Tables.
//
// Deprecated: see docs/reference/results.md.
func Tables() []Table {
	return rundir.Tables()
}

// GateFormats forwards to gate.Formats.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
func GateFormats() []string {
	return gate.Formats()
}

// NewGateParting forwards to gate.NewDivergence.
//
// Deprecated: run `gangplan check`, whose -o json is the same report.
func NewGateParting(cfg *sim.Config, seed uint64, baseline, now sim.Transitions) *GateParting {
	return gate.NewDivergence(cfg, seed, baseline, now)
}

// GridFormats forwards to tableprint.Formats.
//
// Deprecated: render a Document with Render.
func GridFormats() []string {
	return tableprint.Formats()
}

// WriteJSON forwards to tableprint.WriteJSON.
//
// Deprecated: render a Document with Render.
func WriteJSON(w io.Writer, v any) error {
	return tableprint.WriteJSON(w, v)
}

// Span forwards to tableprint.Duration.
//
// Deprecated: use Metric.Text.
func Span(seconds float64) string {
	return tableprint.Duration(seconds)
}

// Count forwards to text.Count.
//
// Deprecated: format counts with package fmt.
func Count(n int, noun string) string {
	return text.Count(n, noun)
}
