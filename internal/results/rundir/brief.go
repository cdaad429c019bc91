package rundir

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file keeps the further replays and steps that a command has run only for its brief. Scripts do not read it, so the other
// files of a run are the same in every output format.

const briefFile, briefKind = "brief.json", "Brief"

type brief struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Digest     string     `json:"digest"` // of the run in whose directory it is
	Runs       []briefRun `json:"runs"`
}

type briefRun struct {
	Manifest Manifest        `json:"manifest"`
	Summary  metrics.Summary `json:"summary"`
}

// WriteBrief adds the runs of a brief to the directory of the run with a label, which Write has stored in dir. The next Write
// of that label removes them.
func WriteBrief(dir, label string, records []Record) error {
	names, err := dirNames([]string{label})
	if err != nil {
		return err
	}
	dir = filepath.Join(dir, names[0])
	owner, err := ReadManifest(dir)
	if err != nil {
		return err
	}

	b := brief{APIVersion: apiVersion, Kind: briefKind, Digest: owner.Digest}
	for i := range records {
		r := &records[i]
		b.Runs = append(b.Runs, briefRun{r.Manifest.complete(r.Label, r.Result), *r.summary()})
	}

	var data bytes.Buffer
	if err := tableprint.WriteJSON(&data, b); err != nil {
		return err
	}
	return staging.WriteFiles(dir, []staging.File{{Name: briefFile, Data: data.Bytes()}})
}

// AsInBrief returns the runs from which the brief of some stored ones was made. Those are the runs themselves, unless there is
// only one, and WriteBrief has added others. Only a run with its label and digest can read its tables. AsInBrief fails if the
// file is damaged.
func AsInBrief(stored []*Run) ([]*Run, error) {
	if len(stored) != 1 {
		return stored, nil
	}
	owner := stored[0]
	path := filepath.Join(owner.Dir, briefFile)

	// A user may have a file of this name, and an earlier release leaves it in place when it replaces the run.
	if staging.Check(owner.Dir, briefFile) != nil {
		return stored, nil
	}
	var b brief
	switch err := readJSON(path, &b); {
	case errors.Is(err, fs.ErrNotExist):
		return stored, nil
	case err != nil:
		return nil, err
	case b.Digest != owner.Manifest.Digest:
		return stored, nil
	}

	var runs []*Run
	for _, own := range b.Runs {
		if len(own.Summary.Metrics) == 0 {
			return nil, fmt.Errorf("%s: damaged: expected metrics", path)
		}
		runs = append(runs, &Run{Dir: owner.Dir, Manifest: own.Manifest, Summary: own.Summary})
	}
	if runs == nil {
		return nil, fmt.Errorf("%s: damaged: expected runs", path)
	}
	return runs, nil
}
