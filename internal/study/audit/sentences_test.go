package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestCausesOtherThanNodesCountTogether(t *testing.T) {
	for shares, want := range map[Causes]metrics.RecordedCause{
		{Held: 0.6, Nodes: 0.4}:               metrics.WaitedWithRoom,
		{Limits: 0.6, Held: 0.4}:              metrics.WaitedForLimits,
		{Outages: 1}:                          metrics.WaitedForOutages,
		{Held: 0.3, Outages: 0.4, Nodes: 0.3}: metrics.WaitedForOutages,
		{Held: 0.4, Unclear: 0.3, Nodes: 0.3}: "",
		{Nodes: 1}:                            "",
		{}:                                    "",
	} {
		if got := (Summary{Waiting: &shares}).Recorded().Remedy(); got != (&metrics.RecordedWaiting{OtherCause: want}).OtherRemedy() {
			t.Errorf("%+v: got %q", shares, got)
		}
	}
}

func TestASmallBacklogIsNamedWithTheOutages(t *testing.T) {
	s := Summary{Waiting: &Causes{Nodes: 0.84, Outages: 0.16}, BacklogShare: 0.02}
	if got := s.Shares(); got != "82% of the real waiting was for nodes, 18% for outages." {
		t.Error(got)
	}
}

func TestTheSharesNameADailyRule(t *testing.T) {
	held := &metrics.HeldJobs{Daily: &metrics.DailyStart{Share: 0.45}}
	s := Summary{Waiting: &Causes{Nodes: 0.4, Held: 0.3, Unclear: 0.3}, Detail: &metrics.CauseDetail{Held: held}}
	if got := s.Shares(); got != "45% of the real waiting was for a daily rule, 40% for nodes." {
		t.Error(got)
	}
}
