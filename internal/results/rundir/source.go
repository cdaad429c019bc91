package rundir

import (
	"fmt"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/upgrade"
)

const sourceKind = "Replay"

// Source is replay.json, which with the manifest and the input files repeats a run.
type Source struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Scenario   string `json:"scenario"` // YAML after all overrides, without policies and seed
	Kueue      string `json:"kueue"`    // the exact release, such as 0.21.2, that the scenario's kueue or the default stood for
	// Files holds, by name and gzipped, the inputs that had no path, such as standard input.
	Files map[string][]byte `json:"files,omitempty"`
}

// NewSource returns the source of a scenario's text, and of its exact release of Kueue.
func NewSource(scenario []byte, kueue string) *Source {
	return &Source{apiVersion, sourceKind, string(scenario), kueue, map[string][]byte{}}
}

// Source reads replay.json. The error is fs.ErrNotExist if the run was stored without one.
func (r *Run) Source() (*Source, error) {
	path := filepath.Join(r.Dir, sourceFile)
	s := &Source{}
	upgraded := func(data []byte) ([]byte, error) { return upgrade.Replay(data, r.Manifest.Assumptions) }
	if err := readJSON(path, upgraded, s); err != nil {
		return nil, err
	}
	if s.Kind != sourceKind || s.APIVersion != apiVersion {
		return nil, fmt.Errorf("%s: expected apiVersion %s and kind %s", path, apiVersion, sourceKind)
	}
	return s, nil
}
