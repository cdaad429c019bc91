package runner

import (
	"context"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// spellOutUplinks gives the axis with the short name uplinks the path of its field. A scenario without a fabric gets the
// assumed one, so that all cells refer their run times to the same network.
func spellOutUplinks(s *matrix.Study) error {
	axisWith := func(path string) int {
		return slices.IndexFunc(s.Axes, func(a matrix.Axis) bool { return slices.Contains(a.Paths, path) })
	}
	at := axisWith(file.UplinksPath)
	if at < 0 {
		return nil
	}

	uplinks, err := scenario.UplinksOf(s.Base, s.Dir, slices.ContainsFunc(s.Axes, mayAddRacks))
	if err != nil {
		return err
	}
	if other := axisWith(uplinks.Field); other >= 0 && other != at {
		return fmt.Errorf("uplinks and %s are the same field: vary one of them", uplinks.Field)
	}

	axis := &s.Axes[at]
	axis.Paths[slices.Index(axis.Paths, file.UplinksPath)] = uplinks.Field
	for i := range axis.Points {
		axis.Points[i].Set = uplinks.SpellOut(axis.Points[i].Set)
	}

	if uplinks.Fabric != nil {
		s.Base, err = s.Base.With(uplinks.Fabric...)
	}
	return err
}

// mayAddRacks reports whether an axis may give the cluster more racks. Plain numbers of nodes do not, because they grow a
// single rack.
func mayAddRacks(a matrix.Axis) bool {
	hasShape := slices.ContainsFunc(a.Points, func(p matrix.Point) bool { return !p.Numeric })
	countsNodes := slices.Equal(a.Paths, []string{matrix.NodesPath}) && !hasShape
	return !countsNodes && slices.ContainsFunc(a.Paths, matrix.MayResize)
}

// statesUplinks reports whether the guess about today's uplinks counts as stated, because the cells show what each ratio gives.
// Guessed flows stay a guess, since all those cells have them.
func statesUplinks(results *sweep.Sweep, today *scenario.Scenario) bool {
	return results.VariesUplinks() && !today.Racks.HasGuessedFlows
}

// checkUplinks fills NeedsUplinks, if the answer would advise topology among the policies. It compares them once, at today's size.
func (p *Plan) checkUplinks(ctx context.Context, results *sweep.Sweep) (err error) {
	today := p.todaysScenario()
	if today == nil || statesUplinks(results, today) || results.Axis(file.FlowsField.String()) >= 0 {
		return nil
	}
	listed := *today
	listed.Warnings = slices.Clone(today.Warnings)
	listed.SetPolicies(lists.Map(results.PolicyLabels(), p.policyOf))
	if !steps.MayRestOnUplinks(&listed, results.PolicyLabels()) {
		return nil
	}
	if !results.Review(results.AllCells()).OfAllPolicies().AdvisesTopology() {
		return nil
	}

	results.NeedsUplinks, err = steps.UplinksForTopology(ctx, &listed, nil, advise.ReplaysOf(today))
	return err
}

// policyOf returns the policy of the first cell with a label, which only an axis may define.
func (p *Plan) policyOf(label string) scenario.PolicyChoice {
	of := func(c *plannedCell) scenario.PolicyChoice { return c.task.variant.policies[c.task.choice] }
	return of(lists.Find(p.cells, func(c *plannedCell) bool { return of(c).Label == label }))
}
