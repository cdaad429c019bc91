package advise

import (
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// withReview gives the brief of an advice what the slides of a review need.
func (a *Answer) withReview(b *answer.Brief) *answer.Brief {
	b.Review = func() answer.Review {
		r := answer.Review{Log: a.Log, IsNewCluster: a.Expected != nil, Options: ranking.OptionsOfChanges(b.Rows), Changes: ranking.ChangeSteps(b.Ruling)}
		r.IsPlain, r.Concerns = a.Verdict == Change && a.guessLabel() == "", a.concerns()
		return r
	}
	return b
}
