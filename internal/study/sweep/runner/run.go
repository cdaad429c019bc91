package runner

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// Options configure Plan.Run.
type Options struct {
	Dir      string // output directory
	Parallel int    // as in study.Options
	Shard    Shard
	Progress func(Progress) // called at the start and after each run, serially; may be nil
}

// Progress counts the runs of a shard.
type Progress struct {
	Runs   int // total
	Done   int // complete
	Reused int // already stored
	Redone int // stored but damaged
}

// Interrupted is the error of a cancelled sweep. Completed cells are kept.
type Interrupted struct{ Progress }

func (e *Interrupted) Error() string {
	return fmt.Sprintf("interrupted; %d of %s done: repeat the command to resume", e.Done, text.Count(e.Runs, "run"))
}

func (e *Interrupted) Unwrap() error { return context.Canceled }

// Run executes a shard's missing runs. Any number of processes may share the directory, even for
// the same shard. After an error or a crash, each cell is either complete or will be run again.
func (p *Plan) Run(ctx context.Context, o Options) (Progress, error) {
	isWhole := o.Shard.Of <= 1
	if isWhole { // a shard assembles no results
		if err := p.checkMemory(); err != nil {
			return Progress{}, err
		}
	}
	if err := p.prepare(o.Dir); err != nil {
		return Progress{}, err
	}
	tasks := p.loggedRunsFirst(p.part(o.Shard))
	r := &runner{plan: p, cells: filepath.Join(o.Dir, sweep.CellsDir), report: o.Progress, keepsReplays: isWhole && p.judgesFewCells()}
	r.now.Runs = len(tasks)
	r.count(Progress{})

	// The cells differ in their work, so the replays of one take the cores that the others leave.
	ctx = study.WithSlots(ctx, o.Parallel)
	err := study.Each(ctx, len(tasks), o.Parallel, func(ctx context.Context, i int) error { return r.ensure(ctx, tasks[i]) })
	if errors.Is(err, context.Canceled) {
		err = &Interrupted{r.now}
	}
	if err == nil && !isWhole {
		err = p.claimFolder(o.Dir)
	}
	return r.now, err
}

// prepare checks that dir is writable before any time is spent on runs. It then removes stale
// staging directories. A finished result stays as it is, since the runs may fail or be stopped.
func (p *Plan) prepare(dir string) error {
	if err := p.checkResults(dir); err != nil {
		return err
	}
	cells := filepath.Join(dir, sweep.CellsDir)
	if err := os.MkdirAll(cells, 0o777); err != nil {
		return err
	}
	probe, err := staging.New(cells, tempPrefix)
	if err != nil {
		return err
	}
	if err := probe.Remove(); err != nil {
		return err
	}
	if err := staging.Prune(cells, tempPrefix); err != nil {
		return err
	}
	return p.saveSourcesEarly(dir)
}

// runner is the state shared by the workers of one Run.
type runner struct {
	plan         *Plan
	cells        string
	report       func(Progress)
	keepsReplays bool // see judgesFewCells

	mu  sync.Mutex
	now Progress
}

// ensure runs a task unless its cell is stored and intact.
func (r *runner) ensure(ctx context.Context, t *task) error {
	err := t.verify(r.cells)
	var damaged *damagedError
	switch {
	case err == nil:
		r.count(Progress{Done: 1, Reused: 1})
		return nil
	case errors.As(err, &damaged):
		r.count(Progress{Redone: 1})
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}

	end := progress.Item(ctx, t.shortName)
	err = r.plan.execute(ctx, r.cells, t, r.keepsReplays)
	end()
	if err != nil {
		return err
	}
	r.count(Progress{Done: 1})
	return nil
}

func (r *runner) count(more Progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.now.Done += more.Done
	r.now.Reused += more.Reused
	r.now.Redone += more.Redone
	if r.report != nil {
		r.report(r.now)
	}
}

func (p *Plan) execute(ctx context.Context, cells string, t *task, keepsReplays bool) error {
	trial := study.Trial{
		Variant: &t.variant.Variant,
		Policy:  t.variant.policies[t.choice].Label,
		Seed:    &t.seed,
		Record:  p.study.Keep == "decisions",

		ParallelReplays: study.Slots(0),
		IsKept:          p.servesChoice(t),
	}
	outcome, s, err := p.evaluator.Evaluate(ctx, trial)
	if err == nil {
		err = steps.Complete(ctx, s, t.variant.policies, outcome, trial.IsKept)
	}
	if err == nil && t.hasPackedRun {
		outcome.Packed, err = steps.RunAlone(ctx, steps.WithPacking(s, s.Policies[0]), s.Replays)
	}
	if errors.Is(err, context.Canceled) {
		return err
	}
	if err != nil {
		return fmt.Errorf("%s: %w", t.cell, err)
	}
	if keepsReplays && p.holdsResults(s) {
		study.KeepForGood(ctx, outcome)
	} else if keepsReplays {
		study.KeepReplays(ctx, outcome)
	}
	size.NoteGrowingQueue(s, outcome)

	source, err := s.Text()
	if err != nil {
		return err
	}
	outcome.Source = rundir.NewSource(source, s.KueueRelease())
	return t.store(cells, func(tmp string) error { return p.fill(tmp, t, outcome) })
}
