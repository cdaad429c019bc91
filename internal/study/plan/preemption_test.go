package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheRecordedRowHasTheBusyShareOfALogThatPreempts(t *testing.T) {
	const recorded, replayed = 0.91, 0.76
	for _, c := range []struct {
		kind              answer.RowKind
		preemptions, want float64
	}{
		{answer.RecordedRow, 275, recorded},
		{answer.RecordedRow, 0, replayed},
		{answer.PlainRow, 275, replayed},
	} {
		p := &Plan{}
		p.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{BusyShare: recorded, Tiers: &metrics.TierFigures{Preemptions: c.preemptions}}}
		if got := p.busyInRow(c.kind, replayed); got != c.want {
			t.Errorf("kind %d with %g preemptions: busy share = %g, want %g", c.kind, c.preemptions, got, c.want)
		}
	}
}

func TestTheRecordedRowHasTheBusyShareOfALogThatRefutesItsPods(t *testing.T) {
	const recorded, replayed = 0.69, 0.53
	for weight, want := range map[notice.Weight]float64{notice.MayReverse: recorded, notice.MayChange: replayed} {
		p := &Plan{}
		p.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{BusyShare: recorded}}
		p.Warnings = notice.Each(notice.PodsExceedNodes, weight, "the pods are a guess")
		if got := p.busyInRow(answer.RecordedRow, replayed); got != want {
			t.Errorf("with a note of the weight %v: busy share = %g, want %g", weight, got, want)
		}
	}
}
