package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// reviewReplays is the fewest replays of each side whose ranges part by chance less than once in a hundred times.
const reviewReplays = 5

// Review completes the review of two versions of manifests with the outcome of their scenarios, which have the same
// jobs and one policy each. It runs nothing if the changes leave the scenario as it is.
func Review(ctx context.Context, r gate.Review, before, after *scenario.Scenario, o Options) (*gate.Report, error) {
	if err := checkProtected(o.Protected, before.Config, after.Config); err != nil {
		return nil, err
	}
	was := &before.Policies[0]
	hidden := hiddenEdits(was.Overruled(), was.Params, &after.Policies[0])
	if hidden != nil && r.Outages == nil {
		return nil, errors.New(hiddenEditsProblem(hidden))
	}

	r.AllowsUnmodelled = o.AllowUnmodelled
	r.Strict = o.Strict
	r.Jobs, r.GPUs = before.Config.NumJobs(), int(before.OwnedGPUs()/topology.Milli)
	isSimulated := slices.ContainsFunc(r.Changes, func(c gate.FieldChange) bool { return c.Effect == gate.Simulated })
	changesRuns := isSimulated || len(r.Changes) > 0 && !sameRuns(before, after)
	if changesRuns && !r.SkipsReplay {
		r.Replays = cmp.Or(before.Replays, reviewReplays)
		r.StartsEmpty = r.Jobs > 0 && !before.Config.Job(0).Carried
		versions, err := replay(ctx, []*scenario.Scenario{before, after}, r.Replays, o)
		if err != nil {
			return nil, err
		}
		r.Outcome = compare.Outcome(versions[0], versions[1], compare.Rules{Protected: o.Protected, GainIsUnseen: r.UnusedRecipients != nil})
		failsAnyway := r.Outcome.Lost != nil || r.Outages != nil
		guessedUnit := before.Warnings.OfWeight(notice.StopsAnswer).Only(notice.AssumedUnit)
		if guessedUnit != nil && !failsAnyway { // delays and timeouts depend on the unit
			return nil, fmt.Errorf("the change cannot be judged, because %s; %s", guessedUnit[0].Text, guessedUnit[0].Remedy)
		}
		lostLoad := before.Warnings.Only(coverage.Hole{Lacks: coverage.Load}.Note().Code)
		if lostLoad != nil && !failsAnyway { // a change may be harmless only at the lower load
			return nil, fmt.Errorf("the change cannot be judged on this log: %s", lostLoad[0].Text)
		}
		r.Findings = reviewFindings(notice.List(r.Findings), r.Outcome, before, after)
	}
	g := &gate.Report{Version: o.Version, Corpus: r.After.Path, ByOutcome: true, Scenarios: []gate.Scenario{}, Review: &r}
	g.Finish()
	return g, nil
}

func sameRuns(before, after *scenario.Scenario) bool {
	a, b := before.Policies[0], after.Policies[0]
	return a.Name == b.Name && maps.Equal(a.Params, b.Params) && before.Hash() == after.Hash()
}

func replay(ctx context.Context, sides []*scenario.Scenario, replays int, o Options) (versions []*compare.Version, err error) {
	progress.StageOfRuns(ctx, "replaying the log", len(sides)*replays)
	for _, s := range sides {
		each, jobs := collectJobs(s.Config, replays)
		options := study.Options{Parallel: o.Parallel, Replays: replays, EachReplay: each}
		outcomes, err := study.Run(ctx, s.Config, study.Choices(s), options)
		if err != nil {
			return nil, err
		}
		run := outcomes[0].FirstReplay(nil)
		run.Setup = outcomes[0].Setup
		metrics.AddReplays(&run, outcomes[0].Replays)
		versions = append(versions, &compare.Version{Configs: []*sim.Config{s.Config}, Runs: []*metrics.Run{&run}, Jobs: [][][]compare.Job{jobs}})
	}
	return versions, nil
}
