package rundir

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file keeps the further replays and steps that a command has added for its answer. The other files of a run have only what
// was asked for.

const briefFile, briefKind = "brief.json", "Brief"

type brief struct {
	APIVersion string     `json:"apiVersion"`
	Kind       string     `json:"kind"`
	Digest     string     `json:"digest"` // of the run in whose directory it is
	Runs       []briefRun `json:"runs"`
	// Stored has the digest of each run that the command has stored, by its label. A dump has several.
	Stored map[string]string `json:"stored,omitempty"`
}

type briefRun struct {
	Manifest Manifest        `json:"manifest"`
	Summary  metrics.Summary `json:"summary"`
}

// WriteBrief adds the runs of a brief to dir, in which Write has stored the runs with some labels. The file is in the directory of
// the first, and the next Write of that label removes it.
func WriteBrief(dir string, labels []string, records []Record) error {
	names, err := dirNames(labels)
	if err != nil {
		return err
	}

	b := brief{APIVersion: apiVersion, Kind: briefKind, Stored: map[string]string{}}
	for i, name := range names {
		manifest, err := ReadManifest(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		b.Stored[labels[i]] = manifest.Digest
	}
	b.Digest = b.Stored[labels[0]]

	for i := range records {
		r := &records[i]
		b.Runs = append(b.Runs, briefRun{r.Manifest.complete(r.Label, r.Result), *r.summary()})
	}

	var data bytes.Buffer
	if err := tableprint.WriteJSON(&data, b); err != nil {
		return err
	}
	return staging.WriteFiles(filepath.Join(dir, names[0]), []staging.File{{Name: briefFile, Data: data.Bytes()}})
}

// AsInBrief returns the runs from which the brief of some stored ones was made. Those are the runs themselves, unless WriteBrief
// has added others to the only one, or to exactly these. Only a run with the label and digest of a stored one can read its tables.
// AsInBrief fails if the file is damaged.
func AsInBrief(stored []*Run) ([]*Run, error) {
	digests := map[string]string{}
	for _, r := range stored {
		digests[r.Manifest.Label] = r.Manifest.Digest
	}

	for _, owner := range stored {
		b, err := readBrief(owner)
		if err != nil {
			return nil, err
		}
		if b == nil {
			continue
		}

		// Any other selection of runs asks for a comparison of its own.
		isOfOneCommand := len(stored) == len(b.Stored) && maps.Equal(digests, b.Stored)
		if len(stored) == 1 || isOfOneCommand {
			return b.runsIn(owner.Dir)
		}
	}
	return stored, nil
}

// readBrief returns nil unless a run has one of its own. A user may have a file of that name, or that of another run.
func readBrief(owner *Run) (*brief, error) {
	if staging.Check(owner.Dir, briefFile) != nil {
		return nil, nil
	}

	var b brief
	switch err := readJSON(filepath.Join(owner.Dir, briefFile), upgrade.Brief, &b); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil
	case err != nil:
		return nil, err
	case b.Digest != owner.Manifest.Digest:
		return nil, nil
	}
	return &b, nil
}

func (b *brief) runsIn(dir string) ([]*Run, error) {
	path := filepath.Join(dir, briefFile)

	var runs []*Run
	for _, own := range b.Runs {
		if len(own.Summary.Metrics) == 0 {
			return nil, fmt.Errorf("%s: damaged: expected metrics", path)
		}
		runs = append(runs, &Run{Dir: dir, Manifest: own.Manifest, Summary: own.Summary})
	}
	if runs == nil {
		return nil, fmt.Errorf("%s: damaged: expected runs", path)
	}
	return runs, nil
}
