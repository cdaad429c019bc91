//lint:file-ignore SA1019 This file compiles code written against the first release.

package report_test

import (
	"io"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

var (
	_ report.Books
	_ report.ModelBooks
	_ report.AccountBooks
	_ report.Fragmentation
	_ report.LevelFragmentation
	_ report.Waiting
	_ report.Input
	_ report.Record
	_ report.Table
	_ report.Grid
	_ report.Step
	_ report.Difference
	_ report.DiffSide
	_ report.Gate
	_ report.GateParting
	_ report.GateScenario
	_ report.GatePolicy
	_ report.GateDigest
	_ report.GateMetric
	_ report.GateLimit
	_ report.GateChange
	_ report.GateVerdict
	_ report.GateStep
	_ report.GateOptions
	_                                                                                       = report.GateOK
	_                                                                                       = report.GateBetter
	_                                                                                       = report.GateChanged
	_                                                                                       = report.GateNew
	_                                                                                       = report.GateFailed
	_                                                                                       = report.GateMissing
	_                                                                                       = report.SummaryLimit
	_ func(r *sim.Result) *report.Books                                                     = report.OwnBooks
	_ func(a, b string) (*report.Difference, error)                                         = report.Diff
	_ func(cfg *sim.Config, a, b sim.Transitions) *report.Difference                        = report.DiffTransitions
	_ func(dir string) (*report.Manifest, error)                                            = report.ReadManifest
	_ func(path string) ([]string, error)                                                   = report.FindRuns
	_ func(dir string, common *report.Manifest, labels []string) error                      = report.CheckRunDirs
	_ func(dir string, records []report.Record) (warnings []string, err error)              = report.WriteRuns
	_ func() []report.Table                                                                 = report.Tables
	_ func() []string                                                                       = report.GateFormats
	_ func(cfg *sim.Config, seed uint64, baseline, now sim.Transitions) *report.GateParting = report.NewGateParting
	_ func() []string                                                                       = report.GridFormats
	_ func(w io.Writer, v any) error                                                        = report.WriteJSON
	_ func(seconds float64) string                                                          = report.Span
	_ func(n int, noun string) string                                                       = report.Count
	_ func(*sim.Result, *report.Books) report.Values                                        = report.Measure
	_ func(string, *sim.Result, *report.Books) report.Run                                   = report.NewRun
	_ func() []report.Metric                                                                = report.Metrics
	_ func(string) (*report.Metric, bool)                                                   = report.LookupMetric
	_ func(string) (*report.StoredRun, error)                                               = report.OpenRun
	_                                                                                       = []report.Direction{report.Neutral, report.Lower, report.Higher}
	_                                                                                       = report.Document{Runs: []report.Run{{Metrics: []report.Value{}, Verdicts: []report.Verdict{}}}}
	_                                                                                       = report.StoredRun{Summary: report.Summary{Run: report.Run{}, Models: []report.ModelBooks{}}}
	_                                                                                       = report.GatePolicy{Parting: &report.GateParting{Value: &report.GateStep{}}}
)

func TestDeprecatedNamesStoreAndExtendARun(t *testing.T) {
	result, dir := twoGangs("gang"), t.TempDir()
	if _, err := report.WriteRuns(dir, []report.Record{{Label: "gang", Result: result}}); err != nil {
		t.Fatal(err)
	}
	runs, err := report.OpenRuns(dir)
	if err != nil {
		t.Fatal(err)
	}
	totals := report.OwnBooks(result)
	totals.KeepOn(2 * result.End)
	got, err := runs[0].Summary.KeptOn(2 * result.End)
	if err != nil || !slices.Equal(got, report.Measure(result, totals)) {
		t.Errorf("the stored run extends to %v, %v", got, err)
	}
	if utilisation, _ := got.Get("utilisation"); utilisation != 0.5 {
		t.Errorf("utilisation is %v, want 0.5", utilisation)
	}
}
