package runner

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// CheckMetrics fails if a name is that of a queue or tenant which no scenario of the study has.
func (p *Plan) CheckMetrics(names []string) error {
	groups := lists.Map(p.variants, func(v *variant) metrics.GroupNames { return v.groups })
	return metrics.CheckGroups(names, groups)
}

// Plan lists a study's runs and their ids. It depends only on the input files and the version.
type Plan struct {
	Axes []sweep.Axis

	study      *matrix.Study
	evaluator  *study.Evaluator
	version    string
	cells      []plannedCell // in the order of the study
	tasks      []*task       // distinct runs, the most expensive first
	variants   []*variant    // the distinct scenarios
	today      *sweep.Today
	log        record.Reference // of the scenario as written
	acceptLoad bool             // see AcceptLoad
	question   sweep.Question
	targets    []string // see SetTargets

	sources []staging.File // see SaveWithResults

	assumptions, warnings notice.List
}

// plannedCell maps axis values to a run. Cells with equivalent values share one.
type plannedCell struct {
	at     []int
	values []string
	task   *task
}

// task is one distinct run.
type task struct {
	id      string
	key     json.RawMessage // hashed to give the id
	variant *variant
	choice  int // index into the variant's policies
	seed    uint64
	cell    string // the task's first cell, for messages

	shortName    string // of that cell, for the status line
	hasPackedRun bool
	sealVersion  string // the apiVersion of its seal
}

// NewPlan resolves a study's scenarios, at most parallel at a time, and assigns run ids for a
// gangplan version. It returns the error of the first invalid scenario.
func NewPlan(ctx context.Context, s *matrix.Study, version string, parallel int) (*Plan, error) {
	return NewPlanOn(ctx, nil, s, version, parallel)
}

// NewPlanOn is NewPlan for a study of a site, whose reading of the log and whose calibrations it shares. site may be nil.
func NewPlanOn(ctx context.Context, site *study.Evaluator, s *matrix.Study, version string, parallel int) (*Plan, error) {
	version, err := exactVersion(version)
	if err != nil {
		return nil, err
	}
	if err := spellOutUplinks(s); err != nil {
		return nil, err
	}

	p := &Plan{study: s, version: version, evaluator: &study.Evaluator{Base: s.Base, Dir: s.Dir}}
	if site != nil {
		p.evaluator = site.On(s.Base)
		p.evaluator.WhatIf = nil // see SetWhatIf
	}
	for i := range s.Axes {
		p.Axes = append(p.Axes, newAxis(&s.Axes[i]))
	}
	of := p.group()
	if err := study.Each(ctx, len(p.variants), parallel, func(_ context.Context, i int) error {
		return p.variants[i].describe(p.evaluator)
	}); err != nil {
		return nil, err
	}
	if err := p.givePoolsSameQuotas(); err != nil {
		return nil, err
	}
	if err := p.CheckMetrics(s.Metrics); err != nil {
		return nil, err
	}
	if err := p.checkAxesAreUsed(); err != nil {
		return nil, err
	}
	p.assignRoles(of)
	p.assumptions, p.warnings = notice.List{}, notice.List{}
	for _, v := range p.variants {
		p.assumptions.Add(v.assumptions...)
		p.warnings.Add(v.warnings...)
	}
	if err := p.addCells(of); err != nil {
		return nil, err
	}
	p.today = p.findToday()
	p.sort()
	return p, nil
}

// sort puts expensive runs first, which avoids stragglers and balances round-robin shards.
func (p *Plan) sort() {
	slices.SortStableFunc(p.tasks, func(a, b *task) int { return cmp.Compare(b.variant.cost, a.variant.cost) })
}

func newAxis(of *matrix.Axis) sweep.Axis {
	a := sweep.Axis{Name: of.Name, Paths: of.Paths, Unit: of.Unit}
	for _, p := range of.Points {
		a.Values = append(a.Values, p.Label)
		if p.Numeric {
			a.Numbers = append(a.Numbers, p.Number)
		}
	}
	if len(a.Numbers) < len(a.Values) {
		a.Numbers = nil
	}
	return a
}

// group returns each cell's variant. Cells that differ only in policy and seed share one.
func (p *Plan) group() []*variant {
	known := map[string]*variant{}
	var of []*variant
	for _, at := range p.study.Cells() {
		var set []file.Override
		key := ""
		for a, k := range at {
			switch axis := &p.Axes[a]; {
			case axis.Sets(sweep.PolicyPath):
				set = append(set, allPolicies(&p.study.Axes[a]))
			case !axis.Sets(sweep.SeedPath):
				set = append(set, p.study.Axes[a].Points[k].Set...)
				key += fmt.Sprint(k, " ")
			}
		}
		if known[key] == nil {
			known[key] = &variant{set: set}
			p.variants = append(p.variants, known[key])
		}
		of = append(of, known[key])
	}
	return of
}

// allPolicies sets all values of the policy axis at once, so that their runs share the jobs.
func allPolicies(axis *matrix.Axis) file.Override {
	var list []file.Override
	for _, point := range axis.Points {
		list = append(list, point.Set...)
	}
	return file.Join(list)
}

func (p *Plan) addCells(of []*variant) error {
	tasks := map[string]*task{}
	hasPackedRows := p.hasPackedRows()
	var varying []int
	for a, axis := range p.Axes {
		if len(axis.Values) > 1 {
			varying = append(varying, a)
		}
	}

	for i, at := range p.study.Cells() {
		c := plannedCell{at: at, values: make([]string, len(at))}
		t := &task{variant: of[i], seed: of[i].seed}
		for a, k := range at {
			c.values[a] = p.Axes[a].Values[k]
			switch axis := &p.Axes[a]; {
			case axis.Sets(sweep.PolicyPath):
				t.choice = k
			case axis.Sets(sweep.SeedPath):
				seed, err := seedOf(&p.study.Axes[a].Points[k], t.seed)
				if err != nil {
					return err
				}
				t.seed = seed
			}
		}
		t.cell = p.describe(&c)
		t.shortName = text.OneLine(sweep.WrittenName(p.Axes, c.values, varying))
		t.hasPackedRun = hasPackedRows && t.variant.policies[t.choice].Placement() == "spreads"
		p.identify(t)
		if tasks[t.id] == nil {
			tasks[t.id] = t
			p.tasks = append(p.tasks, t)
		}
		c.task = tasks[t.id]
		p.cells = append(p.cells, c)
	}
	return nil
}

// seedOf returns the seed that a value of an axis of seeds sets. A named value may set none.
func seedOf(point *matrix.Point, otherwise uint64) (uint64, error) {
	if len(point.Set) == 0 {
		return otherwise, nil
	}
	given := point.Set[0].Value
	seed, err := strconv.ParseUint(given.Node.Value, 10, 64)
	if err != nil {
		return 0, decode.Errorf(given.Origin, given.Node.Line, given.Node.Column, sweep.SeedPath, "%s: expected a whole number such as 1", decode.Quote(given.String()))
	}
	return seed, nil
}

// describe names a cell by its values.
func (p *Plan) describe(c *plannedCell) string {
	var names []string
	for a := range p.Axes {
		names = append(names, p.Axes[a].Name+" "+c.values[a])
	}
	return strings.Join(names, ", ")
}

// identity holds every input that determines a cell's results.
type identity struct {
	Format   int             `json:"format"`   // of the folder
	Manifest rundir.Manifest `json:"manifest"` // without its notes
	Notes    []notice.Code   `json:"notes"`    // so that other words make no cell invalid
	Scenario string          `json:"scenario"` // its fingerprint, in addition to the manifest's hash
	Keep     string          `json:"keep"`
	// Today is the scheduler whose row the cell has beside its own policy.
	Today string `json:"today,omitempty"`
	// HasPackedRun says that the cell also has its policy with packing.
	HasPackedRun bool `json:"packed,omitempty"`
}

// folderFormat must change whenever the same run would write different files.
const folderFormat = 1

func (p *Plan) identify(t *task) {
	m := p.manifest(t)
	codes := lists.Map(m.Findings, func(n notice.Note) notice.Code { return n.Code })
	m.Assumptions, m.Findings = nil, nil
	key := []byte(tableprint.MustMarshal(identity{folderFormat, m, codes, t.variant.fingerprint, p.study.Keep, t.todayInCell(), t.hasPackedRun}))
	t.id, t.key, t.sealVersion = idOf(key), key, sweep.APIVersion
}

// todayInCell returns the label of today's scheduler, if the cell of the task has the rows of other policies. It returns ""
// otherwise.
func (t *task) todayInCell() string {
	if t.variant.policies[t.choice].Label != t.variant.stepsOwner {
		return ""
	}
	return t.variant.today
}

func idOf(key []byte) string {
	return staging.Checksum(key)[:sweep.CellIDDigits]
}

// manifest returns the manifest fields that are known before the run.
func (p *Plan) manifest(t *task) rundir.Manifest {
	m := t.variant.manifest
	policy := t.variant.policies[t.choice]
	m.Version, m.Seed, m.Label, m.Policy = p.version, t.seed, policy.Label, policy.Name
	m.Parameters = policy.Declaration.Complete(policy.Params)
	return m
}

// defaultShards exceeds the typical number of machines, so that one slow machine delays little.
const defaultShards = 8

// Shards validates a requested shard count, or returns the default for 0.
func (p *Plan) Shards(requested int) (int, error) {
	switch {
	case requested == 0:
		return min(defaultShards, len(p.tasks)), nil
	case requested < 1 || requested > len(p.tasks):
		return 0, fmt.Errorf("%d: expected 1 to %d, the number of runs", requested, len(p.tasks))
	}
	return requested, nil
}

// Cells lists the cells with their ids and the shards in which they are run.
func (p *Plan) Cells(shards int) *tableprint.Grid {
	shardOf := map[*task]int{}
	for i, t := range p.tasks {
		shardOf[t] = i % shards
	}
	g := &tableprint.Grid{Title: fmt.Sprintf("%s, %s in %s", text.Count(len(p.cells), "cell"), text.Count(len(p.tasks), "run"), text.Count(shards, "shard")), Words: len(p.Axes) + 1}
	for i := range p.Axes {
		g.Header = append(g.Header, p.Axes[i].Name)
	}
	g.Header = append(g.Header, "cell", "shard")
	for i := range p.cells {
		c := &p.cells[i]
		g.Rows = append(g.Rows, append(slices.Clone(c.values), c.task.id, fmt.Sprintf("%d/%d", shardOf[c.task], shards)))
	}
	return g
}

// Inputs returns the folder at which the scenario's paths start, and the files that runs read.
func (p *Plan) Inputs() (dir string, files []rundir.Input) {
	for _, v := range p.variants {
		files = append(files, v.manifest.Inputs...)
	}
	return p.study.Dir, files
}

// Ask sets the Question of the results.
func (p *Plan) Ask(q sweep.Question) { p.question = q }
