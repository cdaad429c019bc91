package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
)

func TestAPlanSaysIfItsChangesRequeueMoreJobs(t *testing.T) {
	for after, want := range map[float64]bool{159: true, 87: false, 1: false} {
		p := &Plan{Kind: answer.MakeChanges, Requeues: &Requeues{Before: 86, After: after}}
		if got := p.review().Losses; (got != "") != want {
			t.Errorf("with %g requeues, the review says %q, want a sentence: %t", after, got, want)
		}
	}
}
