package study

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// StepPolicies returns the policies of which the steps are made.
func StepPolicies() []string { return []string{"per-pod", "gang", "gang-topology"} }

// FirstStep returns the policy with which the steps of a scenario begin.
func FirstStep(s *scenario.Scenario) string {
	if hasQuotas(s.Parsed()) {
		return "gang"
	}
	return "per-pod"
}

// stepsOf returns the steps that a policy makes as it is and with packing; "" is none.
func stepsOf(policy string, hasQuotas bool) (plain, packed metrics.StepName) {
	switch {
	case policy == "gang-topology":
		return metrics.TopologyStep, ""
	case policy == "per-pod" && !hasQuotas, policy == "gang" && hasQuotas:
		return metrics.DefaultStep, metrics.PackingStep
	case policy == "gang":
		return "", metrics.GangStep
	}
	return "", ""
}

// hasQuotas reports whether the site has limits, which kube-scheduler alone could not keep.
func hasQuotas(f *file.File) bool {
	return f.Slurm != nil || slices.ContainsFunc(f.Queues, func(q file.Queue) bool { return q.Quota != nil || q.ResourceGroups != nil })
}

// markStep gives the choice of a scenario's i-th policy its step, and returns the same policy with packing if that
// is a step too.
func markStep(s *scenario.Scenario, i int, c *Choice) (packed *Choice) {
	p := s.Policies[i]
	own, withPacking := stepsOf(p.Name, hasQuotas(s.Parsed()))
	if own != "" {
		c.Setup = c.Setup.AsStep(own, s.Config, s.Oversubscription)
	}
	if withPacking == "" {
		return nil
	}
	params, _ := p.Declaration.Packed(p.Params)
	setup := c.Setup.AsStep(withPacking, s.Config, s.Oversubscription)
	setup.Placement = "packs"
	return &Choice{Label: p.Label, Setup: setup, New: func() sim.Policy { return p.Declaration.New(params) }, isUnstored: true}
}

func (o *Outcome) measure() *metrics.Run {
	run := metrics.NewRun(o.Label, o.Result, nil)
	run.Setup = o.Setup
	metrics.AddReplays(&run, o.Replays)
	ranking.TrimGroups(&run)
	return &run
}

// RunWithSteps is Run for the policies of a scenario. If that asks for steps, it also runs those policies with packing
// whose steps need it, and gives their outcomes the result as Packed.
func RunWithSteps(ctx context.Context, s *scenario.Scenario, opts Options) ([]Outcome, error) {
	choices := Choices(s)
	if !s.Parsed().Steps {
		return Run(ctx, s.Config, choices, opts)
	}
	var owners []int // of each packed choice, the position of its policy
	for i := range s.Policies {
		if packed := markStep(s, i, &choices[i]); packed != nil {
			choices, owners = append(choices, *packed), append(owners, i)
		}
	}
	if opts.SkipsReplays && s.Config.NumJobs() > quickJobs {
		opts.runsOnce = cannotBeEnough
	}
	outcomes, err := Run(ctx, s.Config, choices, opts)
	if err != nil {
		return nil, err
	}
	for k, owner := range owners {
		outcomes[owner].Packed = outcomes[len(s.Policies)+k].measure()
	}
	return slices.Clone(outcomes[:len(s.Policies)]), nil
}

// Up to quickJobs, all replays take seconds, and make every row of the table a mean.
const quickJobs = 10_000

// cannotBeEnough reports whether a first replay is no step, or has interventions although the last step has none.
func cannotBeEnough(first []Outcome, i int) bool {
	needsNoOperator := func(o Outcome) bool {
		return o.Setup.Step != nil && o.Setup.Step.Name == metrics.TopologyStep && o.Result.Interventions == 0
	}
	return first[i].Setup.Step == nil || first[i].Result.Interventions > 0 && slices.ContainsFunc(first, needsNoOperator)
}

// AddSteps completes the result of Evaluator.Evaluate to that of RunWithSteps.
func (o *Outcome) AddSteps(ctx context.Context, s *scenario.Scenario) error {
	if !s.Parsed().Steps {
		return nil
	}
	packed := markStep(s, 0, &o.Choice)
	if packed == nil {
		return nil
	}
	outcomes, err := Run(ctx, s.Config, []Choice{*packed}, Options{Parallel: 1, Replays: s.Replays})
	if err == nil {
		o.Packed = outcomes[0].measure()
	}
	return err
}
