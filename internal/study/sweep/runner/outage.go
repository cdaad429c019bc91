package runner

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// measureOutages fills results.Outages for the effects that the headline has.
func (p *Plan) measureOutages(ctx context.Context, results *sweep.Sweep) error {
	if p.outageOfCells() == nil {
		return nil
	}
	r := results.Review(results.AllCells())
	for _, e := range r.Effects {
		before, after := r.SetupOf(e.Before.Setup), r.SetupOf(e.After.Setup)
		whatIf, err := p.scenarioOf(after)
		if err != nil {
			return err
		}
		var today *scenario.Scenario
		if before == r.Baseline {
			today, err = p.todaysScenario().BesideWhatIf(whatIf)
		} else {
			today, err = p.scenarioOf(before)
		}
		if err != nil {
			return err
		}

		period, err := record.EffectOfOutage(ctx, today, whatIf, after.Runs)
		if err != nil {
			return err
		}
		if period != nil {
			results.Outages = append(results.Outages, sweep.OutageEffect{Before: before.Runs[0].Digest, After: after.Runs[0].Digest, Period: period})
		}
	}
	return nil
}

func (p *Plan) scenarioOf(s *sweep.Setup) (*scenario.Scenario, error) {
	return p.cellWithSettingOf(s).task.variant.Load()
}

// outageOfCells returns a cell for each outage that the base or an axis has. It is nil without a log.
func (p *Plan) outageOfCells() []plannedCell {
	if p.evaluator.Base.Workload.Trace == nil {
		return nil
	}
	for i, axis := range p.Axes {
		if axis.Sets("outage") {
			byValue := lists.GroupBy(p.cells, func(c plannedCell) int { return c.at[i] })
			return lists.Map(byValue, func(cells []plannedCell) plannedCell { return cells[0] })
		}
	}
	if p.evaluator.Base.Outage != "" {
		return p.cells[:1]
	}
	return nil
}

// hardPeriodNotes says that a size for the whole log may not serve the weeks after a rise, or the days of an outage. plan and size
// try those, and a sweep repeats no cell.
func (p *Plan) hardPeriodNotes() (notes notice.List, err error) {
	if p.targets == nil || p.todaysScenario() == nil || p.evaluator.Base.Workload.Trace == nil {
		return nil, nil
	}
	_, periods, err := record.HardPeriods(p.evaluator, false)
	if err != nil {
		return nil, err
	}
	periods = lists.Filter(periods, func(h record.HardPeriod) bool { return !h.IsOfOutage })

	logged, _, err := record.AsLogged(p.evaluator)
	if err != nil {
		return nil, err
	}
	for _, cell := range p.outageOfCells() {
		whatIf, err := cell.task.variant.Load()
		if err != nil {
			return nil, err
		}
		if period, hasOne := record.PeriodOfOutage(logged, whatIf.Parsed()); hasOne {
			periods = append(periods, record.HardPeriod{Period: period, IsOfOutage: true})
		}
	}
	for i := range periods {
		notes.Add(size.UnservedNote(&periods[i]))
	}
	return notes, nil
}
