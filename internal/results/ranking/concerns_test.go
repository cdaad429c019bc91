package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestALimitThatProtectsTheOthersIsNotRemoved(t *testing.T) {
	const clause = "100% of the waiting was at a limit of 32 GPUs (2 users): review it"
	limit := &metrics.RecordedLimit{Kind: metrics.OfUser, Names: []string{"a", "b"}, GPUs: 32, OthersP95Seconds: new(7200.0)}
	cause := metrics.NewCause(metrics.CauseLimit, 1, metrics.CauseDetail{Limit: limit})

	for replayed, want := range map[float64]string{
		90000: clause + ". Do not remove the limit: the other users' p95 wait of 2.0h could rise towards 25h",
		9000:  clause,
	} {
		waiting := &metrics.RecordedWaiting{Detail: &cause.Evidence, ReplayP95Seconds: &replayed}
		if got := CauseClause(waiting, &cause); got != want {
			t.Error(got)
		}
	}
}
