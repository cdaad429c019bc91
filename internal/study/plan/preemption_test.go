package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheRecordedRowHasTheBusyShareOfALogThatPreempts(t *testing.T) {
	const recorded, replayed = 0.91, 0.76
	for _, c := range []struct {
		label             string
		preemptions, want float64
	}{
		{recordedRow + ", overloaded", 275, recorded},
		{recordedRow, 0, replayed},
		{"25% more nodes", 275, replayed},
	} {
		p := &Plan{}
		p.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{BusyShare: recorded, Tiers: &metrics.TierFigures{Preemptions: c.preemptions}}}
		if got := p.busyInRow(c.label, replayed); got != c.want {
			t.Errorf("%s with %g preemptions: busy share = %g, want %g", c.label, c.preemptions, got, c.want)
		}
	}
}
