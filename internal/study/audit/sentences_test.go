package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheMainCauseHasOverHalfOfTheWaiting(t *testing.T) {
	for shares, want := range map[Causes]metrics.RecordedCause{
		{Held: 0.6, Nodes: 0.4}:               metrics.WaitedWithRoom,
		{Limits: 0.6, Held: 0.4}:              metrics.WaitedForLimits,
		{Outages: 1}:                          metrics.WaitedForOutages,
		{Held: 0.4, Outages: 0.3, Nodes: 0.3}: "",
		{Nodes: 1}:                            "",
		{}:                                    "",
	} {
		if got := (Summary{Waiting: &shares}).MainCause(); got != want {
			t.Errorf("%+v: got %q", shares, got)
		}
	}
}
