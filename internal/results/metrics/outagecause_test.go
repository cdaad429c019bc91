package metrics

import "testing"

func TestAnOutageIsNoRemedyForAP95WaitThatStaysWithoutIt(t *testing.T) {
	for rest, want := range map[float64]bool{80: false, 50: true} {
		detail := &CauseDetail{P95Seconds: 100, RestP95Seconds: rest, Outages: &RecordedOutages{Count: 1}}
		w := &RecordedWaiting{NodesShare: 0.4, OtherShare: 0.6, CauseShare: 0.6, Detail: detail, ReplayP95Seconds: &rest}
		if got := w.Remedy(); (got != "") != want {
			t.Errorf("if %v%% stays: %q", rest, got)
		}
	}
}
