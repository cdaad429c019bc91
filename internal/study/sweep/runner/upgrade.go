package runner

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// A cell's id hashes the version that ran it, so the cells of another version never have the ids
// of today's plan. This file matches them with the plan's runs by their content instead.

// storedCell is a cell that another version of gangplan wrote.
type storedCell struct {
	identity
	seal    *seal
	assumed notice.List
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
	if len(byVersion) == 0 {
		return false
	}

	spellings := map[*variant]spellings{}
	for _, v := range p.variants {
		spellings[v] = spellingsOf(p.evaluator, v)
	}
	for _, version := range slices.Backward(slices.Sorted(maps.Keys(byVersion))) {
		if matches := p.match(byVersion[version], spellings); matches != nil {
			p.takeOver(version, matches, spellings)
			return true
		}
	}
	return false
}

// readStoredCell reads the cell in a folder. It returns nil if the folder has no intact cell.
func readStoredCell(dir string) *storedCell {
	s, id := readSeal(dir)
	if s == nil {
		return nil
	}
	m, damaged := rundir.ReadManifest(dir)
	if damaged != nil {
		return nil
	}
	c := &storedCell{identity: *id, seal: s, assumed: m.Assumed()}
	if f := study.StoredFile(dir, &rundir.Run{Dir: dir}); f != nil {
		c.fingerprint = fingerprintOf(f)
	}
	return c
}

// match returns a cell for each task, or nil if one has none.
func (p *Plan) match(cells map[runName][]*storedCell, spellings map[*variant]spellings) []*storedCell {
	matches := make([]*storedCell, len(p.tasks))
	for i, t := range p.tasks {
		m := p.manifest(t)
		for _, c := range cells[runName{m.Label, m.Policy, p.study.Keep, m.Seed}] {
			if !c.answers(t, spellings[t.variant]) {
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
func (c *storedCell) answers(t *task, s spellings) bool {
	for name, value := range t.variant.policies[t.choice].Params {
		if c.Manifest.Parameters[name] != value {
			return false
		}
	}
	planned := &t.variant.manifest
	if c.fingerprint == "" {
		return c.Manifest.Scenario.Hash == planned.Scenario.Hash
	}
	return slices.Contains(slices.Concat(s.same, s.unresized), c.fingerprint) && slices.Equal(c.Manifest.Inputs, planned.Inputs)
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
func (p *Plan) takeOver(version string, cells []*storedCell, spellings map[*variant]spellings) {
	p.assumptions = notice.List{}
	p.warnings.Add(notice.Warning("other-version", "gangplan %s ran these cells; this version may give other results", version))
	lacksResize := false
	for i, t := range p.tasks {
		planned := p.manifest(t)
		for _, setting := range cells[i].otherDefaults(&planned) {
			p.warnings.Add(notice.Warning("other-default", "%s ran with %s, which is not this version's default", planned.Label, setting))
		}
		p.assumptions.Add(cells[i].assumed...)
		t.id, t.key, t.sealVersion = cells[i].seal.ID, cells[i].seal.Key, cells[i].seal.APIVersion
		lacksResize = lacksResize || cells[i].lacksResize(spellings[t.variant])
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

// spellings are the fingerprints with which a release may have stored the scenario of a variant.
type spellings struct {
	same []string
	// unresized have its size, but their nodes, uplinks, quotas and made-up jobs may be others.
	unresized []string
}

// spellingsOf allows for another guess of the network, both in the base of the sweep and in the variant itself.
func spellingsOf(today *study.Evaluator, v *variant) (s spellings) {
	bases := slices.Concat([]*file.File{today.Base}, basesOfEighteenth(today.Base, v.set))
	for _, network := range scenario.FormerNetworks(today.Base) {
		if former, invalid := today.Base.With(network...); invalid == nil {
			bases = append(bases, former)
		}
	}

	for _, base := range bases {
		e := today.On(base)
		set := scenario.WithGuessedUplinks(base, scenario.WithGuessedNetwork(base, v.set, e.Dir), e.Dir)
		if f, invalid := base.Vary(set...); invalid == nil {
			s.same = append(s.same, fingerprintsOf(f)...)
			for _, network := range scenario.FormerNetworks(f) {
				if former, invalid := base.Vary(slices.Concat(set, network)...); invalid == nil {
					s.same = append(s.same, fingerprintsOf(former)...)
				}
			}
		}

		// Releases up to 0.8 resized only for a number of nodes.
		s.unresized = append(s.unresized, fingerprintsWith(e, v.written)...)

		ofNinth := fingerprintsOfNinth(e, v.written)
		if isCorrected := v.assumptions.Has(notice.ResizedKinds) || v.assumptions.Has(notice.AddedRacks); isCorrected {
			s.unresized = append(s.unresized, ofNinth...)
		} else {
			s.same = append(s.same, ofNinth...)
		}
	}
	return s
}

// basesOfEighteenth returns the bases from which release 0.18 and earlier ones made the cell of some overrides, if those differ from
// today's base. An axis of ratios removed the guessed flows, and an axis of rules replaced the generated rules too.
func basesOfEighteenth(base *file.File, set []file.Override) []*file.File {
	former, invalid := base, error(nil)
	if slices.ContainsFunc(set, func(o file.Override) bool { return file.IsRatio(o.Path.String()) }) {
		former, invalid = former.WithoutGuessedFlows()
	}
	if invalid == nil && slices.ContainsFunc(set, func(o file.Override) bool { return o.Path.String() == file.RulesPath }) {
		former, invalid = record.With(former, file.RulesPath, file.BlockOrNull(file.Unmarked(base.Workload.Rules)))
	}
	if invalid != nil || former == base {
		return nil
	}
	return []*file.File{former}
}

func (c *storedCell) lacksResize(s spellings) bool {
	return slices.Contains(s.unresized, c.fingerprint) && !slices.Contains(s.same, c.fingerprint)
}

// fingerprintOf leaves out the facts and the remarks. The releases stored only some of those, and every guess is in its field too.
func fingerprintOf(f *file.File) string {
	bare := *f
	bare.Facts, bare.Assumed = nil, nil
	return bare.Fingerprint()
}

// fingerprintsOf also has that without the reference which a scenario took from the base, as some releases stored it.
func fingerprintsOf(f *file.File) []string {
	return []string{fingerprintOf(f), fingerprintOf(f.Standalone())}
}

// fingerprintsWith returns those of the base with some overrides, or nil if it is invalid.
func fingerprintsWith(e *study.Evaluator, set []file.Override) []string {
	f, invalid := e.Base.Vary(scenario.WithGuessedNetwork(e.Base, set, e.Dir)...)
	if invalid != nil {
		return nil
	}
	return fingerprintsOf(f)
}

// fingerprintsOfNinth is fingerprintsWith for a size as release 0.9 spelled it.
func fingerprintsOfNinth(e *study.Evaluator, set []file.Override) []string {
	r := &resizing{Evaluator: e, set: slices.Clone(set)}
	ofNodes := func(listed *scenario.Scenario, nodes int) []string {
		if nodes > listed.Nodes() && e.Base.Scale.Cluster == 0 && grewWithinRack(listed) {
			return []string{sweep.HostsField, strconv.Itoa(nodes)}
		}
		return asFactor(listed, nodes)
	}
	if invalid := r.rewrite(asFactor, ofNodes); invalid != nil {
		return nil
	}
	return fingerprintsWith(e, r.set)
}

func asFactor(listed *scenario.Scenario, nodes int) []string {
	return []string{sweep.FactorField, strconv.FormatFloat(float64(nodes)/float64(listed.Nodes()), 'f', -1, 64)}
}

func grewWithinRack(s *scenario.Scenario) bool {
	f := s.Parsed()
	shape := f.Cluster.Synthetic
	isOnePlainRack := shape != nil && shape.Counts["hosts"] == s.Nodes() && shape.NVLinkHosts <= 1
	hasShares := f.IsNewCluster() && f.Scale.BaseGPUs != 0
	refersToSize := f.Workload.Synthetic != nil && !f.IsNewCluster() || f.Scale.GrowsQuotas() && !hasShares
	return isOnePlainRack && !refersToSize
}
