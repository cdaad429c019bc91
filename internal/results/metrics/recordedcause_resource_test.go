package metrics

import "testing"

func TestAReplayWithTheSameWaitLeavesTheRemedyForMemory(t *testing.T) {
	for lacked, hasRemedy := range map[LackedResource]bool{LackedMemory: true, LackedUnknown: false} {
		w := &RecordedWaiting{OtherShare: 1, CauseShare: 1, ReplayP95Seconds: new(9000.0),
			Detail: &CauseDetail{P95Seconds: 9000, Held: &HeldJobs{Lacked: lacked}}}
		if got := w.Remedy(); (got != "") != hasRemedy {
			t.Errorf("%s: %q", lacked, got)
		}
	}
}
