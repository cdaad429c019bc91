package run

import (
	"context"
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
	sameStep := areCompatible(advice, otherAdvice)
	tried := proposedAmong(ownSteps, otherSteps)
	isHarmed := tried != nil && isHarmedBy(tried, otherSteps.All[0])
	hasLikeDelay := !ranking.DifferTwofold(todaysDelay(ownSteps), todaysDelay(otherSteps))
	agrees := sameStep && hasLikeDelay
	isMinorGuess := s.Config.Warm && !s.Warnings.Has(notice.LateWork) && !steps.HasMuchGuessedWork(s)
	if isMinorGuess && hasLikeDelay && !isHarmed {
		return nil
	}

	answer := otherAnswer(otherSteps, tried)
	if isHarmed {
		answer += saferChange(ownSteps, otherSteps)
	}
	note := startNote(s, answer)
	facts := &metrics.OtherStart{
		WorkDelaySeconds: todaysDelay(otherSteps),
		NeedsChange:      otherSteps.NeedsChange(),
		IsWarm:           other.Config.Warm,
		AdvisesOtherwise: !sameStep,
		IsHarmed:         isHarmed,
		IsOverloaded:     otherSteps.Notes().Has(notice.Overloaded),
	}
	if tried != nil {
		facts.ChangedWorkDelaySeconds = new(tried.Amount(metrics.WorkDelay))
	}
	if agrees {
		note = note.Weighing(notice.MayChange)
	} else {
		ownSteps.All[0].Runs[0].Setup.Step.OtherStart = facts
	}

	s.Warnings = append(s.Warnings.Without(notice.LateWork), note)
	renewNotes(s, outcomes)
	return nil
}

func renewNotes(s *scenario.Scenario, outcomes []study.Outcome) {
	for i, c := range study.Choices(s) {
		outcomes[i].Doubts, outcomes[i].Caveats = c.Doubts, c.Caveats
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

// proposedAmong returns the row of some other steps with the changes that some steps propose, or nil.
func proposedAmong(proposing, other *ranking.Steps) *ranking.Candidate {
	rows := other.Rows()
	at := slices.IndexFunc(rows, func(row *ranking.Candidate) bool {
		return !other.IsOtherScheduler(row) && slices.Equal(other.Changes(row), proposing.Changes(proposing.Proposed()))
	})
	if at < 0 || !proposing.NeedsChange() {
		return nil
	}
	return rows[at]
}

// isHarmedBy also counts a work delay that is a third longer in the mean, since replays that overlap do not show a change to be safe.
func isHarmedBy(change, today *ranking.Candidate) bool {
	c, _ := ranking.Compare(change, today) // steps can be ranked
	after, before := change.Amount(metrics.WorkDelay), today.Amount(metrics.WorkDelay)
	return c.WorkDelay == ranking.B || ranking.FarApart(after, before) && 3*after > 4*before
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
	case tried != nil && isHarmedBy(tried, today):
		return "that change harms: work finishes " + ranking.WorkDelayOf(tried) + " late instead of " + ranking.WorkDelayOf(today)
	case !other.NeedsChange() && tradeOff >= 0:
		return other.Noun(changes[tradeOff]) + " is a trade-off: " + ranking.Gain(today, changes[tradeOff])
	case !other.NeedsChange():
		return "no step gains much: " + other.Lateness()
	case tried == other.Reached() && tried.HasFarLowerMean(today):
		return "the same step helps: work finishes " + ranking.WorkDelayOf(tried) + " late instead of " + ranking.WorkDelayOf(today)
	}
	return other.Proposal()
}

// saferChange continues the answer with the row that the other start proposes, if that helps in the table too.
func saferChange(own, other *ranking.Steps) string {
	row := proposedAmong(other, own)
	if row == nil || !row.Beats(own.All[0]) {
		return ""
	}
	return "; " + own.Noun(row) + " helps with both starts"
}

func startNote(s *scenario.Scenario, answer string) notice.Note {
	if empty := s.Warnings.Only(notice.LateWork); len(empty) > 0 {
		return empty[0].WithRemedy("; ", "with them (--set workload.start=warm) %s", answer).
			WithShort("The table assumes an empty start. With a busy one, %s.", answer)
	}
	return notice.Doubt(notice.OtherStart, "the cluster starts with guessed jobs, which may not have run").
		WithRemedy("; ", "without them (--set workload.start=empty) %s", answer).
		WithShort("The table assumes a busy start. With an empty one, %s.", answer)
}
