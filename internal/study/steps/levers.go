package steps

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// addLevers stores the rows of ranking.Steps.TryLevers with the owner of the first step.
func addLevers(ctx context.Context, s *scenario.Scenario, compared *ranking.Steps, owner *study.Outcome, opts study.Options) error {
	first := firstStepOf(owner)
	start, err := only(s, first.Label)
	if err != nil {
		return err
	}

	opts.RunsOnce, opts.Progress = nil, nil
	rows, err := compared.TryLevers(&trials{ctx: ctx, opts: opts, first: start, today: first, start: first.Setup.Step.Start, compared: compared})
	for _, row := range rows {
		owner.Further = append(owner.Further, *row.Runs[0])
	}
	return err
}

// RepeatProposal runs what some steps propose on another scenario with their policies. The row is nil if that does not apply there.
func RepeatProposal(ctx context.Context, other *scenario.Scenario, compared *ranking.Steps, opts study.Options) (*ranking.Candidate, error) {
	first := compared.All[0]
	start, err := only(other, first.Label())
	if err != nil {
		return nil, err
	}

	opts.RunsOnce, opts.Progress = nil, nil
	return compared.RepeatProposal(&trials{ctx: ctx, opts: opts, first: start, start: first.Runs[0].Setup.Step.Start, compared: compared, knowsFairShare: true})
}

// trials implements ranking.Trials.
type trials struct {
	ctx      context.Context
	opts     study.Options
	first    *scenario.Scenario // with the policy of the first step alone
	today    *study.Outcome     // of first; nil if knowsFairShare
	start    metrics.Start
	compared *ranking.Steps

	settings []study.Outcome // of the last call of Settings

	knowsFairShare bool
}

// Settings spends these runs on a large log only if the answer would otherwise point to another scheduler.
func (t *trials) Settings(steps []metrics.StepName) ([]*ranking.Candidate, error) {
	isLarge := t.first.Config.NumJobs() > quickJobs
	if isLarge && (len(steps) > 0 || len(t.compared.FasterWhatIfs()) == 0) {
		return nil, nil
	}
	base, err := t.after(steps)
	if base == nil {
		return nil, err
	}
	settings, err := advise.Settings(base)
	if err != nil {
		return nil, err
	}
	hasFairShare, err := t.hasFairShare()
	if err != nil {
		return nil, err
	}
	settings = slices.DeleteFunc(settings, func(s advise.Setting) bool { return hasFairShare && s.Name == advise.FairShare })

	choices := lists.Map(settings, func(setting advise.Setting) study.Choice {
		c := newRow(setting.Scenario, metrics.SettingRow, t.start).Choice
		c.Setup.Step.Setting, c.Setup.Step.Action = setting.Name, setting.Action
		return c
	})
	t.settings, err = study.Run(t.ctx, base.Config, choices, study.Options{Replays: 1, Parallel: t.opts.Parallel, IsKept: t.opts.IsKept})
	return lists.Map(t.settings, candidateOf), err
}

// hasFairShare asks advise.SeemsToHaveFairShare once, and keeps the answer with the first step.
func (t *trials) hasFairShare() (has bool, err error) {
	facts := t.compared.All[0].Runs[0].Setup.Step
	if !t.knowsFairShare {
		facts.HasFairShare, err = advise.SeemsToHaveFairShare(t.ctx, t.first, t.today)
		t.knowsFairShare = true
	}
	return facts.HasFairShare, err
}

func (t *trials) Replayed(steps []metrics.StepName, setting string) (*ranking.Candidate, error) {
	if setting != "" {
		once := lists.Find(t.settings, func(o *study.Outcome) bool { return o.Setup.Step.Setting == setting })
		study.Keep(t.ctx, *once) // for its first replay
		return t.replay(once.Choice)
	}

	changed, err := t.after(steps)
	if changed == nil {
		return nil, err
	}
	return t.replay(newRow(changed, metrics.CombinedRow, t.start).Choice)
}

// after returns nil if there are steps, and none applies.
func (t *trials) after(steps []metrics.StepName) (*scenario.Scenario, error) {
	if len(steps) == 0 {
		return t.first, nil
	}
	return advise.Changed(t.first, steps...)
}

func (t *trials) replay(c study.Choice) (*ranking.Candidate, error) {
	outcomes, err := study.Run(t.ctx, c.Config, []study.Choice{c}, t.opts)
	if err != nil {
		return nil, err
	}
	return candidateOf(outcomes[0]), nil
}
