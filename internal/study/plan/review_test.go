package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestAPlanSaysIfItsChangesRequeueMoreJobs(t *testing.T) {
	for after, want := range map[float64]bool{159: true, 87: false, 1: false} {
		p := &Plan{Kind: answer.MakeChanges, Requeues: &Requeues{Before: 86, After: after}}
		if got := p.review().Losses; (got != "") != want {
			t.Errorf("with %g requeues, the review says %q, want a sentence: %t", after, got, want)
		}
	}
}

func TestTheBillOfAMixIsNotThePriceOfItsNewNodes(t *testing.T) {
	for mix, want := range map[*size.Mix]bool{nil: true, {}: false} {
		p := &Plan{IsWhole: true, Mix: mix, Cost: &Cost{Amount: 9}}
		if got := p.review().Cost; (got != nil) != want {
			t.Errorf("with the mix %v, the cost is %v, want one: %t", mix, got, want)
		}
	}
}
