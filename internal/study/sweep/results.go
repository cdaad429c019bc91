package sweep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/topology"
)

// The results of a sweep, beside its index.
const (
	runsFile = "runs.parquet" // a row per cell
	rowsFile = "rows.parquet" // the rows of the answer, with those that have the recommended changes
	dataDir  = "data"         // the tables of all cells, by the values of their axes

	StudyFile = "study.yaml" // written by the command for the sweep of a log

	PlotsDir = "plots" // written by package plots; removed with outdated results

	stagePrefix = ".results-"
)

// Finish assembles the results from the cell directories, which must all exist. It reads at most
// parallel of them at a time.
func (p *Plan) Finish(ctx context.Context, dir string, parallel int) (*Sweep, error) {
	s, err := p.gather(ctx, dir, parallel)
	if err != nil {
		return nil, err
	}
	s.WhatIf = p.sharedWhatIf(s)
	s.LookBack = record.LookBack(p.evaluator)
	if err := p.matchLog(ctx, s); err != nil {
		return nil, err
	}
	if err := p.checkToday(ctx, s); err != nil {
		return nil, err
	}

	choice, onChoice, err := p.recommend(ctx, s, parallel)
	if err != nil {
		return nil, err
	}
	s.Warnings.Add(onChoice...)

	if err := p.estimate(ctx, s, choice, parallel); err != nil {
		return nil, err
	}
	if err := p.checkUplinks(ctx, s); err != nil {
		return nil, err
	}
	if err := p.indexPackedRuns(ctx, s); err != nil {
		return nil, err
	}
	onPurchase, err := p.purchaseNotes(ctx, s)
	if err != nil {
		return nil, err
	}
	s.Warnings.Add(onPurchase...)
	s.Warnings.Add(p.tierNotes(s)...)
	s.Warnings.Add(p.uncheckedNotes()...)
	onPeriods, err := p.hardPeriodNotes()
	if err != nil {
		return nil, err
	}
	s.Warnings.Add(onPeriods...)

	if err := p.runBaseline(ctx, s); err != nil {
		return nil, err
	}
	if err := p.measureOutages(ctx, s); err != nil {
		return nil, err
	}
	if err := p.addRecommendedDemand(ctx, s, choice); err != nil {
		return nil, err
	}
	if err := p.addPackedDemand(ctx, s); err != nil {
		return nil, err
	}
	finding, err := s.Finding(s.cells())
	if err != nil {
		return nil, err
	}
	if err := staging.Prune(dir, stagePrefix); err != nil {
		return nil, err
	}
	defer staging.Hold()()
	stage, err := staging.New(dir, stagePrefix)
	if err != nil {
		return nil, err
	}
	defer stage.Remove()
	if err := s.fill(stage.Path, finding); err != nil {
		return nil, stage.Named(dir, err)
	}
	if err := p.claimFolder(dir); err != nil {
		return nil, err
	}
	return s, stage.Named(dir, publishResults(stage.Path, dir))
}

func (s *Sweep) fill(dir string, finding *Finding) error {
	if err := s.writeRuns(filepath.Join(dir, runsFile)); err != nil {
		return err
	}
	if err := s.writeRows(filepath.Join(dir, rowsFile), finding.Answer.Result()); err != nil {
		return err
	}
	if err := s.layOut(filepath.Join(dir, dataDir)); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(dir, indexFile))
	if err != nil {
		return err
	}
	// It is synced, so that a published index is always complete.
	return errors.Join(s.writeJSON(f, finding), f.Sync(), f.Close())
}

// Bytes that the results take for each cell: its metrics alone, and all that assembling them needs.
var leastPerCell = int64(len(metrics.All())) * int64(reflect.TypeFor[metrics.Value]().Size())

const bytesPerCell = 16_000

// checkMemory refuses a study whose results cannot be assembled, before time is spent on its runs.
func (p *Plan) checkMemory() error {
	cells := int64(len(p.cells))
	return memory.CheckInput("a sweep of "+text.Count(len(p.cells), "cell"), cells*leastPerCell, cells*bytesPerCell)
}

// produces reports whether s is the result of this plan. It compares only what is known before the runs. The Question is none of
// that, since a shard need not repeat its flags.
func (p *Plan) produces(s *Sweep) bool {
	own := p.index()
	asPlanned := func(of *Sweep) Sweep {
		today := file.Or(of.Today, Today{})
		return Sweep{Name: of.Name, Version: of.Version, Axes: of.Axes, Shown: of.Shown, Targets: of.Targets,
			Today: &Today{GPUs: today.GPUs, GPUsByModel: today.GPUsByModel, Nodes: today.Nodes, Policy: today.Policy, Source: today.Source, At: today.At}}
	}
	isCell := func(planned plannedCell, c Cell) bool {
		return planned.task.id == c.ID && slices.Equal(planned.at, c.At)
	}
	beforeRuns := func(warnings notice.List) []string {
		return record.WithoutPurchaseNotes(warnings).Without(keptBacklog, notice.NoRecord, notice.ShortLog, notice.PoorMatch, notice.UnexplainedWaits, notice.DoubtfulLoad, notice.OtherStart, notice.UncalledHook,
			notice.LeverToday, notice.LargeLeverToday, notice.RealWait, notice.BatchAnswer, notice.Untried, notice.HasFairShare, ranking.NoTimeLimits).Strings()
	}

	sameNotes := slices.Equal(own.Assumptions.Strings(), s.Assumptions.Strings()) && slices.Equal(beforeRuns(own.Warnings), beforeRuns(s.Warnings))
	return sameNotes && slices.EqualFunc(p.cells, s.Cells, isCell) && reflect.DeepEqual(asPlanned(own), asPlanned(s))
}

// index returns the parts of the index that are known before any run.
func (p *Plan) index() *Sweep {
	return &Sweep{APIVersion: apiVersion, Kind: indexKind, Name: p.Name(), Version: p.version, Axes: p.Axes, Shown: p.shown(), Today: p.today, Targets: p.targets,
		Question: p.question, Assumptions: p.assumptions, Warnings: p.warnings, Cells: make([]Cell, len(p.cells))}
}

// gather makes the index from the cells' folders.
func (p *Plan) gather(ctx context.Context, dir string, parallel int) (*Sweep, error) {
	s := p.index()
	if p.today != nil {
		s.Today = new(*p.today) // the plan keeps its own
	}
	summaries := make([]*metrics.Summary, len(p.cells))
	untils := make([]int64, len(p.cells))
	uncalled := make([]notice.List, len(p.cells))
	err := study.Each(ctx, len(p.cells), parallel, func(_ context.Context, i int) error {
		c := &p.cells[i]
		run, err := rundir.Open(filepath.Join(dir, cellsDir, c.task.id))
		if err != nil {
			return err
		}
		summary := run.Summary
		s.Cells[i] = Cell{ID: c.task.id, At: c.at, Values: c.values, Policy: summary.Policy, Seed: summary.Seed,
			Digest: summary.Digest, EndSeconds: summary.EndSeconds, Verdicts: len(summary.Verdicts), Dir: run.Dir,
			Nodes: c.task.variant.nodes, outline: outlineOf(summary.Run)}
		s.Cells[i].Stopped = c.task.variant.isHopeless && deactivatesJobs(summary.Metrics)
		traits := c.task.variant.traits
		s.Cells[i].ExcessQuota = float64(max(0, traits.quotaGPUs-traits.GPUs)) / topology.Milli
		// Until all ends are known, only what Extended reads is kept.
		summary.Run = metrics.Run{Metrics: summary.Metrics, Window: summary.Window}
		summary.Fragmentation, summary.Waiting = nil, nil
		summaries[i], untils[i] = &summary, run.Manifest.UntilNanos
		uncalled[i] = notice.List(run.Manifest.Findings).Only(notice.UncalledHook)
		return nil
	})
	if err != nil {
		return nil, err
	}
	s.Warnings.Add(uncalledInAll(s.Cells, uncalled)...)

	ends := map[int64]int64{} // the latest, by `until`
	for i, summary := range summaries {
		ends[untils[i]] = max(ends[untils[i]], summary.EndNanos)
	}
	for i := range s.Cells {
		values, err := summaries[i].Extended(ends[untils[i]])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", s.Cells[i].Dir, err)
		}
		s.Cells[i].Metrics, summaries[i] = values, nil
		s.Cells[i].Means = s.Cells[i].means()
	}
	if len(p.study.Metrics) == 0 {
		s.Shown = storedDefaults(s.Cells[0].Metrics)
	}
	return s, s.Resolve(s.Shown...)
}

var defaultMetrics = []string{"window.utilisation", "window.unused_gpu_hours", "window.wasted_gpu_hours", "wait.p95_seconds", "jobs.unfinished",
	metrics.JobDelay, metrics.WorkDelay, metrics.UndoneWork}

// storedDefaults returns the default metrics that a cell has. A merged cell can
// lack some, and then the metric of the whole run stands in for that of the window.
func storedDefaults(cell report.Values) (names []string) {
	wholeRun := map[string]string{"window.utilisation": "utilisation", "window.unused_gpu_hours": "gpu_hours.unused"}
	for _, name := range defaultMetrics {
		if cell.Has(name) {
			names = append(names, name)
		} else if wholeRun[name] != "" {
			names = append(names, wholeRun[name])
		}
	}
	return names
}

func (p *Plan) shown() []string {
	if len(p.study.Metrics) > 0 {
		return p.study.Metrics
	}
	return defaultMetrics
}

// Name returns the name of the study, or that of its scenario.
func (p *Plan) Name() string { return cmp.Or(p.study.Name, p.study.Base.Name) }

// writeRuns writes a table with a row per cell: its values, its metrics, and then the figures of its brief.
func (s *Sweep) writeRuns(path string) error {
	columns, put := s.runsTable()
	return s.writeTable(path, columns, put)
}

func (s *Sweep) writeTable(path string, columns []parquet.Column, put func(*parquet.Table) bool) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	err = errors.Join(parquet.StreamParquet(f, columns, [][2]string{{"gangplan.version", s.Version}}, put), f.Close())
	if errors.Is(err, parquet.ErrUnsupported) {
		return os.Remove(path)
	}
	return err
}

func (s *Sweep) runsTable() ([]parquet.Column, func(*parquet.Table) bool) {
	columns := s.axisColumns()
	of := len(columns)
	columns = append(columns,
		parquet.Column{Name: "label", Doc: "policy label", Kind: parquet.String, Dict: true},
		parquet.Column{Name: "random_seed", Doc: "seed of the run", Kind: parquet.String},
		parquet.Column{Name: "cell", Doc: "the folder of the run in cells", Kind: parquet.String},
		parquet.Column{Name: "digest", Doc: "digest of the run", Kind: parquet.String},
		parquet.Column{Name: "end_seconds", Unit: "s", Doc: "the run's own end", Kind: parquet.Float64},
		parquet.Column{Name: "verdicts", Unit: "count", Doc: "verdicts on the run", Kind: parquet.Int64})
	// data_dir keeps its position, so later metrics follow it.
	partitionAt, metricAt := 0, map[string]int{}
	figures := ranking.Columns()
	for _, m := range figures {
		if m.Name == metrics.JobDelay {
			partitionAt = len(columns)
			columns = append(columns, partitionColumn)
		}
		metricAt[m.Name] = len(columns)
		columns = append(columns, parquet.Column{Name: m.Name, Unit: m.Unit, Doc: m.Doc, Kind: parquet.Float64})
	}
	for a := range of {
		if slices.ContainsFunc(columns[of:], func(c parquet.Column) bool { return c.Name == columns[a].Name }) {
			columns[a].Name = "axis." + columns[a].Name
		}
	}
	next := 0
	return columns, func(t *parquet.Table) bool {
		if next == len(s.Cells) {
			return false
		}
		c := &s.Cells[next]
		next++
		s.appendValues(t, c)
		t.AppendString(partitionAt, partition(s.Axes, c.Values))
		t.AppendString(of, c.Policy)
		t.AppendString(of+1, fmt.Sprint(c.Seed))
		t.AppendString(of+2, c.ID)
		t.AppendString(of+3, c.Digest)
		t.AppendFloat64(of+4, c.EndSeconds)
		t.AppendInt64(of+5, int64(c.Verdicts))
		values := slices.Concat(c.Metrics, c.Means)
		for _, m := range figures {
			appendNumber(t, metricAt[m.Name], values, m.Name)
		}
		return true
	}
}

func appendNumber(t *parquet.Table, column int, values metrics.Values, name string) {
	if v, ok := values.Get(name); ok {
		t.AppendFloat64(column, v)
	} else {
		t.AppendNull(column)
	}
}

// axisColumns returns one column per axis, numeric if all its values are.
func (s *Sweep) axisColumns() []parquet.Column {
	var columns []parquet.Column
	for i := range s.Axes {
		a := &s.Axes[i]
		c := parquet.Column{Name: a.Name, Unit: a.Unit, Doc: "axis of the study", Kind: parquet.String, Dict: true}
		if a.Numbers != nil {
			c.Kind, c.Dict = parquet.Float64, false
		}
		columns = append(columns, c)
	}
	return columns
}

func (s *Sweep) appendValues(t *parquet.Table, c *Cell) {
	for a, k := range c.At {
		if s.Axes[a].Numbers != nil {
			t.AppendFloat64(a, s.Axes[a].Numbers[k])
		} else {
			t.AppendString(a, c.Values[a])
		}
	}
}
