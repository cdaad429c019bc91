package check

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// corpus is a folder of scenarios with their baselines.
type corpus struct {
	dir     string
	entries []*entry
	orphans []string // names that have a baseline and no scenario
}

// entry is one scenario with its baseline and results.
type entry struct {
	name, file string
	rules      ruleSet
	options    *Options
	untested   map[string]string // see Options.Load
	scenario   *scenario.Scenario
	configs    []*sim.Config // one for each seed
	seeds      []uint64
	baseline   *baseline // nil if there is none
	record     []runLog
	recordErr  error // set if the transitions file is unusable
	policies   []policy
}

// policy is one policy of a scenario and its runs, one for each seed.
type policy struct {
	scenario.PolicyChoice
	choice study.Choice
	runs   []runResult
}

type runResult struct {
	transitions int
	measured    *report.Run      // nil until it is simulated
	log         sim.Transitions  // for an update
	divergence  *gate.Divergence // set if the digest changed and the baseline's transitions are available

	jobs, baseJobs []compare.Job // for Options.ByOutcome; baseJobs is nil without the baseline's transitions
}

// open reads the named scenarios of a corpus, or all if none is named.
func open(dir string, o *Options) (*corpus, error) {
	only := o.Scenarios
	names, orphans, err := list(dir)
	if err != nil {
		return nil, err
	}
	settings, err := configOf(dir, names)
	if err != nil {
		return nil, err
	}
	c := &corpus{dir: dir}
	if len(only) == 0 {
		only, c.orphans = names, orphans
	}
	for _, name := range only {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("%s: there is no scenario %s%s: expected some of %s", dir, name, scenarioSuffix, text.ListAndHint(name, names))
		}
	}
	for _, name := range names {
		if slices.Contains(only, name) {
			c.entries = append(c.entries, &entry{name: name, file: filepath.Join(dir, name+scenarioSuffix), rules: settings.of(name), options: o})
		}
	}
	return c, c.load()
}

// load reads all scenarios and baselines and collects their validation errors.
func (c *corpus) load() error {
	var problems decode.Errors
	for _, e := range c.entries {
		var some decode.Errors
		if err := e.load(); errors.As(err, &some) {
			problems = append(problems, some...)
		} else if err != nil {
			return err
		}
	}
	if len(problems) > 0 {
		return problems[:min(len(problems), decode.MaxErrors)]
	}
	return nil
}

// list names the scenarios of a folder, and the baselines without one, in order.
func list(dir string) (names, orphans []string, err error) {
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return nil, nil, fmt.Errorf("%s: is a file, expected a folder with scenarios", dir)
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, err
	}
	var baselines []string
	for _, f := range files {
		name := f.Name()
		if f.IsDir() || strings.HasPrefix(name, ".") || name == configFile {
			continue
		}
		if base, ok := strings.CutSuffix(name, baselineSuffix); ok {
			baselines = append(baselines, base)
		} else if base, ok := strings.CutSuffix(name, scenarioSuffix); ok {
			names = append(names, base)
		}
	}
	if len(names) == 0 {
		return nil, nil, fmt.Errorf("%s: contains no scenario: expected files NAME%s", dir, scenarioSuffix)
	}
	for _, b := range baselines {
		// A file that only has the name of a baseline is the user's.
		if !slices.Contains(names, b) && staging.Check(dir, b+baselineSuffix) == nil {
			orphans = append(orphans, b)
		}
	}
	return names, orphans, nil
}

func configOf(dir string, names []string) (*config, error) {
	file := filepath.Join(dir, configFile)
	if _, err := os.Lstat(file); errors.Is(err, fs.ErrNotExist) {
		return &config{}, nil
	}
	return loadConfig(file, names)
}

func (e *entry) sibling(suffix string) string {
	return strings.TrimSuffix(e.file, scenarioSuffix) + suffix
}

// load tolerates an unusable transitions file, which only serves to locate a divergence.
func (e *entry) load() (err error) {
	if e.options.Load != nil {
		e.scenario, e.untested, err = e.options.Load(e.file)
	} else {
		e.scenario, err = scenario.Load(e.file)
	}
	if err != nil {
		return err
	}
	s := e.scenario
	for i := range e.rules.seeds {
		seed := s.Config.Seed + uint64(i)
		other, err := s.WithSeed(seed)
		if err != nil {
			return err
		}
		e.seeds = append(e.seeds, seed)
		e.configs = append(e.configs, other.Config)
	}
	for i, choice := range study.Choices(s) {
		e.policies = append(e.policies, policy{s.Policies[i], choice, make([]runResult, len(e.seeds))})
	}
	if e.baseline, err = loadBaseline(e.sibling(baselineSuffix)); err != nil || e.baseline == nil {
		return err
	}
	e.record, e.recordErr = loadRecord(e.sibling(recordSuffix))
	return nil
}

func loadRecord(file string) ([]runLog, error) {
	b, err := os.ReadFile(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, errors.New("missing")
	case err != nil:
		return nil, err
	}
	return unpackLogs(b)
}

// base returns the baseline's policy with that label, or nil.
func (b *baseline) base(label string) *basePolicy {
	if b == nil {
		return nil
	}
	return lists.Find(b.Policies, func(p *basePolicy) bool { return p.Label == label })
}

func (e *entry) has(label string) bool {
	return slices.ContainsFunc(e.policies, func(p policy) bool { return p.Label == label })
}
