package sweep

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
)

// A cell's id hashes the version that ran it, so the cells of another version never have the ids
// of today's plan. This file matches them with the plan's runs by their content instead.

// storedCell is a cell that another version of gangplan wrote.
type storedCell struct {
	identity
	id  string
	key json.RawMessage
	// fingerprint is that of its stored scenario as this version computes it, or "" if it has none.
	fingerprint string
}

// runName is what a cell and the run that it answers must share exactly.
type runName struct {
	label, policy, keep string
	seed                uint64
}

// adopt makes the plan that of another version, if the cells in dirs have all its runs from one such
// version. It reports whether they do.
func (p *Plan) adopt(dirs []string) bool {
	byVersion := map[string]map[runName][]*storedCell{}
	for _, dir := range dirs {
		c := readStoredCell(dir)
		if c == nil || c.Manifest.Version == p.version {
			continue
		}
		m := &c.Manifest
		if byVersion[m.Version] == nil {
			byVersion[m.Version] = map[runName][]*storedCell{}
		}
		name := runName{m.Label, m.Policy, c.Keep, m.Seed}
		byVersion[m.Version][name] = append(byVersion[m.Version][name], c)
	}
	for _, version := range slices.Backward(slices.Sorted(maps.Keys(byVersion))) {
		if matches := p.match(byVersion[version]); matches != nil {
			p.takeOver(version, matches)
			return true
		}
	}
	return false
}

// readStoredCell returns nil for a folder that is no intact cell.
func readStoredCell(dir string) *storedCell {
	s, id := readSeal(dir)
	if s == nil {
		return nil
	}
	c := &storedCell{identity: *id, id: s.ID, key: s.Key}
	if f := study.StoredFile(dir, &rundir.Run{Dir: dir}); f != nil {
		c.fingerprint = f.Fingerprint()
	}
	return c
}

// match returns a cell for each task, or nil if one has none.
func (p *Plan) match(cells map[runName][]*storedCell) []*storedCell {
	matches := make([]*storedCell, len(p.tasks))
	for i, t := range p.tasks {
		m := p.manifest(t)
		for _, c := range cells[runName{m.Label, m.Policy, p.study.Keep, m.Seed}] {
			if !c.answers(t) {
				continue
			}
			if matches[i] == nil || len(c.otherDefaults(&m)) < len(matches[i].otherDefaults(&m)) {
				matches[i] = c
			}
		}
		if matches[i] == nil {
			return nil
		}
	}
	return matches
}

// answers reports whether the cell has the task's scenario, inputs and stated parameters.
func (c *storedCell) answers(t *task) bool {
	for name, value := range t.variant.policies[t.choice].Params {
		if c.Manifest.Parameters[name] != value {
			return false
		}
	}
	planned := &t.variant.manifest
	if c.fingerprint == "" {
		return c.Manifest.Scenario.Hash == planned.Scenario.Hash
	}
	return (c.hasScenarioOf(t.variant) || c.lacksResize(t)) && slices.Equal(c.Manifest.Inputs, planned.Inputs)
}

// hasScenarioOf also accepts a scenario without the reference that it took from the base, as the releases stored it.
func (c *storedCell) hasScenarioOf(v *variant) bool {
	if c.fingerprint == v.standalone || c.fingerprint == v.fingerprint {
		return true
	}
	isCorrected := v.assumptions.Has(notice.ResizedKinds) || v.assumptions.Has(notice.AddedRacks)
	return !isCorrected && slices.Contains(v.asReleased(), c.fingerprint)
}

// lacksResize reports whether the cell has the task's size in the spelling of a release, with which the nodes, the uplinks,
// the quotas and made-up jobs may be others than the task's.
func (c *storedCell) lacksResize(t *task) bool {
	v := t.variant
	return !c.hasScenarioOf(v) && slices.Contains(slices.Concat(v.asWritten, v.asReleased()), c.fingerprint)
}

// otherDefaults lists the parameters in which the cell differs from a planned run, as name=value.
func (c *storedCell) otherDefaults(planned *rundir.Manifest) (differing []string) {
	for _, name := range slices.Sorted(maps.Keys(c.Manifest.Parameters)) {
		stored := c.Manifest.Parameters[name]
		if today, known := planned.Parameters[name]; known && today != stored {
			differing = append(differing, fmt.Sprintf("%s=%q", name, stored))
		}
	}
	return differing
}

// takeOver gives each task the identity of its cell.
func (p *Plan) takeOver(version string, cells []*storedCell) {
	p.assumptions = notice.List{}
	p.warnings.Add(notice.Warning("other-version", "gangplan %s ran these cells; this version may give other results", version))
	lacksResize := false
	for i, t := range p.tasks {
		planned := p.manifest(t)
		for _, setting := range cells[i].otherDefaults(&planned) {
			p.warnings.Add(notice.Warning("other-default", "%s ran with %s, which is not this version's default", planned.Label, setting))
		}
		p.assumptions.Add(notice.Parse(cells[i].Manifest.Assumptions...)...)
		t.id, t.key = cells[i].id, cells[i].key
		lacksResize = lacksResize || cells[i].lacksResize(t)
	}

	// The roles are those of this version's scenarios, and so would be any estimate of a size.
	if lacksResize {
		p.targets = nil
		p.warnings.Add(notice.Warning("other-version", "these cells do not scale nodes, quotas and made-up jobs as this version does, so no size is named: run the sweep again"))
		for i := range p.Axes {
			p.Axes[i].Role = ""
		}
	}
	p.version = version
}
