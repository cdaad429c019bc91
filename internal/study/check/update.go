package check

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/gate"
)

const stagePrefix = ".gangplan-update-"

// update rewrites the baselines. It stages all files first, so each is replaced atomically.
func (c *corpus) update(ctx context.Context, o Options) (g *gate.Report, err error) {
	for _, e := range c.entries {
		if err := staging.Check(c.dir, e.name+baselineSuffix, e.name+recordSuffix); err != nil {
			return nil, err
		}
	}
	s, err := newStage(c.dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.folder.Remove()) }()
	if err := c.simulate(ctx, o); err != nil {
		return nil, err
	}
	g = &gate.Report{Version: o.Version, Corpus: filepath.ToSlash(c.dir), Updated: true, Passed: true}
	for _, e := range c.entries {
		row, err := e.update(s, o.Version)
		if err != nil {
			return nil, err
		}
		g.Scenarios = append(g.Scenarios, row)
	}
	for _, name := range c.orphans {
		s.obsolete = append(s.obsolete, name+baselineSuffix, name+recordSuffix)
		g.Scenarios = append(g.Scenarios, gate.Scenario{Name: name, File: filepath.ToSlash(filepath.Join(c.dir, name+baselineSuffix)), Baseline: "removed"})
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return g, s.publish(c.dir)
}

// update stages a scenario's changed files and reports the changes.
func (e *entry) update(s *stage, version string) (gate.Scenario, error) {
	next := newBaseline(e, version)
	g := gate.Scenario{Name: e.name, File: filepath.ToSlash(e.file), Baseline: e.updateStatus(next), Notices: e.notices()}
	if problem := e.problem(); problem != "" {
		if g.Fresh = true; e.baseline != nil {
			g.Notes = append(g.Notes, problem)
		}
		e.baseline = nil
	}
	g.Policies = e.comparePolicies()
	e.warnOfUpdate(&g)
	if g.Baseline == unchanged {
		return g, nil
	}
	if err := s.add(e.sibling(recordSuffix), e.pack()); err != nil {
		return g, err
	}
	return g, s.add(e.sibling(baselineSuffix), next.write(e.name))
}

// warnOfUpdate names what the new baseline accepts, although it may be a mistake.
func (e *entry) warnOfUpdate(g *gate.Scenario) {
	if e.manifests != nil {
		g.NamedOutages = e.manifests.Outages(nil)
	}
	for i := range e.policies {
		if p := &e.policies[i]; e.isUntested(p) {
			g.Policies[i].Untested = true
			g.Notes = append(g.Notes, untestedText(p))
		}
	}
}

const unchanged = "unchanged"

// updateStatus describes the effect on the baseline. A new gangplan version alone has none.
func (e *entry) updateStatus(next *baseline) string {
	if e.baseline == nil {
		return "new"
	}
	old := *e.baseline
	old.Version = next.Version
	switch {
	case !bytes.Equal(old.write(e.name), next.write(e.name)):
		return "rewritten"
	case e.recordProblem() != "":
		return "unchanged, transitions file rewritten"
	}
	return unchanged
}

func (e *entry) pack() []byte {
	var logs []runLog
	for i := range e.policies {
		for k, r := range e.policies[i].runs {
			logs = append(logs, runLog{e.policies[i].Label, e.seeds[k], r.log, r.replayLogs()})
		}
	}
	return packLogs(logs)
}

// stage holds new files until they are published.
type stage struct {
	folder   *staging.Folder
	files    []string // in publishing order
	obsolete []string // removed after publishing
}

// newStage also removes staging directories left by killed updates.
func newStage(dir string) (*stage, error) {
	if err := staging.Prune(dir, stagePrefix); err != nil {
		return nil, err
	}
	beside, err := staging.New(dir, stagePrefix)
	return &stage{folder: beside}, err
}

func (s *stage) add(file string, content []byte) error {
	name := filepath.Base(file)
	f, err := os.OpenFile(filepath.Join(s.folder.Path, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return s.folder.Named(file, err)
	}
	_, err = f.Write(content)
	s.files = append(s.files, name)
	return s.folder.Named(file, errors.Join(err, f.Sync(), f.Close()))
}

// publish moves a scenario's transitions before its baseline: after a crash in between, the
// mismatch is detected and affects no verdict.
func (s *stage) publish(dir string) error {
	defer staging.Hold()()
	if err := staging.Publish(s.folder.Path, dir, s.files...); err != nil {
		return err
	}
	return staging.Remove(dir, s.obsolete...)
}
