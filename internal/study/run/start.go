package run

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// CheckStart tests the choice of a comparison, or else a single policy, with the other start of a log. It gives the outcomes the result
// if that matters. isStated says that the user has given the start. The error is that of a run.
func CheckStart(ctx context.Context, s *scenario.Scenario, c *steps.Comparison, isStated bool) (err error) {
	outcomes, choice := c.Policies, c.Choice
	var other *metrics.OtherStart
	var isTested bool
	switch {
	case outcomes[0].Loop().IsLasting() && len(outcomes) == 1, choice != nil && choice.Recommendation.EndsLoop(): // the loop stops the answer
	case choice != nil:
		other, isTested, err = choice.WithOtherStart(isStated)
		c.Facts().OtherStart = other
	case len(outcomes) == 1:
		own := outcomes[0].Measure()
		other, isTested, err = steps.WithOtherStart(ctx, s, own, isStated, study.Options{Replays: len(own.Replays), OnlyDelays: true})
		s.Warnings.Add(ranking.StartNotes(other)...)
	}

	// The runs or the match now tell what the warning could only suspect.
	isJudged := isTested || choice != nil && record.Exists(s)
	if isJudged {
		s.Warnings = s.Warnings.Without(notice.LateWork)
		renewNotes(s, outcomes)
	}
	return err
}

func renewNotes(s *scenario.Scenario, outcomes []study.Outcome) {
	for i, c := range study.Choices(s) {
		o := &outcomes[i]
		o.Doubts = notice.Join(c.Doubts, o.OwnNotes().Only(notice.UncalledHook))
	}
}
