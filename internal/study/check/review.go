package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/internal/study/record"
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
	if err := judge(ctx, &r, before, after, o, false); err != nil {
		return nil, err
	}
	g := &gate.Report{Version: o.Version, Corpus: r.After.Path, ByOutcome: true, Scenarios: []gate.Scenario{}, Review: &r}
	g.Finish()
	return g, nil
}

// judge adds the outcome to a review. With addsReplays, a log whose replays spread widely gets decidingReplays, unless its scenario states a number.
func judge(ctx context.Context, r *gate.Review, before, after *scenario.Scenario, o Options, addsReplays bool) error {
	was := &before.Policies[0]
	hidden := hiddenEdits(was.Overruled(), was.Params, &after.Policies[0])
	if hidden != nil && r.Outages == nil {
		return errors.New(hiddenEditsProblem(hidden))
	}

	r.AllowsUnmodelled = o.AllowUnmodelled
	r.Strict = o.Strict
	r.Jobs, r.GPUs = before.Config.NumJobs(), int(before.OwnedGPUs()/topology.Milli)
	isSimulated := slices.ContainsFunc(r.Changes, func(c gate.FieldChange) bool { return c.Effect == gate.Simulated })
	changesRuns := isSimulated || len(r.Changes) > 0 && !sameRuns(before, after)
	if changesRuns && !r.SkipsReplay {
		r.StartsEmpty = r.Jobs > 0 && !before.Config.Job(0).Carried
		sides := sides{{scenario: before}, {scenario: after}}
		r.Replays = cmp.Or(before.Replays, reviewReplays)
		err := sides.replay(ctx, r.Replays, o)
		if err == nil && addsReplays && before.Replays == 0 && sides.spreadWidely() {
			r.Replays = decidingReplays
			err = sides.replay(ctx, r.Replays, o)
		}
		if err != nil {
			return err
		}
		r.Outcome = compare.Outcome(sides[0].version(), sides[1].version(), compare.Rules{Protected: o.Protected, GainIsUnseen: r.UnusedRecipients != nil})
		failsAnyway := r.Outcome.Lost != nil || r.Outages != nil
		guessedUnit := before.Warnings.OfWeight(notice.StopsAnswer).Only(notice.AssumedUnit)
		if guessedUnit != nil && !failsAnyway { // delays and timeouts depend on the unit
			return fmt.Errorf("the change cannot be judged, because %s; %s", guessedUnit[0].Text, guessedUnit[0].Remedy)
		}
		if other := before.Parsed().Facts.Only(notice.FactOtherScheduler); other != nil && r.Outages == nil {
			return fmt.Errorf("the change cannot be judged, because the pods use %s, which gangplan does not simulate; "+
				"to replay them under the scheduler of the manifests in its place, name that with --scheduler", other[0].Value)
		}
		lostLoad := before.Warnings.Only(coverage.Hole{Lacks: coverage.Load}.Note().Code)
		if lostLoad != nil && !failsAnyway { // a change may be harmless only at the lower load
			return fmt.Errorf("the change cannot be judged on this log: %s", lostLoad[0].Text)
		}
		was, replayed, err := record.RunAsItWas(ctx, before, sides[0].run)
		if err != nil {
			return err
		}
		var onMatch notice.List
		r.Match, onMatch = matchOf(was, replayed)
		r.Findings = reviewFindings(slices.Concat(notice.List(r.Findings), onMatch), r.Outcome, before, after)
	}
	return judgeCounts(ctx, r, before)
}

// otherLoggedScheduler is the code of the note on a log that another scheduler has run, or may have.
const otherLoggedScheduler notice.Code = "other-logged-scheduler"

// matchOf sets the run before a change against the recorded waits. The match is nil without those, and if another scheduler has run the log.
func matchOf(before *scenario.Scenario, run *metrics.Run) (*metrics.LogCheck, notice.List) {
	today := before.Policies[0].Name
	if logged := file.Or(before.Parsed().Workload.Logged, file.Logged{}).Policy; logged != nil && file.PolicyName(logged.Name) != today && record.Exists(before) {
		return nil, notice.List{notice.Warning(otherLoggedScheduler, "the log was recorded under %s, so its waits cannot check a replay under %s",
			ranking.SchedulerOf(file.PolicyName(logged.Name)), ranking.SchedulerOf(today))}
	}

	log, replayed := record.ReferenceOf(before), record.WaitsOf(run)
	match, notes := log.Grade(replayed), overstatedWaits(log, replayed)
	mayHaveMoved := today != "per-pod" // a site moves away from kube-scheduler, and not to it
	if mayHaveMoved && match != nil && match.Match == metrics.PoorMatch && match.RecordedSeconds > match.ReplaySeconds {
		notes.Add(notice.Doubt(otherLoggedScheduler, "the logged waits are much longer than the replayed ones, as they are in a log from before a move to %s",
			ranking.SchedulerOf(today)).WithRemedy(". ", "If another scheduler ran the log, name it, as with --set workload.logged.policy=kube-scheduler"))
	}
	return match, notes
}

func overstatedWaits(log record.Reference, before record.Waits) notice.List {
	waits, isOverstated := log.OverstatedIn(before)
	if !isOverstated {
		return nil
	}
	note := notice.Doubt(gate.OverstatedWaits, "before the change, the mean wait is %s in the replay, and %s in the log",
		tableprint.Rounded(waits.Predicted), tableprint.Rounded(waits.Recorded))
	return notice.List{note.WithRemedy(": ", "check that the nodes and the manifests are those that ran the log")}
}

func sameRuns(before, after *scenario.Scenario) bool {
	a, b := before.Policies[0], after.Policies[0]
	return a.Name == b.Name && maps.Equal(a.Params, b.Params) && before.Hash() == after.Hash()
}

// A side is one version of a review, with the replays that it has so far.
type side struct {
	scenario *scenario.Scenario
	run      *metrics.Run
	later    []metrics.Replay // all but the first
	jobs     [][]compare.Job  // by replay
}

// sides are those before and after a change.
type sides [2]side

// replay brings both sides to a number of replays, and keeps those that they have.
func (both *sides) replay(ctx context.Context, replays int, o Options) error {
	progress.StageOfRuns(ctx, "replaying the log", len(both)*replays)
	for i := range both {
		s := &both[i]
		each, jobs := collectJobs(s.scenario.Config, replays)
		copy(jobs, s.jobs)
		options := study.Options{Parallel: o.Parallel, Replays: replays, EachReplay: each, MadeReplays: s.later}
		outcomes, err := study.Run(ctx, study.WithSameCopies(s.scenario.Config), study.Choices(s.scenario), options)
		if err != nil {
			return err
		}

		run := outcomes[0].FirstReplay(nil)
		run.Setup = outcomes[0].Setup
		metrics.AddReplays(&run, outcomes[0].Replays)
		s.run, s.later, s.jobs = &run, outcomes[0].Replays, jobs
	}
	return nil
}

func (both *sides) spreadWidely() bool {
	return spreadsWidely(both[0].run) || spreadsWidely(both[1].run)
}

func (s *side) version() *compare.Version {
	return &compare.Version{Configs: []*sim.Config{s.scenario.Config}, Runs: []*metrics.Run{s.run}, Jobs: [][][]compare.Job{s.jobs}}
}
