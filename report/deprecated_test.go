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

// apidiff does not follow an alias into an internal package, so this pins the released members.
var _ = []any{
	func(v *report.AccountBooks) { _ = []any{v.Account, v.Sum, v.Held} },
	func(v *report.Books) { _ = []any{v.End, v.Sums, v.Reserved, v.KeepOn} },
	func(v *report.DiffSide) {
		_ = []any{v.Dir, v.Manifest, v.Steps, v.Next, v.Later}
	},
	func(v *report.Difference) {
		_ = []any{v.A, v.B, v.Common, v.Tail, v.SameScenario, v.Equal, v.WriteText}
	},
	func(v *report.Direction) { _ = []any{v.String, v.Arrow} },
	func(v *report.Fragmentation) {
		_ = []any{v.Samples, v.Free, v.FGD, v.Cluster, v.Levels}
	},
	func(v *report.Gate) {
		_ = []any{v.Version, v.Corpus, v.Passed, v.Updated, v.Scenarios, v.Finish, v.SaveJUnit,
			v.AppendSummary, v.WriteGitHub, v.WriteJUnit, v.Summary, v.Write}
	},
	func(v *report.GateChange) { _ = []any{v.Median, v.Low, v.High, v.MarshalJSON} },
	func(v *report.GateDigest) { _ = []any{v.Seed, v.Baseline, v.Value, v.Verdict} },
	func(v *report.GateLimit) { _ = []any{v.Low, v.High} },
	func(v *report.GateMetric) {
		_ = []any{v.Name, v.Unit, v.Better, v.Rule, v.Baseline, v.Limit, v.Value, v.Change,
			v.Differ, v.Verdict}
	},
	func(v *report.GateOptions) { _ = []any{v.Verbose} },
	func(v *report.GateParting) {
		_ = []any{v.Seed, v.Common, v.Baseline, v.Value, v.Notes}
	},
	func(v *report.GatePolicy) {
		_ = []any{v.Label, v.Problem, v.Notes, v.Digests, v.Metrics, v.Parting, v.Fails}
	},
	func(v *report.GateScenario) {
		_ = []any{v.Name, v.File, v.Problem, v.Notes, v.Baseline, v.Policies, v.Fresh, v.Fails}
	},
	func(v *report.GateStep) {
		_ = []any{v.TimeNanos, v.Kind, v.Job, v.Rank, v.Node, v.Queue, v.Count, v.Why}
	},
	func(v *report.GateVerdict) { _ = []any{v.Fails} },
	func(v *report.Grid) {
		_ = []any{v.Title, v.Header, v.Rows, v.Words, v.Sentences, v.Verdicts, v.Assumptions,
			v.Warnings, v.Write}
	},
	func(v *report.Input) { _ = []any{v.Name, v.Hash} },
	func(v *report.LevelFragmentation) {
		_ = []any{v.Level, v.Largest, v.Unusable, v.LargestMean, v.UnusableMean}
	},
	func(v *report.Manifest) {
		_ = []any{v.APIVersion, v.Kind, v.Version, v.Scenario, v.Inputs, v.Label, v.Policy,
			v.Parameters, v.Seed, v.Digest, v.Timing, v.UntilNanos, v.Assumptions}
	},
	func(v *report.Metric) {
		_ = []any{v.Name, v.Unit, v.Better, v.Exact, v.Doc, v.Text}
	},
	func(v *report.ModelBooks) { _ = []any{v.Model, v.Accounts, v.Running} },
	func(v *report.Record) {
		_ = []any{v.Label, v.Manifest, v.Result, v.Transitions, v.Slim}
	},
	func(v *report.Run) {
		_ = []any{v.Policy, v.Seed, v.Digest, v.EndSeconds, v.Tiers, v.Metrics, v.Verdicts}
	},
	func(v *report.Step) { _ = []any{v.Transition, v.ID, v.Node, v.Queue} },
	func(v *report.StoredRun) {
		_ = []any{v.Dir, v.Manifest, v.Summary, v.Jobs, v.Ledger, v.Queues, v.Series, v.Decisions}
	},
	func(v *report.Summary) {
		_ = []any{v.Run, v.EndNanos, v.AtRisk, v.Reserved, v.Taken, v.Models, v.Fragmentation,
			v.Waiting, v.KeptOn}
	},
	func(v *report.Table) { _ = []any{v.File, v.Row, v.When, v.Columns} },
	func(v *report.Value) { _ = []any{v.Name, v.Number, v.Null} },
	func(v *report.Values) { _ = []any{v.Get, v.MarshalJSON, v.UnmarshalJSON} },
	func(v *report.Verdict) { _ = []any{v.Kind, v.TimeNanos, v.Jobs, v.Detail} },
	func(v *report.Waiting) { _ = []any{v.Message, v.Jobs, v.First} },
}
