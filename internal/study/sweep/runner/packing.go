package runner

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// hasPackedRows reports whether the question of the study calls for them.
func (p *Plan) hasPackedRows() bool {
	policies := slices.Concat(lists.Map(p.variants, func(v *variant) []scenario.PolicyChoice { return v.policies })...)
	isOpen := slices.ContainsFunc(p.variants, func(v *variant) bool { return v.leavesPackingOpen })
	return isOpen && lists.Find(p.Axes, (*sweep.Axis).ComparesPlacements) != nil && !steps.VariesPacking(policies)
}

// indexPackedRuns fills PackedRuns with the rows that the answer speaks of. The others stay in their cells.
func (p *Plan) indexPackedRuns(ctx context.Context, results *sweep.Sweep) error {
	if !p.hasPackedRows() {
		return nil
	}
	rows, err := p.estimatedRows(ctx, results, nil)
	if err != nil {
		return err
	}

	for _, packed := range results.Review(results.AllCells()).OfAllPolicies().ShownPacked() {
		estimate, err := p.estimatePacked(ctx, rows, lists.Map(packed.Cells, p.plannedCellOf))
		if err != nil {
			return err
		}
		for i, c := range packed.Cells {
			results.PackedRuns = append(results.PackedRuns, sweep.PackedRun{Cell: c.ID, Run: packed.Runs[i], Estimate: estimate})
		}
	}
	return nil
}

func (p *Plan) plannedCellOf(c *sweep.Cell) plannedCell {
	return *lists.Find(p.cells, func(planned *plannedCell) bool { return slices.Equal(planned.at, c.At) })
}

// addPackedDemand serves the deck, if that draws a packed row of the index.
func (p *Plan) addPackedDemand(ctx context.Context, results *sweep.Sweep) error {
	if results.PackedRuns == nil {
		return nil
	}

	r := results.FinalReview()
	for _, drawn := range r.Pair() {
		indexed := results.PackedRunOf(drawn.Cells[0]).Run
		if indexed == nil || !slices.Contains(r.Packed, drawn) {
			continue
		}

		t := p.plannedCellOf(drawn.Cells[0]).task
		s, err := t.variant.Load()
		if err != nil {
			return err
		}
		seeded, err := s.WithSeed(t.seed)
		if err != nil {
			return err
		}
		if err := steps.AddDemand(ctx, steps.WithPacking(seeded, t.variant.policies[t.choice]), indexed); err != nil {
			return err
		}
	}
	return nil
}

// estimatePacked takes the cells of one setup. It returns nil if the sweep has no estimates of their policy.
func (p *Plan) estimatePacked(ctx context.Context, rows []estimatedRow, cells []plannedCell) (*size.Estimate, error) {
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
