package run

import (
	"cmp"
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/holds"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/report"
)

// Tested says what is known about the answer of a scenario beside its runs.
type Tested struct {
	Choice *advise.Choice     // nil without steps
	Today  *scenario.Scenario // nil unless the scenario is a what-if
	// ReplacesPolicy says that the what-if may have another scheduler than Today.
	ReplacesPolicy bool
	// IsBareLog says that the input is a log, and no scenario. A scenario without steps or replays asks only for its own runs.
	IsBareLog bool
}

// Test puts the decision of a completed document through the tests of package holds. It stores the results with the outcomes, and
// renews the words of the document. It fails only if a run fails.
func Test(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, d *report.Document, known Tested) error {
	if d.Finding == nil || known.Choice == nil && s.Parsed().Workload.Trace == nil {
		return nil
	}
	a := report.AnswerOf(d, answer.Text)
	if a.Decides() && !(len(d.Runs) == 1 && outcomes[0].Loop().IsLasting()) {
		row, tested, err := known.test(ctx, s, d.Finding, a.Brief.EffectLeads)
		if err != nil {
			return err
		}
		onCopies, err := known.copyNotes(ctx, s, d.Finding)
		if err != nil {
			return err
		}

		if tested != nil {
			row.Runs[0].Setup.Holds = tested // the outcome has the same Setup
		}
		Warn(d, onCopies)
		for i := range outcomes {
			outcomes[i].Doubts.Add(onCopies...)
		}
	}

	d.Finding = ranking.Rank(ranking.ByPolicy(d.Runs))
	d.Findings = ranking.Answer(d.Finding, d.Findings).Findings
	ranking.Conclude(d.Finding, d.Findings)
	return nil
}

// UsualTestRuns estimates the runs that Test makes for a scenario without steps, for the progress bar. A comparison has its two best
// rows tested, and each of them takes from two to six runs.
func UsualTestRuns(s *scenario.Scenario, replays int) int {
	const runsOfPair = 8
	if len(s.Policies) < 2 || replays <= 1 || s.Parsed().Workload.Trace == nil {
		return 0
	}
	return runsOfPair
}

// test returns the tests of a finding, which may be nil, and the row that stores them.
func (k Tested) test(ctx context.Context, s *scenario.Scenario, f *ranking.Finding, effectLeads bool) (*ranking.Candidate, *metrics.Holds, error) {
	// 1. The steps have a choice, whose own rules judge it.
	effect, compared := ranking.EffectIn(f), ranking.StepsIn(f)
	if compared != nil && (effect == nil || !effectLeads) {
		if early := compared.All[0].Runs[0].Setup.Holds; k.Choice == nil || early != nil {
			return compared.All[0], early, nil
		}
		tested, err := k.Choice.Test(ctx, advise.Testing{IsWhatIf: k.Today != nil})
		return compared.All[0], tested, err
	}

	// 2. Any other answer is about one row or two.
	all := ranking.Candidates(f)
	pair, row := &holds.Pair{Decision: metrics.DelaysReported, Rows: all, IsPlain: true}, all[0]
	of := []*scenario.Scenario{s, s}
	switch {
	case effect != nil && effectLeads && k.Today != nil:
		today, err := k.Today.BesideWhatIf(s)
		if err != nil {
			return nil, nil, err
		}
		row, of[1] = effect.After.Setup, today
		pair = &holds.Pair{Decision: metrics.EffectMeasured, Rows: []*ranking.Candidate{row, effect.Before.Setup}}
	case ranking.Choice(f) != nil && len(ranking.Pair(f)) == 2 && ranking.Pair(f)[0] == ranking.Choice(f):
		pair = &holds.Pair{Decision: metrics.PolicyChosen, Rows: ranking.Pair(f)}
	case len(all) > 1:
		return nil, nil, nil
	}
	for i, c := range pair.Rows {
		own := scenarioOf(of[i], c)
		if own == nil {
			return nil, nil, nil
		}
		pair.Scenarios = append(pair.Scenarios, own)
	}
	pair.Logged = k.logged(s)

	// 3. gangplan guesses the start of a bare log, and that guess can decide every wait. So even a plain simulation of one policy tests it.
	ranOnce := pair.Rows[0].Runs[0].RanOnce()
	pair.IsPlain = pair.IsPlain || compared == nil && ranOnce
	if pair.IsPlain && (!k.IsBareLog || len(all) > 1) {
		return nil, nil, nil
	}
	tested, err := holds.Check(ctx, pair)
	return row, tested, err
}

// scenarioOf returns a scenario with only the policy of a row, which packs if the row does. It is nil if the scenario lacks that policy.
func scenarioOf(s *scenario.Scenario, row *ranking.Candidate) *scenario.Scenario {
	own, unknown := steps.Under(s, row.Label(), nil)
	if unknown != nil {
		return nil
	}
	if policy := own.Policies[0]; row.Runs[0].Setup.Placement == "packs" && policy.Placement() == "spreads" {
		return steps.WithPacking(own, policy)
	}
	return own
}

// logged returns today's cluster under the scheduler that it is known or assumed to run, or nil.
func (k Tested) logged(s *scenario.Scenario) *scenario.Scenario {
	label := labelOfToday(s) // only the what-if knows the scheduler that a flag has named
	if k.ReplacesPolicy {
		label = labelOfToday(k.Today)
	}
	own, unknown := steps.Under(cmp.Or(k.Today, s).AsItWas(), label, nil)
	if unknown != nil {
		return nil
	}
	return own
}

// copyNotes says if the copied jobs of a what-if overstate its waits.
func (k Tested) copyNotes(ctx context.Context, s *scenario.Scenario, f *ranking.Finding) (notice.List, error) {
	effect := ranking.EffectIn(f)
	if effect == nil || k.Today == nil || !s.Parsed().Scale.CopiesJobs() || s.Replays == 1 && !s.Parsed().Steps {
		return nil, nil
	}
	today := scenarioOf(k.Today, effect.Before.Setup)
	if today == nil {
		return nil, nil
	}
	overstates, err := holds.CopiesOverstate(ctx, today, s)
	if !overstates {
		return nil, err
	}
	return notice.List{answer.CopiesOverstate(false)}, nil
}
