package sweep

import (
	"cmp"
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// No value of a choice gets the credit for packing. A review names the losers that spread their pods, the sweep runs
// them with packing, and every later review finds those runs.

// A PackedRun repeats a cell with packing.
type PackedRun struct {
	Cell     string         `json:"cell"` // its id
	Run      *metrics.Run   `json:"run"`
	Estimate *size.Estimate `json:"estimate,omitempty"` // over all seeds; nil unless the cell has one too
}

// packedRunOf returns the zero value for a cell that has none.
func (s *Sweep) packedRunOf(c *Cell) PackedRun {
	if found := lists.Find(s.PackedRuns, func(p *PackedRun) bool { return p.Cell == c.ID }); found != nil {
		return *found
	}
	return PackedRun{}
}

// runOf returns the run of a cell, with its PackedRun.
func (s *Sweep) runOf(c *Cell) *metrics.Run {
	run := c.Run()
	if run.Packed == nil {
		run.Packed = s.packedRunOf(c).Run
	}
	return run
}

// runPackedRivals fills PackedRuns. It takes one rival at a time, since one that ties spares the runs of the others.
func (p *Plan) runPackedRivals(ctx context.Context, results *Sweep) error {
	for {
		rival := results.Review(results.cells()).nextToPack
		if rival == nil {
			return nil
		}
		if err := p.runPackedRival(ctx, results, rival); err != nil {
			return err
		}
	}
}

func (p *Plan) runPackedRival(ctx context.Context, results *Sweep, rival *Setup) error {
	cells := lists.Map(rival.cells, func(c *Cell) plannedCell {
		return *lists.Find(p.cells, func(planned *plannedCell) bool { return slices.Equal(planned.at, c.At) })
	})
	estimate, err := p.estimatePacked(ctx, results, cells)
	if err != nil {
		return err
	}

	for _, c := range cells {
		run, err := c.task.runPacked(ctx)
		if err != nil {
			return err
		}
		results.PackedRuns = append(results.PackedRuns, PackedRun{Cell: c.task.id, Run: run, Estimate: estimate})
	}
	return nil
}

func (t *task) runPacked(ctx context.Context) (*metrics.Run, error) {
	s, err := t.variant.Load()
	if err != nil {
		return nil, err
	}
	s, err = s.WithSeed(t.seed)
	if err != nil {
		return nil, err
	}
	return steps.RunAlone(ctx, steps.WithPacking(s, t.variant.policies[t.choice]), s.Replays)
}

// estimatePacked takes the cells of one setup. It returns nil if the sweep has no estimates of their policy.
func (p *Plan) estimatePacked(ctx context.Context, results *Sweep, cells []plannedCell) (*size.Estimate, error) {
	rows, err := p.estimatedRows(ctx, results, nil)
	if err != nil {
		return nil, err
	}
	t := cells[0].task
	policy := t.variant.policies[t.choice]
	row := lists.Find(rows, func(row *estimatedRow) bool { return row.label == policy.Label })
	if row == nil {
		return nil, nil
	}

	s, err := row.by.Resolve(t.variant.set)
	if err != nil {
		return nil, err
	}
	estimate, err := row.by.Of(ctx, steps.WithPacking(s, policy), p.judgedSeeds(cells))
	return &estimate, err
}

// checkPacking sets the chosen value of a contest against the losers with packing. It returns the check of the one that does as
// much, or else of the first. That is nil if no loser calls for such a run, or the sweep lacks it.
func (r *Review) checkPacking(d *Dimension, c contest, chosen *Setup) (first *ranking.PackingCheck) {
	// 1. Advice to keep today's value gives nothing the credit, unless that value packs.
	best := c.best()
	losers := lists.Filter(c.rivals, func(s *Setup) bool { return !slices.Contains(best, s) })
	if losers == nil || d.IsToday(chosen) && chosen.Spreads() {
		return nil
	}

	// 2. Begin with the loser that the headline names.
	slices.SortFunc(losers, byOutcome)
	losers = slices.Insert(losers, 0, c.todaysOrBest(losers, d))

	// 3. Compare each at the one size and demand that shows the lead, by the score that has decided the contest.
	for _, rival := range ranking.RivalsAmong(candidatesOf(losers), &chosen.Candidate, r.grid.all()) {
		winner, loser := c.evidence(chosen, r.setupOf(rival))
		packed := r.addPackedRow(loser)
		if packed == nil {
			continue
		}
		r.cited = append(r.cited, winner, loser, packed)

		named := d.named(loser)
		if winner != chosen {
			named.Name = loser.Name // with its size and demand
		}
		check := ranking.NewPackingCheck(d.named(winner), named, scoreOf(packed) <= tieFactor*scoreOf(winner))
		if check.DoesAsMuch {
			return check
		}
		first = cmp.Or(first, check)
	}
	return first
}

// checkPackingInRanking is checkPacking for a line on which a ranking decides.
func (r *Review) checkPackingInRanking(f *ranking.Finding) *ranking.PackingCheck {
	for _, rival := range ranking.RivalsToPack(f) {
		r.addPackedRow(r.setupOf(rival))
		if f.Packing.ExplainsLead() && f.Packing.Of == rival.Name {
			break
		}
	}
	return f.Packing
}

// addPackedRow returns a setup with packing, and gives it a row. If that has not run, it asks for it and returns nil.
func (r *Review) addPackedRow(s *Setup) *Setup {
	row := s.Packed()
	if row == nil {
		isDue := r.steps == nil && r.grid.packedRunOf(s.cells[0]).Run == nil
		if isDue {
			r.nextToPack = cmp.Or(r.nextToPack, s)
		}
		return nil
	}
	if known := r.setupOf(row); known != nil { // it is one of the steps, or another axis has added it
		return known
	}

	packed := &Setup{point: point{Candidate: *row, cells: s.cells}, estimate: r.grid.packedRunOf(s.cells[0]).Estimate}
	packed.Fault = ranking.Faults(append(r.Candidates(), row))[len(r.Setups)]
	r.Packed = append(r.Packed, packed)
	return packed
}

// underMatchedChoice begins a sentence on the chosen setup that follows one on its rival with packing. Otherwise it is "".
func (r *Review) underMatchedChoice() string {
	matched := lists.Find(r.verdicts, func(v *Verdict) bool { return v.Packing.ExplainsLead() })
	if matched == nil {
		return ""
	}
	d := r.dimension(func(d *Dimension) bool { return d.Name == matched.Axis })
	return "under " + d.Phrase(r.Chosen)
}
