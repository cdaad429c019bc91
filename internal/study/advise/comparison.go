package advise

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// A comparison makes the comparison in steps of run from the trials of a search, which share its budget. It implements
// ranking.Trials.
type comparison struct {
	*search
	today   *setup
	changes map[*metrics.Run][]choice // that make each row
}

// proposal returns the changes that run would propose, as far as they are allowed and the budget lasts.
func (s *search) proposal(today *setup) ([]choice, error) {
	c := &comparison{s, today, map[*metrics.Run][]choice{}}
	steps, err := c.compare()
	if steps == nil {
		return nil, err
	}

	replayed := lists.Filter(slices.Collect(maps.Keys(c.changes)), func(row *metrics.Run) bool { return row.Replays != nil })
	cost := len(replayed) * ranking.ManyReplays
	switch unsettled := steps.UnsettledRow(); {
	case steps.NeedsMoreReplays() && s.answer.Runs+cost <= s.Runs:
		s.answer.neededReplays = ranking.ManyReplays
		steps, err = c.compare()
	case unsettled != nil:
		changes := c.changes[unsettled.Runs[0]]
		s.answer.addUntried(changes[len(changes)-1].name, overBudget)
	}
	s.answer.compared = steps
	if steps == nil || !steps.NeedsChange() {
		return nil, err
	}
	return c.changes[steps.Reached().Runs[0]], nil
}

// compare returns only the first step if little is at stake, and nil if the rows cannot be ranked.
func (c *comparison) compare() (*ranking.Steps, error) {
	first, err := c.row(c.answer.wholeReplayed, nil, metrics.DefaultStep)
	if first == nil {
		return nil, err
	}
	if alone := ranking.StepsAmong([]*ranking.Candidate{first}); alone == nil || alone.LittleIsAtStake() {
		return alone, nil
	}

	later, err := c.laterRows()
	if err != nil {
		return nil, err
	}
	steps := ranking.StepsAmong(append([]*ranking.Candidate{first}, later...))
	if steps == nil {
		return nil, nil
	}
	if _, err := steps.TryLevers(c); err != nil {
		return nil, err
	}
	return steps, nil
}

// laterRows returns the steps that apply, and after kube-scheduler also Kueue alone.
func (c *comparison) laterRows() (rows []*ranking.Candidate, err error) {
	add := func(earlier []choice, step, name metrics.StepName) []choice {
		at := setupAfter(c.today, earlier)
		changes := slices.Concat(earlier, c.stepsFrom(at, candidatesOf(at.Scenario, step)))
		if err != nil || len(changes) == len(earlier) {
			return earlier
		}

		var row *ranking.Candidate
		row, err = c.row(c.answer.wholeReplayed, changes, name)
		if row != nil {
			rows = append(rows, row)
		}
		return changes
	}

	var changes []choice
	for _, step := range []metrics.StepName{metrics.PackingStep, metrics.GangStep, metrics.TopologyStep} {
		changes = add(changes, step, step)
	}
	if c.today.policy().Name == "per-pod" && !HasQuotas(c.today.Scenario) {
		add(nil, metrics.GangStep, "")
	}
	return rows, err
}

// row measures today's setup after some changes. It returns nil if the budget lacks the runs.
func (c *comparison) row(on part, changes []choice, name metrics.StepName) (*ranking.Candidate, error) {
	to := setupAfter(c.today, changes)
	if !c.hasRunsFor(on, to) {
		return nil, nil
	}
	trials, err := c.measure(on, to)
	if err != nil {
		return nil, err
	}

	row, setup := trials[0].shown(false), *trials[0].setup
	setup.Step = &metrics.Step{Name: name, Start: metrics.AtToday, HasQuotas: HasQuotas(c.today.Scenario)}
	row.Runs[0].Setup = &setup
	c.changes[row.Runs[0]] = changes
	return row, nil
}

func (c *comparison) Settings(steps []metrics.StepName) (rows []*ranking.Candidate, err error) {
	for _, setting := range settings {
		row, err := c.lever(whole, steps, setting)
		if err != nil {
			return nil, err
		}
		if row != nil {
			rows = append(rows, row)
		}
	}
	return rows, nil
}

func (c *comparison) Replayed(steps []metrics.StepName, setting string) (*ranking.Candidate, error) {
	return c.lever(c.answer.wholeReplayed, steps, setting)
}

// lever returns nil unless the last of the changes applies, since the row would repeat another.
func (c *comparison) lever(on part, steps []metrics.StepName, setting string) (*ranking.Candidate, error) {
	names := candidatesOf(c.today.Scenario, steps...)
	if setting != "" {
		names = append(names, setting)
	}
	changes := c.stepsFrom(c.today, names)
	if !slices.Contains(namesOf(changes), names[len(names)-1]) {
		return nil, nil
	}

	row, err := c.row(on, changes, metrics.CombinedRow)
	if row != nil {
		step := row.Runs[0].Setup.Step
		step.Setting = setting
		if setting != "" {
			step.Action = changes[len(changes)-1].action()
		}
	}
	return row, err
}
