package metrics

import "testing"

func TestASmallCauseRivalsOnlyASmallerShareOfNodes(t *testing.T) {
	for shares, want := range map[[2]float64]bool{{0.18, 0.35}: false, {0.18, 0.1}: true, {0.3, 0.45}: true} {
		w := RecordedWaiting{CauseShare: shares[0], NodesShare: shares[1]}
		if w.RivalsNodes() != want {
			t.Errorf("%+v: got %v", w, !want)
		}
	}
}

func TestADailyRuleDoesNotLeadOverStatedQuotas(t *testing.T) {
	for atQuotas, want := range map[float64]bool{0: true, 0.5: false} {
		w := &RecordedWaiting{NodesShare: 0.2, QuotaShare: atQuotas, OtherShare: 0.25, Detail: &CauseDetail{Held: &HeldJobs{Daily: &DailyStart{}}}}
		if w.IsHeldByDailyRule() != want {
			t.Errorf("with a share of %v at quotas: %v", atQuotas, !want)
		}
	}
}

func TestJobsInChainsNeedNotHaveHadRoom(t *testing.T) {
	w := &RecordedWaiting{OtherCause: WaitedWithRoom, CauseShare: 0.3, Detail: &CauseDetail{Held: &HeldJobs{InChains: true}}}
	if w.BriefRemedy() != "look for dependencies behind 30% of the waiting" || w.CauseWords() != "while jobs were held" {
		t.Error(w.BriefRemedy(), w.CauseWords())
	}
}

func TestAReplayWithLargeRequestsCanBeTheHighEnd(t *testing.T) {
	for lacked, want := range map[LackedResource]float64{LackedCPUs: 60, LackedUnknown: 900} {
		w := RecordedWaiting{ReplayP95Seconds: new(900.0), Detail: &CauseDetail{RestP95Seconds: 60, Held: &HeldJobs{Lacked: lacked}}}
		if low, high := w.P95WithoutCause(); low != want || high != 900 {
			t.Errorf("%s: %v to %v", lacked, low, high)
		}
	}
}
