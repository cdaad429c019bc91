package runner

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// runBaseline simulates today's cluster if no cell has it, and stores the runs in results.Baseline.
func (p *Plan) runBaseline(ctx context.Context, results *sweep.Sweep) error {
	lacksToday := p.today != nil && p.today.At == nil
	variesCap := slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool { return a.Sets("maxTime") })
	hasCap := variesCap || p.evaluator.Base.MaxTime != 0 // a target hides what it costs
	if !lacksToday || p.targets != nil && !hasCap {
		return nil
	}
	today := p.todaysScenario()
	if today == nil || !sweep.DescribesToday(today.Parsed()) || scenario.HasHopelessTimeout(today.Config) {
		return nil
	}

	r := results.Review(results.AllCells())
	harshest := r.HarshestWhatIf()
	cell := p.cellWithSettingOf(harshest)
	changes := p.fixedChanges(harshest.OutageNodes())
	isWhatIf := (r.WhatIfAxes() != nil || changes != nil) && cell.task.variant.traits.Befalls(today)
	sizeAxes := r.WithRole(sweep.SizeRole)
	variesOnlySize := changes == nil && sizeAxes != nil && len(r.Except(r.Policy())) == len(sizeAxes)
	variesQuota := slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool {
		return slices.ContainsFunc(a.Paths, func(path string) bool { return strings.HasSuffix(path, ".quota.gpu") })
	})
	if !isWhatIf && !variesOnlySize && !variesQuota {
		return nil
	}

	// Today's values decide which cells the baseline is set against, and so its policy.
	values := p.todaysValues(today)
	informed := *results
	informed.Baseline = &sweep.Baseline{Values: values}
	harshest = informed.Review(results.AllCells()).HarshestWhatIf()

	whatIf, err := cell.task.variant.Load()
	if err == nil {
		today, err = today.BesideWhatIf(whatIf)
	}
	if err != nil {
		return err
	}
	baseline, err := study.RunBaseline(ctx, today, harshest.Runs)
	if err != nil || baseline == nil {
		return err
	}

	// A choice among quotas needs today's cluster only to say that some of them are too small for today's work.
	cutsWork := func(s *sweep.Setup) bool {
		return ranking.UnfitGPUs(&ranking.Candidate{Runs: baseline.Runs}, &s.Candidate) > 0
	}
	if !isWhatIf && !variesOnlySize && !slices.ContainsFunc(r.Setups, cutsWork) {
		return nil
	}
	baseline.Changes = changes
	results.Baseline = &sweep.Baseline{Baseline: *baseline, IsOfWhatIf: isWhatIf, Values: values}
	if harshest.Estimate != nil && p.evaluator.WhatIf == nil {
		results.Baseline.Estimate, err = p.estimateToday(ctx, results, harshest.Label())
	}
	return err
}

// todaysValues returns Baseline.Values. With any other value, the gain of a choice would hide the loss of a what-if.
func (p *Plan) todaysValues(today *scenario.Scenario) map[string]string {
	values := map[string]string{}
	for i, a := range p.Axes {
		isSetting := a.RoleOrDefault() == sweep.ChoiceRole || a.RoleOrDefault() == sweep.NetworkRole
		if !isSetting || a.Sets(sweep.PolicyPath) || a.Sets(sweep.SeedPath) {
			continue
		}

		var same []string
		for k, point := range p.study.Axes[i].Points {
			if s, _, invalid := p.evaluator.ResolveFrom(p.evaluator.Today(), point.Set); invalid == nil && today.IsToday(s) {
				same = append(same, a.Values[k])
			}
		}
		if len(same) == 1 {
			values[a.Name] = same[0]
		}
	}
	return values
}

// sharedWhatIf returns Sweep.WhatIf. It is nil if a cell has today's cluster, or there is none.
func (p *Plan) sharedWhatIf(results *sweep.Sweep) []string {
	if p.today == nil || p.today.At != nil {
		return nil
	}
	return p.fixedChanges(file.Or(results.Cells[0].Run().Setup, metrics.Setup{}).OutageNodes)
}

// fixedChanges words the changes that all cells share: each --set, and each axis with one value.
// outageNodes is as in metrics.Setup.
func (p *Plan) fixedChanges(outageNodes string) (changes []string) {
	for _, change := range file.Or(p.evaluator.WhatIf, study.WhatIf{}).Changes {
		path, _, _ := strings.Cut(change, "=")
		isOverridden := slices.ContainsFunc(p.Axes, func(a sweep.Axis) bool { return a.Sets(path) })
		if !isOverridden {
			changes = append(changes, file.InWordsOn(change, outageNodes))
		}
	}
	for _, a := range p.Axes {
		if len(a.Values) == 1 && !a.Sets(sweep.PolicyPath) && !a.Sets(sweep.SeedPath) {
			changes = append(changes, cmp.Or(a.InWordsOn(a.Values[0], outageNodes), a.Name+" "+matrix.ShortLabels(a.Values)[0]))
		}
	}
	return changes
}

// estimateToday takes a policy whose cells have an estimate.
func (p *Plan) estimateToday(ctx context.Context, results *sweep.Sweep, label string) (*size.Estimate, error) {
	rows, err := p.estimatedRows(ctx, results, nil)
	if err != nil {
		return nil, err
	}
	by := lists.Find(rows, func(row *estimatedRow) bool { return row.label == label }).by
	estimate, err := estimateAsWritten(ctx, by, label, p.judgedSeeds(p.cells))
	return &estimate, err
}
