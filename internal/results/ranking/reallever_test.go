package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestALesserCauseLeavesTheRestOfTheRecordedWait(t *testing.T) {
	for want, detail := range map[string]metrics.CauseDetail{
		"about 6.0h": {Outages: &metrics.RecordedOutages{}},
		"about 5.0h": {Held: &metrics.HeldJobs{Few: &metrics.FewJobs{OthersP95Seconds: 5 * 3600}}},
		"":           {Limit: &metrics.RecordedLimit{}},
	} {
		detail.P95Seconds, detail.RestP95Seconds = 9*3600, 6*3600
		if got := P95Left(&metrics.RecordedWaiting{OtherShare: 0.3, Detail: &detail, ReplayP95Seconds: new(3600.0)}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestQueuesWithNothingToBorrowLackGPUs(t *testing.T) {
	waitingFor := func(cause string, minutes float64) *Candidate {
		row := &Candidate{Runs: []*metrics.Run{new(fromToday("gang", metrics.DefaultStep, minutes))}}
		row.Runs[0].Metrics = append(row.Runs[0].Metrics, metrics.Value{Name: "wait.p95_seconds", Number: 3600})
		row.Runs[0].WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: cause, Number: 1e6}, {Name: metrics.WaitingTotal, Number: 1e6}}}
		return row
	}
	for borrowing, want := range map[*Candidate]bool{waitingFor(capacityWait, 300): true, waitingFor(capacityWait, 100): false, waitingFor(quotaWait, 300): false} {
		steps := &Steps{All: []*Candidate{waitingFor(quotaWait, 300)}, Borrowing: borrowing, Recommended: borrowing}
		if steps.LeavesLackOfGPUs() != want {
			t.Errorf("with %+v: %v", borrowing.Runs[0].WaitingTime, !want)
		}
	}
}
