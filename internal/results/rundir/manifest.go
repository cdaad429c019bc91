package rundir

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

// The files of a run directory. A 32-bit build writes no Parquet files.
const (
	manifestFile  = "manifest.json"
	summaryFile   = "summary.json"
	sourceFile    = "replay.json"
	jobsFile      = "jobs.parquet"
	ledgerFile    = "ledger.parquet"
	queuesFile    = "queues.parquet"
	decisionsFile = "decisions.parquet"
	seriesFile    = "series.parquet" // only if the scenario sets `sample`
	demandFile    = "demand.parquet" // only if the cluster has several GPU models
)

const (
	apiVersion   = upgrade.Current
	manifestKind = "Run"

	// Parquet metadata keys for the manifest and for the columns' units and docs, as one-line JSON.
	manifestKey = "gangplan.manifest"
	columnsKey  = "gangplan.columns"
)

// Manifest records the inputs needed to reproduce a run. It contains no host name or timestamp.
type Manifest struct {
	APIVersion string            `json:"apiVersion"`
	Kind       string            `json:"kind"`
	Version    string            `json:"version"` // of gangplan
	Scenario   Input             `json:"scenario"`
	Inputs     []Input           `json:"inputs"` // the files the scenario names
	Label      string            `json:"label"`  // of the policy and its parameters, unique within a comparison
	Policy     string            `json:"policy"`
	Parameters map[string]string `json:"parameters"`      // of the policy, defaults included
	Kueue      string            `json:"kueue,omitempty"` // the exact release, such as 0.21.2, that the parameter version stood for
	Seed       uint64            `json:"seed"`
	Digest     string            `json:"digest"` // 16 hex digits
	Timing     string            `json:"timing"` // the preset; overrides are in the scenario
	UntilNanos int64             `json:"until_ns,omitempty"`
	Start      string            `json:"start,omitempty"` // the date of time 0 in RFC 3339, if the log has dates

	// These have the sentences of Findings: what the scenario assumes, what this run's policy ignores, and the other warnings that
	// belong in a headline.
	Assumptions []string `json:"assumptions"`
	Notices     []string `json:"notices,omitzero"`
	Doubts      []string `json:"doubts,omitempty"`

	Findings notice.Findings `json:"findings,omitempty"`

	// Correction is a sentence from the upgrade of an older run. It says why a repetition of the run may differ.
	Correction string `json:"correction,omitempty"`

	isUpgraded bool // its file has an earlier form, so another gangplan wrote it, even if both are called devel
}

// Assumed returns the findings that Assumptions lists.
func (m *Manifest) Assumed() notice.List {
	return notice.List(m.Findings).Where(func(n notice.Note) bool { return slices.Contains(m.Assumptions, n.String()) })
}

// StartTime returns the date of time 0, or the zero time if the run has none.
func (m *Manifest) StartTime() time.Time {
	start, err := time.ParseInLocation(time.RFC3339, m.Start, time.UTC) // never the host's zone
	if err != nil {
		return time.Time{}
	}
	return start
}

// Input is a file that a run depends on, by name and by content.
type Input struct {
	Name string `json:"name"`
	Hash string `json:"hash"` // algorithm:hex
}

// complete fills in the fields that the result provides.
func (m Manifest) complete(label string, r *sim.Result) Manifest {
	m.APIVersion, m.Kind = apiVersion, manifestKind
	m.Label, m.Policy, m.Seed, m.Digest = label, r.Policy, r.Seed, metrics.HexDigest(r.Digest)
	m.Timing, m.UntilNanos = r.Config.Timing.Name, r.Config.Until
	m.Timing = cmp.Or(m.Timing, sim.Instant.Name) // the zero value is that preset
	if m.Inputs == nil {
		m.Inputs = []Input{}
	}
	if m.Parameters == nil {
		m.Parameters = map[string]string{}
	}
	if m.Notices == nil {
		m.Notices = []string{}
	}
	if m.Assumptions == nil {
		m.Assumptions = []string{}
	}
	return m
}

// errForeign marks a manifest.json that is valid JSON but belongs to another program or kind.
var errForeign = errors.New("is not a run manifest")

// ReadManifest reads the manifest of a run directory. The error is fs.ErrNotExist if it has none.
func ReadManifest(dir string) (*Manifest, error) {
	path := filepath.Join(dir, manifestFile)
	stored, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	b, err := upgrade.Manifest(stored)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}

	m := &Manifest{isUpgraded: !bytes.Equal(b, stored)}
	err = json.Unmarshal(b, m)
	if !json.Valid(b) || err != nil && m.Kind == manifestKind {
		return nil, fmt.Errorf("%s: damaged: %w", path, err)
	}
	if m.Kind != manifestKind || m.APIVersion != apiVersion {
		return nil, fmt.Errorf("%s: %w: expected apiVersion %s and kind %s, got %q and %q", path, errForeign, apiVersion, manifestKind, m.APIVersion, m.Kind)
	}
	return m, nil
}

// isRun reports whether a directory holds a run. A damaged manifest is an error.
func isRun(dir string) (bool, error) {
	_, err := ReadManifest(dir)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, errForeign) || errors.Is(err, syscall.ENOTDIR) {
		return false, nil
	}
	return err == nil, err
}

// Find returns path if it is a run directory, or else its direct children that are, by name.
func Find(path string) ([]string, error) {
	if is, err := isRun(path); is || err != nil {
		return []string{path}, err
	}
	entries, err := os.ReadDir(path)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return nil, noRun(path)
	}
	if err != nil {
		return nil, err
	}
	var runs []string
	for _, e := range entries {
		if isHidden(e.Name()) {
			continue
		}
		is, err := isRun(filepath.Join(path, e.Name()))
		if err != nil {
			return nil, err
		}
		if is {
			runs = append(runs, filepath.Join(path, e.Name()))
		}
	}
	if len(runs) == 0 {
		return nil, noRun(path)
	}
	return runs, nil
}

func isHidden(name string) bool { return strings.HasPrefix(name, ".") }

// dirName turns a label into a portable file name.
func dirName(label string) string {
	name := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("._=,+-", r) {
			return r
		}
		return '_'
	}, label)
	if name == "" || isHidden(name) {
		name = "_" + name
	}
	return name
}

// dirNames names a directory for every label and fails on a collision.
func dirNames(labels []string) ([]string, error) {
	names := make([]string, len(labels))
	taken := map[string]string{}
	for i, label := range labels {
		names[i] = dirName(label)
		folded := strings.ToLower(names[i]) // as some file systems do
		if other, ok := taken[folded]; ok {
			return nil, fmt.Errorf("runs %q and %q would both be written to %s", other, label, names[i])
		}
		taken[folded] = label
	}
	return names, nil
}

// Check returns the error that Write would return for these labels, so that callers can fail before
// a long simulation. It writes nothing. Runs that would remain in dir must have the scenario, seed
// and version of common, which keeps the runs of a directory comparable.
func Check(dir string, common *Manifest, labels []string) error {
	names, err := dirNames(labels)
	if err != nil {
		return err
	}
	info, err := os.Stat(dir)
	if err == nil && !info.IsDir() {
		return fmt.Errorf("%s: is a file, expected a folder for the runs", dir)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if is, err := isRun(dir); err != nil || is {
		return fmt.Errorf("%s: is a run itself, expected a folder for runs", dir)
	}
	for _, name := range names {
		if err := replaceable(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	if err := staging.CheckWrite(dir); err != nil {
		return err
	}
	return checkComparable(dir, common, names)
}

func checkComparable(dir string, common *Manifest, names []string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		m, err := ReadManifest(path)
		if err != nil || isHidden(e.Name()) || slices.Contains(names, e.Name()) {
			continue // not a run, or about to be replaced
		}
		switch what := m.differs(common); what {
		case "":
		case "scenario":
			return fmt.Errorf("%s: is a run of another scenario than the new runs: remove it or write to another folder, "+
				"or add a policy to its scenario with gangplan run -f %s --policy NAME --out %[2]s", path, text.ShellWord(dir))
		default:
			return fmt.Errorf("%s: is a run of another %s than the new runs: remove it or write to another folder", path, what)
		}
	}
	return nil
}

// differs names the first property that makes two runs incomparable, or returns "".
func (m *Manifest) differs(o *Manifest) string {
	hasOtherHash := m.Scenario.Hash != o.Scenario.Hash
	switch {
	case m.Version != o.Version, hasOtherHash && m.isUpgraded != o.isUpgraded: // a release may hash the same scenario differently
		return "version of gangplan"
	case hasOtherHash:
		return "scenario"
	case m.Seed != o.Seed:
		return "seed"
	}
	return ""
}

// replaceable accepts a missing path, an empty directory or an earlier run.
func replaceable(path string) error {
	entries, err := os.ReadDir(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	}
	if is, _ := isRun(path); is || len(entries) == 0 {
		return checkRunFiles(path)
	}
	return fmt.Errorf("%s: exists and is not a gangplan run; not overwritten", path)
}
