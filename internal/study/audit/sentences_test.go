package audit

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASummaryWithoutAListOfCausesKeepsItsShares(t *testing.T) {
	s := Summary{Waiting: &Causes{Nodes: 0.6, Outages: 0.4}, BacklogShare: 0.25, Detail: &metrics.CauseDetail{Outages: &metrics.RecordedOutages{}}}
	if got := s.Shares(); got != "40% of the real waiting was for outages, 35% for lack of nodes, 25% for the backlog after outages." {
		t.Error(got)
	}
}

func TestTheSharesAreOfTheWholeLogUnlessTheyLeaveOutItsFirstDays(t *testing.T) {
	for name, c := range map[string]struct {
		summary Summary
		opening string
	}{
		"all days":        {Summary{Waiting: &Causes{Nodes: 1}}, "Over the whole log, "},
		"the later days":  {Summary{Waiting: &Causes{Nodes: 1}, FirstDays: &FirstDays{Seconds: 3600, Share: 0.9}}, ""},
		"no waiting jobs": {Summary{Waiting: &Causes{}}, ""},
	} {
		if got, want := c.summary.SharesOfWholeLog(), c.opening+c.summary.Shares(); got != want {
			t.Errorf("%s: sentence = %q, want %q", name, got, want)
		}
	}
}
