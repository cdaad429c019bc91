package sweep

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The layout of a sweep directory; see docs/guides/sweep.md.
const (
	IndexFile = "sweep.json" // holds the Sweep; a folder without it counts as unfinished
	CellsDir  = "cells"      // has a run directory for each cell, named by its id

	// APIVersion and IndexKind are the first two fields of the index.
	APIVersion = upgrade.Current
	IndexKind  = "Sweep"
)

// Sweep is the content of sweep.json, the index of a finished sweep.
type Sweep struct {
	APIVersion string   `json:"apiVersion"`
	Kind       string   `json:"kind"`
	Name       string   `json:"name,omitempty"`
	Version    string   `json:"version"` // of gangplan
	Axes       []Axis   `json:"axes"`
	Shown      []string `json:"shown"`           // the study's metrics, or the defaults
	Today      *Today   `json:"today,omitempty"` // nil if the scenario is incomplete without the axes
	Cells      []Cell   `json:"cells"`           // in the order of the study: the last axis changes fastest

	// Recommendation is for the scheduler of the headline on the scenario without the axes. It is nil unless the sweep has steps or only sizes.
	Recommendation *metrics.Recommendation `json:"recommendation,omitempty"`
	// Recommended is the run of the changes to the first step's scheduler. Its metrics.Step has the facts of that choice.
	Recommended *metrics.Run `json:"recommended_run,omitempty"`
	// RecommendedFor is the digest of the run that those changes start from.
	RecommendedFor string `json:"recommended_for,omitempty"`
	// RecommendedRuns has those changes with each setting of the axes.
	RecommendedRuns []RunsAt `json:"recommended_runs,omitempty"`
	// PackedRuns repeats those packed runs of the cells that the answer speaks of.
	PackedRuns []PackedRun `json:"packed_runs,omitempty"`
	// NeedsUplinks is that of metrics.Setup, for all cells with topology.
	NeedsUplinks float64 `json:"topology_needs_uplinks,omitempty"`

	Targets []string `json:"targets,omitempty"` // as --target takes them
	// Refusal is nil if the log can tell what other sizes give, or which value meets the Targets.
	Refusal *size.Refusal `json:"refusal,omitempty"`
	// Estimates is nil unless there are Targets, or the sizes differ and there are recorded waits.
	Estimates []EstimateAt `json:"estimates,omitempty"`

	// Baseline is nil unless the answer needs today's cluster, and no cell has it.
	Baseline *Baseline `json:"baseline,omitempty"`
	Question Question  `json:"question,omitzero"`
	// WhatIf has the changes to today's cluster that all cells share, in words.
	WhatIf []string `json:"what_if,omitempty"`
	// Outages repeats the effects of the headline in the periods of their outages.
	Outages []OutageEffect `json:"outage_periods,omitempty"`

	LookBack *lookback.Stored `json:"look_back,omitempty"`

	Assumptions notice.List `json:"assumptions"`
	Warnings    notice.List `json:"warnings"`

	onlyFlagNamesMetrics bool    // see Show
	reviewed             *Review // see FinalReview
	namesSchedulers      bool
}

// Today describes the scenario as it is, without the values of the axes.
type Today struct {
	GPUs    float64           `json:"gpus"`
	Nodes   int               `json:"nodes,omitempty"`   // 0 if not measured
	Policy  string            `json:"policy,omitempty"`  // the label
	Source  scenario.Evidence `json:"source,omitempty"`  // "" if unknown
	Metrics metrics.Values    `json:"metrics,omitempty"` // nil unless some cell has that policy on this scenario

	// MatchesRecord says that Metrics have been checked against recorded waits, and are close. The other two are as in metrics.Step.
	MatchesRecord     bool                     `json:"matches_record,omitempty"`
	MissedWaitSeconds float64                  `json:"missed_wait_seconds,omitempty"`
	RecordedWaiting   *metrics.RecordedWaiting `json:"recorded_waiting,omitempty"`

	Check *metrics.LogCheck `json:"log_check,omitempty"` // nil without recorded waits

	// At has the position of the scenario's own value on each axis, and -1 for the policy and the seed. It is nil
	// if no cell has the scenario as it is.
	At []int `json:"at,omitempty"`

	GPUsByModel map[string]float64 `json:"gpus_by_model,omitempty"` // nil unless the cluster has several
}

// IsToday reports whether a cell has the scenario as it is, under any policy and seed.
func (s *Sweep) IsToday(c *Cell) bool { return s.Today.IsAt(c.At) }

// IsAt reports whether a cell with some positions on the axes has today's scenario. t may be nil.
func (t *Today) IsAt(at []int) bool {
	return t != nil && t.At != nil && slices.EqualFunc(t.At, at, func(today, k int) bool { return today < 0 || today == k })
}

// Axis is one dimension of a sweep. A policy axis is implied unless another axis sets policies.
type Axis struct {
	Name    string    `json:"name"`
	Paths   []string  `json:"paths"`          // of the fields of the scenario that it sets
	Unit    string    `json:"unit,omitempty"` // of the numbers: "s", "B" or none
	Role    Role      `json:"role,omitempty"` // "" for seeds, for one value, and if only the paths tell it
	Values  []string  `json:"values"`
	Numbers []float64 `json:"numbers,omitempty"` // of the values, if all of them are numbers
}

// Cell is one run of a sweep. Its GPU-hours are extended to the latest end among cells with the
// same `until`; its summary.json has the unextended values.
type Cell struct {
	ID          string         `json:"id"`
	At          []int          `json:"at"`     // the position of its value on each axis
	Values      []string       `json:"values"` // its value on each axis, as written
	Policy      string         `json:"policy"` // the label
	Seed        uint64         `json:"seed"`
	Nodes       int            `json:"nodes,omitempty"`             // 0 if not measured
	ExcessQuota float64        `json:"excess_quota_gpus,omitempty"` // by which all quotas together exceed the cluster
	Stopped     bool           `json:"stopped,omitempty"`           // its timeout is so short that the sweep gave each job only one attempt
	Digest      string         `json:"digest"`
	EndSeconds  float64        `json:"end_seconds"` // its own end
	Verdicts    int            `json:"verdicts"`
	Metrics     metrics.Values `json:"metrics"`
	Means       metrics.Values `json:"means,omitempty"` // as in metrics.Run

	Dir string `json:"-"` // a run directory for rundir.Open

	outline      *metrics.Run // see Run; nil until the summary has been read
	lacksSummary bool         // so the outline has only what the index holds
}

// Is reports whether a folder holds a finished sweep.
func Is(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, IndexFile))
	return err == nil
}

// Read reads and validates a finished sweep. The error is fs.ErrNotExist if there is none.
func Read(dir string) (*Sweep, error) {
	path := filepath.Join(dir, IndexFile)
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		if _, absent := os.Stat(filepath.Join(dir, CellsDir)); absent == nil {
			return nil, fmt.Errorf("%s: expected a finished sweep, not a shard or an interrupted one; "+
				"`gangplan sweep merge` combines shards: %w", dir, err)
		}
		return nil, fmt.Errorf("%s: expected a finished sweep: %w", dir, err)
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	s, err := readJSON(f)
	if _, unreadable := errors.AsType[*fs.PathError](err); unreadable {
		return nil, err
	}
	if errors.Is(err, upgrade.ErrLater) {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: damaged: %w", path, err)
	}
	if s.Kind != IndexKind || s.APIVersion != APIVersion {
		return nil, fmt.Errorf("%s: expected apiVersion %s and kind %s, got %q and %q", path, APIVersion, IndexKind, s.APIVersion, s.Kind)
	}
	if err := s.check(); err != nil {
		return nil, fmt.Errorf("%s: damaged: %w", path, err)
	}
	for i := range s.Cells {
		s.Cells[i].Dir = filepath.Join(dir, CellsDir, s.Cells[i].ID)
	}
	return s, nil
}

// check verifies that axes and cells are consistent.
func (s *Sweep) check() error {
	if len(s.Cells) == 0 {
		return fmt.Errorf("cells: the list is empty")
	}
	for i := range s.Axes {
		if a := &s.Axes[i]; a.Numbers != nil && len(a.Numbers) != len(a.Values) {
			return fmt.Errorf("axis %s: %s, and %s", a.Name, text.Count(len(a.Values), "value"), text.Count(len(a.Numbers), "number"))
		}
	}
	if s.Today != nil && s.Today.At != nil {
		isOnAxis := func(k int, a Axis) bool { return k < len(a.Values) }
		if !slices.EqualFunc(s.Today.At, s.Axes, isOnAxis) {
			return errors.New("today.at: expected a position on each axis")
		}
	}
	if _, err := ParseTargets(s.Targets); err != nil {
		return err
	}
	for _, changed := range s.RecommendedRuns {
		if len(changed.Runs) == 0 || slices.Contains(changed.Runs, nil) {
			return errors.New("recommended_runs: expected a run for each seed")
		}
	}
	for i := range s.Cells {
		if err := s.checkCell(&s.Cells[i]); err != nil {
			return fmt.Errorf("cell %d: %w", i, err)
		}
	}
	return nil
}

func (s *Sweep) checkCell(c *Cell) error {
	switch n := len(s.Axes); {
	case len(c.At) != n:
		return fmt.Errorf("at: %s, expected %d, one for each axis", text.Count(len(c.At), "number"), n)
	case len(c.Values) != n:
		return fmt.Errorf("values: %s, expected %d, one for each axis", text.Count(len(c.Values), "value"), n)
	}
	for i, k := range c.At {
		if k < 0 || k >= len(s.Axes[i].Values) || s.Axes[i].Values[k] != c.Values[i] {
			return fmt.Errorf("%q is not on the axis %s", c.Values[i], s.Axes[i].Name)
		}
	}
	if !IsCellID(c.ID) {
		return fmt.Errorf("%q is not a cell id", c.ID)
	}
	return nil
}

// Axis returns the position of the axis with that name or sole field path, or -1.
func (s *Sweep) Axis(name string) int {
	if at := slices.IndexFunc(s.Axes, func(a Axis) bool { return a.Name == name || a.Sets(name) }); at >= 0 {
		return at
	}

	path := file.PathOf(name)
	return slices.IndexFunc(s.Axes, func(a Axis) bool { return a.Sets(path) || path == file.UplinksPath && a.isRatio() })
}

// CellIDDigits is the length of a cell's id: 128 bits of a SHA-256 in hex.
const CellIDDigits = 32

// IsCellID reports whether a text has the form of a cell's id.
func IsCellID(s string) bool {
	return len(s) == CellIDDigits && strings.Trim(s, "0123456789abcdef") == ""
}

// Open reads the run directories of cells.
func Open(cells []*Cell) (runs []*rundir.Run, err error) {
	for _, c := range cells {
		r, err := rundir.Open(c.Dir)
		if err != nil {
			return nil, err
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// The paths of the axes that vary the policy and the seed. Cells that differ only on these axes share one resolved scenario.
const (
	PolicyPath = "policy"
	SeedPath   = "seed"
)

// Sets reports whether an axis sets the field of a path and nothing else.
func (a *Axis) Sets(path string) bool { return len(a.Paths) == 1 && a.Paths[0] == path }

// VariesUplinks reports whether an axis sets the oversubscription of the uplinks.
func (s *Sweep) VariesUplinks() bool { return s.Axis(file.UplinksPath) >= 0 }
