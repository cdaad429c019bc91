package rundir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Run is an opened run directory. Each table method reads its file on every call and returns the
// named columns, or all if none is named. See docs/reference/results.md for the columns.
type Run struct {
	Dir      string
	Manifest Manifest
	Summary  metrics.Summary
}

// Open reads a run's manifest and summary. It fails if the run is incomplete, damaged or mixed with
// another run. The error is fs.ErrNotExist if dir does not exist.
func Open(dir string) (*Run, error) {
	m, err := ReadManifest(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, noRun(dir)
	}
	if err != nil {
		return nil, err
	}
	r := &Run{Dir: dir, Manifest: *m}
	if err := r.readSummary(); err != nil {
		return nil, err
	}
	return r, r.checkComplete()
}

// checkComplete requires all of the standard tables or, as a 32-bit build writes, none.
func (r *Run) checkComplete() error {
	var present, missing []string
	for _, file := range []string{jobsFile, ledgerFile, queuesFile} {
		if _, err := os.Stat(filepath.Join(r.Dir, file)); err == nil {
			present = append(present, file)
		} else {
			missing = append(missing, file)
		}
	}
	if len(present) > 0 && len(missing) > 0 {
		return r.missing(missing[0])
	}
	return nil
}

// OpenAll opens the runs that Find returns.
func OpenAll(path string) ([]*Run, error) {
	dirs, err := Find(path)
	if err != nil {
		return nil, err
	}
	runs := make([]*Run, len(dirs))
	for i, dir := range dirs {
		if runs[i], err = Open(dir); err != nil {
			return nil, err
		}
	}
	return runs, nil
}

func noRun(path string) error {
	if _, err := os.Stat(path); err != nil {
		return fmt.Errorf("%s: expected a run directory: %w", path, fs.ErrNotExist)
	}
	if staging.IsInterrupted(path) {
		return fmt.Errorf("%s: the command that writes this folder was interrupted, or is still running: repeat it, or wait for its end", path)
	}
	return fmt.Errorf("%s: contains no run (expected %s in it or in a subfolder)", path, manifestFile)
}

func (r *Run) missing(file string) error {
	return fmt.Errorf("%s: incomplete run: it has %s but no %s", r.Dir, manifestFile, file)
}

func (r *Run) readSummary() error {
	path := filepath.Join(r.Dir, summaryFile)
	err := readJSON(path, upgrade.Summary, &r.Summary)
	if errors.Is(err, fs.ErrNotExist) {
		return r.missing(summaryFile)
	}
	if err != nil {
		return err
	}
	s := &r.Summary
	if s.Digest != r.Manifest.Digest || s.Policy != r.Manifest.Label || s.Seed != r.Manifest.Seed {
		return fmt.Errorf("%s: belongs to another run: %s, digest %s, where %s has %s, digest %s",
			path, s.Policy, s.Digest, manifestFile, r.Manifest.Label, r.Manifest.Digest)
	}
	if len(s.Metrics) == 0 {
		return fmt.Errorf("%s: damaged: expected metrics", path)
	}
	return nil
}

// Jobs reads jobs.parquet, a row per job of the trace.
func (r *Run) Jobs(columns ...string) (*parquet.Table, error) {
	return r.table(jobsFile, columns)
}

// Ledger reads ledger.parquet, the accounts over time.
func (r *Run) Ledger(columns ...string) (*parquet.Table, error) {
	return r.table(ledgerFile, columns)
}

// Queues reads queues.parquet, the queues over time.
func (r *Run) Queues(columns ...string) (*parquet.Table, error) {
	return r.table(queuesFile, columns)
}

// Series reads the fragmentation samples. The error is fs.ErrNotExist if the run has none.
func (r *Run) Series(columns ...string) (*parquet.Table, error) {
	return r.table(seriesFile, columns)
}

// Decisions reads every transition. The error is fs.ErrNotExist if the run stored none.
func (r *Run) Decisions(columns ...string) (*parquet.Table, error) {
	return r.table(decisionsFile, columns)
}

const noTables = "only the summary was stored (`keep: summary` in a study), or a 32-bit build wrote the run"

var whyMissing = map[string]string{
	jobsFile: noTables, ledgerFile: noTables, queuesFile: noTables,
	seriesFile:    "the scenario asks for no samples (`sample: 10m`)",
	demandFile:    "the cluster has one GPU model, or the run was stored without this table",
	decisionsFile: "the run kept no decisions (run --decisions always keeps them)",
}

func (r *Run) table(file string, columns []string) (*parquet.Table, error) {
	path := filepath.Join(r.Dir, file)
	t, meta, err := parquet.OpenParquet(path, columns...)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: expected a table: %w: %s", path, fs.ErrNotExist, whyMissing[file])
	}
	if err != nil {
		return nil, err
	}
	return t, r.checkOwner(path, meta)
}

// checkOwner verifies that the manifest in a file's metadata belongs to this run.
func (r *Run) checkOwner(path string, meta [][2]string) error {
	for _, m := range meta {
		if m[0] != manifestKey {
			continue
		}
		var of Manifest
		if err := json.Unmarshal([]byte(m[1]), &of); err != nil {
			return fmt.Errorf("%s: damaged: %s: %w", path, manifestKey, err)
		}
		if of.Digest != r.Manifest.Digest || of.Label != r.Manifest.Label {
			return fmt.Errorf("%s: belongs to another run: %s, digest %s, where %s has %s, digest %s",
				path, of.Label, of.Digest, manifestFile, r.Manifest.Label, r.Manifest.Digest)
		}
		return nil
	}
	return fmt.Errorf("%s: expected %s in its metadata: gangplan did not write this file", path, manifestKey)
}

func readJSON(path string, upgraded func([]byte) ([]byte, error), into any) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	data, err = upgraded(data)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if err := json.Unmarshal(data, into); err != nil {
		return fmt.Errorf("%s: damaged: %w", path, err)
	}
	return nil
}
