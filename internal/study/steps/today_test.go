package steps

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASweepDoesNotScaleAWaitThatHasEnded(t *testing.T) {
	grown := &metrics.Ceiling{IsTemporary: true, EndsWithGrowth: true, Growth: &metrics.Recovery{Day: 9}}
	wait := &metrics.RealWait{Waiting: metrics.RecordedWaiting{OtherShare: 1, CauseShare: 1, Detail: &metrics.CauseDetail{Held: &metrics.HeldJobs{Ceiling: grown}}}}

	clauses := realWaitClauses(nil, 20, wait, false)
	if len(clauses) != 1 || !strings.Contains(clauses[0], "go by the later days") || realWaitClauses(nil, 20, wait, true) != nil {
		t.Error(clauses)
	}
}
