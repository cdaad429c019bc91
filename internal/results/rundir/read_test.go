package rundir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestOpenRun(t *testing.T) {
	dir := t.TempDir()
	written := recordOf(t, "gang/strict", "gang")
	mustWrite(t, dir, written)
	run := mustOpen(t, filepath.Join(dir, "gang_strict"))
	if run.Manifest.Label != "gang/strict" || run.Manifest.Digest != metrics.HexDigest(written.Result.Digest) {
		t.Errorf("manifest %+v", run.Manifest)
	}
	want := metrics.Measure(written.Result, nil)
	if len(run.Summary.Metrics) != len(want) || run.Summary.EndNanos != written.Result.End {
		t.Fatalf("%d metrics, end %d", len(run.Summary.Metrics), run.Summary.EndNanos)
	}
	for i, v := range run.Summary.Metrics {
		if v != want[i] {
			t.Errorf("metric %v, want %v", v, want[i])
		}
	}
	checkTables(t, run, len(written.Result.Jobs), len(written.Transitions))
}

func mustOpen(t *testing.T, dir string) *Run {
	t.Helper()
	run, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func checkTables(t *testing.T, run *Run, jobs, transitions int) {
	t.Helper()
	table, err := run.Jobs("id", "wait_ns")
	if err != nil || table.Rows() != jobs || len(table.Columns()) != 2 {
		t.Fatalf("jobs: %v", err)
	}
	if wait := table.Int64s(table.Index("wait_ns"))[1]; wait != 600*reporttest.Second {
		t.Errorf("job B waited %d", wait)
	}
	if table, err = run.Decisions(); err != nil || table.Rows() != transitions {
		t.Errorf("decisions: %v", err)
	}
	if _, err = run.Ledger(); err != nil {
		t.Error(err)
	}
	if _, err = run.Series(); !errors.Is(err, fs.ErrNotExist) || !strings.Contains(err.Error(), "asks for no samples") {
		t.Errorf("series: %v", err)
	}
}

func TestOpenRuns(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, dir, recordOf(t, "per-pod", "per-pod"), recordOf(t, "gang", "gang"))
	write(t, filepath.Join(dir, "notes.txt"), "not a run")
	write(t, filepath.Join(dir, "study", manifestFile), `{"kind": "Study"}`)
	for _, c := range []struct{ path, want string }{{dir, "gang per-pod"}, {filepath.Join(dir, "gang"), "gang"}} {
		runs, err := OpenAll(c.path)
		if err != nil {
			t.Fatal(err)
		}
		var labels []string
		for _, r := range runs {
			labels = append(labels, r.Manifest.Label)
		}
		if got := strings.Join(labels, " "); got != c.want {
			t.Errorf("%s holds %s, want %s", c.path, got, c.want)
		}
	}
}

// Missing, incomplete, damaged and mixed run directories each give a specific error.
func TestOpenErrors(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	remove := func(file string) func(t *testing.T, run, other string) {
		return func(t *testing.T, run, _ string) {
			if err := os.Remove(filepath.Join(run, file)); err != nil {
				t.Fatal(err)
			}
		}
	}
	replace := func(file, text string) func(t *testing.T, run, other string) {
		return func(t *testing.T, run, _ string) { write(t, filepath.Join(run, file), text) }
	}
	swap := func(file string) func(t *testing.T, run, other string) {
		return func(t *testing.T, run, other string) {
			if err := os.Rename(filepath.Join(other, file), filepath.Join(run, file)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, c := range []struct {
		name  string
		spoil func(t *testing.T, run, other string)
		want  string
	}{
		{"no manifest", remove(manifestFile), "contains no run (expected manifest.json"},
		{"no summary", remove(summaryFile), "incomplete run: it has manifest.json but no summary.json"},
		{"no jobs", remove(jobsFile), "no jobs.parquet"},
		{"no ledger", remove(ledgerFile), "no ledger.parquet"},
		{"cut manifest", replace(manifestFile, `{"kind":`), "manifest.json: damaged"},
		{"manifest of something else", replace(manifestFile, `{"apiVersion": "gangplan/v1", "kind": "Study"}`), "is not a run manifest"},
		{"cut summary", replace(summaryFile, `{"metrics": {`), "summary.json: damaged"},
		{"empty summary", replace(summaryFile, `{}`), "summary.json: belongs to another run"},
		{"another summary", swap(summaryFile), "summary.json: belongs to another run: per-pod"},
		{"another table", swap(jobsFile), "jobs.parquet: belongs to another run: per-pod"},
		{"cut table", replace(jobsFile, "PAR1"), "jobs.parquet: not a valid Parquet file"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			mustWrite(t, dir, recordOf(t, "gang", "gang"), recordOf(t, "per-pod", "per-pod"))
			path := filepath.Join(dir, "gang")
			c.spoil(t, path, filepath.Join(dir, "per-pod"))
			run, err := Open(path)
			if err == nil {
				_, err = run.Jobs()
			}
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%v, want %q", err, c.want)
			}
		})
	}
}

func TestOpenRunOfNothing(t *testing.T) {
	dir := t.TempDir()
	for _, path := range []string{filepath.Join(dir, "nowhere"), dir} {
		for _, open := range []func() error{
			func() error { _, err := Open(path); return err },
			func() error { _, err := OpenAll(path); return err },
		} {
			if err := open(); err == nil || !strings.HasPrefix(err.Error(), path+": ") || !strings.Contains(err.Error(), "run") {
				t.Errorf("%s: %v", path, err)
			}
		}
	}
	if _, err := Open(filepath.Join(dir, "nowhere")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("nowhere: %v", err)
	}
}

// A table that gangplan did not write has no manifest in it.
func TestForeignTable(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, dir, recordOf(t, "gang", "gang"))
	run := mustOpen(t, filepath.Join(dir, "gang"))
	f, err := os.Create(filepath.Join(run.Dir, jobsFile))
	if err != nil {
		t.Fatal(err)
	}
	columns, noRows := []parquet.Column{{Name: "id", Kind: parquet.String}}, func(*parquet.Table) bool { return false }
	if err := errors.Join(parquet.StreamParquet(f, columns, nil, noRows), f.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := run.Jobs("id"); err == nil || !strings.Contains(err.Error(), "expected gangplan.manifest in its metadata") {
		t.Errorf("%v", err)
	}
}
