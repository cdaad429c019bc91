package runner

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Merge copies the shards' cells into dir and assembles the results. It fails before writing if a
// cell is foreign, damaged or missing. It never modifies the sources. If cells are missing but
// another version of gangplan ran all of them, the plan becomes that version's.
func (p *Plan) Merge(ctx context.Context, dir string, sources []string, parallel int) (*sweep.Sweep, error) {
	if err := p.checkMemory(); err != nil {
		return nil, err
	}
	m, err := p.newMerger(dir, sources)
	if err != nil {
		return nil, err
	}
	if len(m.missing()) > 0 && p.adopt(m.unknown) {
		m, err = p.newMerger(dir, sources)
		if err != nil {
			return nil, err
		}
	}
	if err := m.validate(ctx, parallel); err != nil {
		return nil, err
	}
	if err := p.prepare(dir); err != nil {
		return nil, err
	}
	if err := study.Each(ctx, len(m.found), parallel, func(_ context.Context, i int) error { return m.fetch(m.found[i]) }); err != nil {
		return nil, err
	}
	return p.Finish(ctx, dir, parallel)
}

// newMerger lists the cells of the destination and of the sources.
func (p *Plan) newMerger(dir string, sources []string) (*merger, error) {
	m := &merger{plan: p, cells: filepath.Join(dir, sweep.CellsDir), byID: map[string]*task{}}
	for _, t := range p.tasks {
		m.byID[t.id] = t
	}
	if err := m.list(m.cells); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, source := range sources {
		if err := m.list(filepath.Join(source, sweep.CellsDir)); err != nil {
			return nil, err
		}
	}
	return m, nil
}

type merger struct {
	plan    *Plan
	cells   string // the destination
	byID    map[string]*task
	found   []foundCell
	unknown []string // folders of the cells whose ids the plan lacks
	foreign []string // descriptions of cells from other studies
	earlier []string // the same for cells of another version that this sweep supersedes
}

type foundCell struct {
	task *task
	dir  string // the cell's parent directory
}

// list notes the cells in a folder; other files there are passed over. A folder that was used
// before keeps cells of earlier versions, which matter only if a cell is missing.
func (m *merger) list(cells string) error {
	entries, err := os.ReadDir(cells)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: expected the folder of a sweep, with %s in it: %w", filepath.Dir(cells), sweep.CellsDir, fs.ErrNotExist)
	}
	if err != nil {
		return err
	}
	reused := cells == m.cells ||
		slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return m.byID[e.Name()] != nil })
	for _, e := range entries {
		dir := filepath.Join(cells, e.Name())
		if t := m.byID[e.Name()]; t != nil {
			m.found = append(m.found, foundCell{t, cells})
			continue
		}
		if !sweep.IsCellID(e.Name()) {
			continue
		}
		m.unknown = append(m.unknown, dir)
		if reused && m.plan.ofAnotherVersion(dir) {
			m.earlier = append(m.earlier, m.plan.foreign(dir))
		} else {
			m.foreign = append(m.foreign, m.plan.foreign(dir))
		}
	}
	return nil
}

// maxListed bounds lists in errors.
const maxListed = 10

// missing describes the planned cells that no folder has.
func (m *merger) missing() (cells []string) {
	available := map[string]bool{}
	for _, f := range m.found {
		available[f.task.id] = true
	}
	for i := range m.plan.cells {
		if c := &m.plan.cells[i]; !available[c.task.id] {
			cells = append(cells, m.plan.describe(c))
		}
	}
	return cells
}

// validate fails if a cell is foreign, missing or damaged.
func (m *merger) validate(ctx context.Context, parallel int) error {
	if len(m.foreign) > 0 {
		heading := "cells from another study"
		if slices.ContainsFunc(m.unknown, m.plan.ofAnotherVersion) {
			heading = "cells from another study or version: name all shards of one version, or run the shards again"
		}
		return fmt.Errorf("%s:\n%s", heading, truncateLines(m.foreign))
	}
	missing := m.missing()
	if len(missing) > 0 && len(m.earlier) > 0 {
		return fmt.Errorf("%d of %s missing; run their shards with this version:\n%s\n%s",
			len(missing), text.Count(len(m.plan.cells), "cell"), truncateLines(missing), truncateLines(m.earlier))
	}
	if len(missing) > 0 {
		return fmt.Errorf("%d of %s missing:\n%s", len(missing), text.Count(len(m.plan.cells), "cell"), truncateLines(missing))
	}
	return study.Each(ctx, len(m.found), parallel, func(_ context.Context, i int) error {
		f := m.found[i]
		if err := f.task.verify(f.dir); err != nil {
			return fmt.Errorf("%s: %w", f.task.cell, err)
		}
		return nil
	})
}

func truncateLines(lines []string) string {
	if more := len(lines) - maxListed; more > 0 {
		lines = append(slices.Clone(lines[:maxListed]), fmt.Sprintf("and %d more", more))
	}
	return strings.Join(lines, "\n")
}

// fetch copies a cell to the destination unless a valid copy is there.
func (m *merger) fetch(f foundCell) error {
	if f.dir == m.cells || f.task.verify(m.cells) == nil {
		return nil
	}
	return f.task.store(m.cells, func(tmp string) error {
		return copyCell(filepath.Join(f.dir, f.task.id), filepath.Join(tmp, f.task.id))
	})
}

func copyCell(from, to string) error {
	if err := os.Mkdir(to, 0o777); err != nil {
		return err
	}
	s, _, err := loadSeal(from)
	if err != nil {
		return err
	}
	for _, name := range append(s.names(), sealFile) {
		if err := sweep.CopyFile(filepath.Join(from, name), filepath.Join(to, name)); err != nil {
			return err
		}
	}
	return nil
}

// readSeal returns a cell's seal and the identity in it, or nils if the seal is missing or damaged.
func readSeal(dir string) (*seal, *identity) {
	s, _, err := loadSeal(dir)
	var id identity
	if err != nil || json.Unmarshal(s.Key, &id) != nil || !s.matches(filepath.Base(dir)) {
		return nil, nil
	}
	return s, &id
}

func (p *Plan) ofAnotherVersion(dir string) bool {
	_, id := readSeal(dir)
	return id != nil && id.Manifest.Version != p.version
}

// foreign explains why a cell does not belong to the study.
func (p *Plan) foreign(dir string) string {
	_, id := readSeal(dir)
	if id == nil {
		return dir + ": not a sweep cell, or damaged"
	}
	m := &id.Manifest
	of := "a scenario without a name"
	if m.Scenario.Name != "" {
		of = fmt.Sprintf("scenario %q", m.Scenario.Name)
	}
	what := fmt.Sprintf("%s: policy %s, seed %d of %s: ", dir, m.Label, m.Seed, of)
	for _, s := range p.variants {
		if s.manifest.Scenario.Hash != m.Scenario.Hash {
			continue
		}
		if m.Version != p.version {
			return what + fmt.Sprintf("made by gangplan %s; this is %s", m.Version, p.version)
		}
		return what + "no cell of the study has this policy, seed and `keep`"
	}
	return what + "no cell of the study has this scenario"
}

// matches reports whether the id is the hash of the key.
func (s *seal) matches(id string) bool {
	var key bytes.Buffer
	if json.Compact(&key, s.Key) != nil {
		return false
	}
	return idOf(key.Bytes()) == id && s.ID == id
}
