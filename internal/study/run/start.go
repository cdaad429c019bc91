package run

import (
	"context"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// CheckStart runs other, which is s with its steps.OtherStart, and adds a warning with that answer to s and its outcomes.
// If the two answers differ, the warning is part of the headline, and the first step gets the other delay.
func CheckStart(ctx context.Context, s, other *scenario.Scenario, outcomes []study.Outcome, opts study.Options) error {
	if other.Config.NumJobs() == s.Config.NumJobs() {
		return nil
	}
	otherOutcomes, err := steps.Run(ctx, other, opts)
	if err != nil {
		return err
	}
	ownSteps := ranking.StepsIn(study.Compare(s, outcomes).Finding)
	otherSteps := ranking.StepsIn(study.Compare(other, otherOutcomes).Finding)
	if ownSteps == nil || otherSteps == nil {
		return nil
	}

	if recordRulesOut(s, otherSteps, ownSteps) {
		s.Warnings = s.Warnings.Without(notice.LateWork)
		renewNotes(s, outcomes)
		return nil
	}

	advice, otherAdvice := adviceOf(ownSteps), adviceOf(otherSteps)
	if otherAdvice != nil { // more than a little is at stake then
		advice = ownSteps.Changes(ownSteps.Reached())
	}
	tried, err := repeated(ctx, ownSteps, other, otherSteps, opts)
	if err != nil {
		return err
	}
	sameStep := areCompatible(advice, otherAdvice) || helpsAsMuch(tried, otherSteps)
	isHarmed := tried != nil && (tried.Harms(otherSteps.All[0]) || becomesTradeOff(ownSteps.All[0], ownSteps.Reached(), otherSteps.All[0], tried))
	hasLikeDelay := !ranking.DifferTwofold(todaysDelay(ownSteps), todaysDelay(otherSteps))
	if tried != nil { // the gain can differ although today's delay does not
		own, others := ownSteps.Reached().Amount(metrics.WorkDelay), tried.Amount(metrics.WorkDelay)
		hasLikeDelay = hasLikeDelay && !(ranking.DifferTwofold(own, others) && 4*math.Abs(own-others) > todaysDelay(ownSteps))
	}
	agrees := sameStep && hasLikeDelay && !isHarmed
	isMinorGuess := s.Config.Warm && !s.Warnings.Has(notice.LateWork) && !steps.HasMuchGuessedWork(s)
	if isMinorGuess && hasLikeDelay && !isHarmed {
		return nil
	}

	answer := otherAnswer(otherSteps, tried)
	if isHarmed {
		safer, err := repeated(ctx, otherSteps, s, ownSteps, opts)
		if err != nil {
			return err
		}
		if today := ownSteps.All[0]; safer != nil && safer.HasFarLowerMean(today) && !safer.Harms(today) {
			answer += "; " + otherSteps.Noun(otherSteps.Reached()) + " helps with both starts"
		}
	}
	note := startNote(s, answer)
	facts := &metrics.OtherStart{
		WorkDelaySeconds: todaysDelay(otherSteps),
		JobDelaySeconds:  otherSteps.All[0].Amount(metrics.JobDelay),
		NeedsChange:      otherSteps.NeedsChange() && !otherSteps.RestsOnGuess(), // one guess on top of another decides nothing
		Changed:          ownSteps.DelaysAfter(otherSteps.All[0], tried),
		IsWarm:           other.Config.Warm,
		AdvisesOtherwise: !sameStep,
		IsHarmed:         isHarmed,
		IsOverloaded:     otherSteps.Notes().Has(notice.Overloaded),
	}
	if !agrees {
		ownSteps.All[0].Runs[0].Setup.Step.OtherStart = facts
	}
	switch {
	case agrees:
		note = note.Weighing(notice.MayChange)
	case ownSteps.GivesBothStarts(), ownSteps.GivesOnlyRange():
		note = note.Weighing(notice.Background)
	}

	s.Warnings = append(s.Warnings.Without(notice.LateWork), note)
	renewNotes(s, outcomes)
	return nil
}

// helpsAsMuch reports whether a change, which may be nil, is a clear gain among other steps, although those have not found it.
func helpsAsMuch(tried *ranking.Candidate, other *ranking.Steps) bool {
	if tried == nil || other.LittleIsAtStake() {
		return false
	}
	today := other.All[0]
	isClearGain := tried.Beats(today) && tried.HasFarLowerMean(today) && !ranking.HasDrawback(today, tried)
	return isClearGain && !other.Reached().HasFarLowerMean(tried)
}

// becomesTradeOff reports whether a change has a drawback only with the other start.
func becomesTradeOff(today, changed, otherToday, otherChanged *ranking.Candidate) bool {
	return ranking.HasLargeDrawback(otherToday, otherChanged) && !ranking.HasDrawback(today, changed)
}

// CheckStartOfOne is CheckStart for a scenario without steps. It does nothing unless that has one policy.
func CheckStartOfOne(ctx context.Context, s *scenario.Scenario, outcomes []study.Outcome, isStated bool) error {
	if len(outcomes) != 1 {
		return nil
	}
	doubt, hasRun, err := steps.StartRange(ctx, s, outcomes[0].Measure(), isStated)
	if hasRun {
		s.Warnings = append(s.Warnings.Without(notice.LateWork), doubt...)
		renewNotes(s, outcomes)
	}
	return err
}

func renewNotes(s *scenario.Scenario, outcomes []study.Outcome) {
	for i, c := range study.Choices(s) {
		o := &outcomes[i]
		o.Doubts, o.Caveats = notice.Join(c.Doubts, o.OwnNotes().Only(notice.UncalledHook)), c.Caveats
	}
}

// recordRulesOut reports whether the recorded waits match today's scheduler with the start of the table, and not with the other.
func recordRulesOut(s *scenario.Scenario, other, own *ranking.Steps) bool {
	log := record.ReferenceOf(s)
	matches := func(steps *ranking.Steps) bool {
		return log.Mismatch([]record.Waits{record.WaitsOf(steps.All[0].Runs[0])}) == nil
	}
	return own.BeginsAtToday() && matches(own) && !matches(other)
}

// adviceOf returns all changes of a headline, or nil if it needs none.
func adviceOf(compared *ranking.Steps) []string {
	if !compared.NeedsChange() {
		return nil
	}
	return compared.Changes(compared.Reached())
}

// areCompatible reports whether two headlines need no change, or one has all changes of the other.
func areCompatible(a, b []string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	lacksOne := slices.ContainsFunc(a, func(change string) bool { return !slices.Contains(b, change) })
	return len(b) == 0 || len(a) > 0 && !lacksOne
}

func todaysDelay(compared *ranking.Steps) float64 { return compared.All[0].Amount(metrics.WorkDelay) }

// repeated returns the row that has the changes which some steps propose, on another scenario. It takes that from the
// scenario's own steps if it can. The row is nil if no change is needed, or it does not apply.
func repeated(ctx context.Context, proposing *ranking.Steps, on *scenario.Scenario, its *ranking.Steps, opts study.Options) (*ranking.Candidate, error) {
	if !proposing.NeedsChange() {
		return nil, nil
	}
	changes := proposing.Changes(proposing.Reached())
	for _, row := range its.Rows() {
		if !its.IsOtherScheduler(row) && slices.Equal(its.Changes(row), changes) {
			return row, nil
		}
	}

	opts.Replays = max(opts.Replays, len(its.All[0].Runs[0].Replays))
	return steps.RepeatProposal(ctx, on, proposing, opts)
}

func isTradeOff(change, today *ranking.Candidate) bool {
	c, _ := ranking.Compare(change, today) // steps can be ranked
	return c.Winner == ranking.Neither && (c.WorkDelay == ranking.A || c.JobDelay == ranking.A)
}

// otherAnswer is a clause on the steps with the other start. tried is their row with the change that the table
// proposes, or nil.
func otherAnswer(other *ranking.Steps, tried *ranking.Candidate) string {
	today := other.All[0]
	changes := lists.Filter(other.Rows(), func(row *ranking.Candidate) bool { return row == other.Borrowing || slices.Contains(other.All, row) })
	tradeOff := slices.IndexFunc(changes, func(row *ranking.Candidate) bool { return isTradeOff(row, today) })
	switch {
	case tried != nil && tried.Harms(today):
		return "that change harms: " + ranking.Harm(today, tried)
	case tried != nil && ranking.HasDrawback(today, tried):
		return "that change is a trade-off: " + ranking.Gain(today, tried)
	case helpsAsMuch(tried, other):
		return sameStepHelps(today, tried)
	case !other.NeedsChange() && tradeOff >= 0:
		return other.Noun(changes[tradeOff]) + " is a trade-off: " + ranking.Gain(today, changes[tradeOff])
	case !other.NeedsChange():
		return "no step gains much: " + other.Lateness()
	case tried != nil && tried.HasFarLowerMean(today) && !other.Reached().HasFarLowerMean(tried):
		return sameStepHelps(today, tried)
	}
	return other.Proposal()
}

func sameStepHelps(today, tried *ranking.Candidate) string {
	return "the same step helps: work finishes " + ranking.WorkDelayOf(tried) + " late instead of " + ranking.WorkDelayOf(today)
}

func startNote(s *scenario.Scenario, answer string) notice.Note {
	if empty := s.Warnings.Only(notice.LateWork); len(empty) > 0 {
		return empty[0].WithRemedy("; ", "with them (--set workload.start=warm) %s", answer).
			WithShort("If the cluster was busy when the log began, %s.", answer)
	}
	return notice.Doubt(notice.OtherStart, "the cluster starts with guessed jobs, which may not have run").
		WithRemedy("; ", "without them (--set workload.start=empty) %s", answer).
		WithShort("If the cluster was empty when the log began, %s.", answer)
}
