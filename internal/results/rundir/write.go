package rundir

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/sim"
)

// Record is one run to write. Write fills in the manifest fields that Result provides.
type Record struct {
	LookBack    *lookback.Stored // may be nil
	Label       string
	Manifest    Manifest
	Result      *sim.Result
	Measurement *metrics.Measurement // of Result; nil if nobody has measured that
	Transitions sim.Transitions      // nil: no decisions.parquet
	Source      *Source              // nil: no replay.json
	Replays     []metrics.Replay     // those after the first, which is Result
	Setup       *metrics.Setup
	Log         *metrics.Log
	Packed      *metrics.Run
	Further     []metrics.Run
	Slim        bool // no tables at all

	named  map[int32]string // verdicts by job; see verdictsOn
	demand []demandRow      // see demandRows
	models *needs.Groups    // see neededModel

	SkippedReplays bool // other runs of its command have Replays
}

// Write stores each run in a subdirectory of dir named after its label. It stages all runs first,
// so an error leaves dir unchanged; if the final move fails, Open rejects a partly replaced run. It
// replaces an earlier run's files, keeps other files and fails on any other conflict. Warnings name
// files that this platform cannot write.
func Write(dir string, records []Record) (warnings []string, err error) {
	labels := lists.Map(records, func(r Record) string { return r.Label })
	if len(records) == 0 {
		return nil, nil
	}
	common := records[0].Manifest.complete(labels[0], records[0].Result)
	if err := Check(dir, &common, labels); err != nil {
		return nil, err
	}
	names, err := dirNames(labels)
	if err != nil {
		return nil, err
	}
	s, err := newStage(dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	for i := range records {
		warned, err := s.write(names[i], &records[i])
		if err != nil {
			return nil, s.staging.Named(filepath.Join(dir, names[i]), err)
		}
		if warned != "" && len(warnings) == 0 {
			warnings = append(warnings, warned)
		}
	}
	return warnings, s.publish(names)
}

// write stages one run.
func (s *stage) write(name string, r *Record) (warning string, err error) {
	to := filepath.Join(s.runs, name)
	if err := os.Mkdir(to, 0o777); err != nil {
		return "", err
	}
	manifest := r.Manifest.complete(r.Label, r.Result)
	if err := writeJSON(filepath.Join(to, manifestFile), &manifest); err != nil {
		return "", err
	}
	if err := writeJSON(filepath.Join(to, summaryFile), storedSummary{r.summary(), apiVersion}); err != nil {
		return "", err
	}
	if r.Source != nil {
		if err := writeJSON(filepath.Join(to, sourceFile), r.Source); err != nil {
			return "", err
		}
	}
	err = writeTables(to, &manifest, r)
	if errors.Is(err, parquet.ErrUnsupported) {
		return "run directories have no Parquet files: " + parquet.ErrUnsupported.Error(), nil
	}
	return "", err
}

// storedSummary is summary.json.
type storedSummary struct {
	*metrics.Summary
	APIVersion string `json:"apiVersion"`
}

func (r *Record) summary() *metrics.Summary {
	summary := cmp.Or(r.Measurement, metrics.NewMeasurement(r.Result)).Summary(r.Label)
	summary.Setup, summary.Packed = r.Setup, r.Packed
	summary.Further = r.Further
	summary.Log = r.Log
	summary.LookBack = r.LookBack
	metrics.AddReplays(&summary.Run, r.Replays)
	if r.SkippedReplays {
		metrics.ListOnlyReplay(&summary.Run)
	}
	summary.Run = *ranking.WithMeans(&summary.Run)
	return summary
}

// writeTables writes the Parquet files, with the manifest in the metadata of each.
func writeTables(dir string, manifest *Manifest, r *Record) error {
	inLine, err := tableprint.JSONLine(manifest)
	if err != nil {
		return err
	}
	for i := range tables {
		t := &tables[i]
		if r.Slim || t.rows(r) < 0 {
			continue
		}
		path := filepath.Join(dir, t.File)
		meta := [][2]string{{manifestKey, inLine}, {columnsKey, t.describe()}}
		err := writeFile(path, func(w io.Writer) error { return parquet.StreamParquet(w, t.Columns, meta, t.pull(r)) })
		if err != nil {
			return errors.Join(err, os.Remove(path))
		}
	}
	return nil
}

func writeFile(path string, fill func(w io.Writer) error) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	if err := errors.Join(fill(f), f.Close()); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

func writeJSON(path string, v any) error {
	return writeFile(path, func(w io.Writer) error { return tableprint.WriteJSON(w, v) })
}
