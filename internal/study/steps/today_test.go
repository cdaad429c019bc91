package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASweepDoesNotScaleAWaitThatHasEnded(t *testing.T) {
	grown := &metrics.Ceiling{IsTemporary: true, EndsWithGrowth: true, Growth: &metrics.Recovery{Day: 9}}
	wait := &metrics.RealWait{Waiting: metrics.RecordedWaiting{OtherShare: 1, CauseShare: 1, Detail: &metrics.CauseDetail{Held: &metrics.HeldJobs{Ceiling: grown}}}}

	if clauses := realWaitClauses(20, wait); clauses != nil {
		t.Error(clauses)
	}
}
