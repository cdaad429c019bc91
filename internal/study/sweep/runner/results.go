package runner

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/topology"
)

// uncalledInAll takes the notes on uncalled hooks of each cell, and keeps those that all cells of their policy have.
// An axis may well switch off what a hook acts on.
func uncalledInAll(cells []sweep.Cell, uncalled []notice.List) (notes notice.List) {
	positions := lists.Order(len(cells), func(i int) int { return i })
	for _, ofPolicy := range lists.GroupBy(positions, func(i int) string { return cells[i].Policy }) {
		ofCells := lists.Map(ofPolicy, func(i int) notice.List { return uncalled[i] })
		notes.Add(study.UncalledInAll(ofCells)...)
	}
	return notes
}

// stagePrefix begins the name of the temporary folder in which Finish writes the results.
const stagePrefix = ".results-"

// Finish assembles the results from the cell directories, which must all exist. It reads at most
// parallel of them at a time.
func (p *Plan) Finish(ctx context.Context, dir string, parallel int) (*sweep.Sweep, error) {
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
	onCopies, err := p.copyNotes(ctx, s)
	if err != nil {
		return nil, err
	}
	s.Warnings.Add(onCopies...)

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
	finding, err := s.Finding(s.AllCells())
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
	if err := s.WriteResults(stage.Path, finding); err != nil {
		return nil, stage.Named(dir, err)
	}
	if err := p.claimFolder(dir); err != nil {
		return nil, err
	}
	return s, stage.Named(dir, publishResults(stage.Path, dir))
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
func (p *Plan) produces(s *sweep.Sweep) bool {
	own := p.index()
	asPlanned := func(of *sweep.Sweep) sweep.Sweep {
		today := file.Or(of.Today, sweep.Today{})
		return sweep.Sweep{Name: of.Name, Version: of.Version, Axes: of.Axes, Shown: of.Shown, Targets: of.Targets,
			Today: &sweep.Today{GPUs: today.GPUs, GPUsByModel: today.GPUsByModel, Nodes: today.Nodes, Policy: today.Policy, Source: today.Source, At: today.At}}
	}
	isCell := func(planned plannedCell, c sweep.Cell) bool {
		return planned.task.id == c.ID && slices.Equal(planned.at, c.At)
	}
	beforeRuns := func(warnings notice.List) []string {
		return record.WithoutPurchaseNotes(warnings).Without(keptBacklog, notice.NoRecord, notice.ShortLog, notice.PoorMatch, notice.UnexplainedWaits, notice.DoubtfulLoad, notice.OtherStart, notice.UncalledHook,
			notice.LeverToday, notice.LargeLeverToday, notice.RealWait, notice.BatchAnswer, notice.Untried, notice.HasFairShare, notice.NoTimeLimits, notice.CopiesOverstate).Strings()
	}

	sameNotes := slices.Equal(own.Assumptions.Strings(), s.Assumptions.Strings()) && slices.Equal(beforeRuns(own.Warnings), beforeRuns(s.Warnings))
	return sameNotes && slices.EqualFunc(p.cells, s.Cells, isCell) && reflect.DeepEqual(asPlanned(own), asPlanned(s))
}

// index returns the parts of the index that are known before any run.
func (p *Plan) index() *sweep.Sweep {
	return &sweep.Sweep{APIVersion: sweep.APIVersion, Kind: sweep.IndexKind, Name: p.Name(), Version: p.version, Axes: p.Axes, Shown: p.shown(), Today: p.today, Targets: p.targets,
		Question: p.question, Assumptions: p.assumptions, Warnings: p.warnings, Cells: make([]sweep.Cell, len(p.cells))}
}

// gather makes the index from the cells' folders.
func (p *Plan) gather(ctx context.Context, dir string, parallel int) (*sweep.Sweep, error) {
	s := p.index()
	if p.today != nil {
		s.Today = new(*p.today) // the plan keeps its own
	}
	summaries := make([]*metrics.Summary, len(p.cells))
	untils := make([]int64, len(p.cells))
	uncalled := make([]notice.List, len(p.cells))
	err := study.Each(ctx, len(p.cells), parallel, func(_ context.Context, i int) error {
		c := &p.cells[i]
		run, err := rundir.Open(filepath.Join(dir, sweep.CellsDir, c.task.id))
		if err != nil {
			return err
		}
		summary := run.Summary
		s.Cells[i] = sweep.Cell{ID: c.task.id, At: c.at, Values: c.values, Policy: summary.Policy, Seed: summary.Seed,
			Digest: summary.Digest, EndSeconds: summary.EndSeconds, Verdicts: len(summary.Verdicts), Dir: run.Dir,
			Nodes: c.task.variant.nodes}
		s.Cells[i].KeepRun(summary.Run)
		s.Cells[i].Stopped = c.task.variant.isHopeless && sweep.DeactivatesJobs(summary.Metrics)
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
		s.Cells[i].Means = s.Cells[i].MeansOfReplays()
	}
	if len(p.study.Metrics) == 0 {
		s.Shown = sweep.StoredDefaultMetrics(s.Cells[0].Metrics)
	}
	return s, s.Resolve(s.Shown...)
}

func (p *Plan) shown() []string {
	if len(p.study.Metrics) > 0 {
		return p.study.Metrics
	}
	return sweep.DefaultMetrics
}

// Name returns the name of the study, or that of its scenario.
func (p *Plan) Name() string { return cmp.Or(p.study.Name, p.study.Base.Name) }
