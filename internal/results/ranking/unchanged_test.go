package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// waitingRow has some minutes of delay and a p95 wait of some hours. Its jobs wait for one cause and, for 100,000 seconds, for the
// shape of the nodes.
func waitingRow(name string, minutes, p95Hours float64, cause string, seconds float64) *Candidate {
	c := having(replayedRow(name, minutes, minutes), tailWait, 3600*p95Hours)
	c.Runs[0].WaitingTime = &metrics.WaitingTime{Metrics: metrics.Values{{Name: cause, Number: seconds}, {Name: shapeWait, Number: 1e5}}}
	return c
}

func TestOnlyALongWaitThatNoRowChangesHasALever(t *testing.T) {
	const order = "waiting.order_seconds"
	for name, c := range map[string]struct {
		cause          string
		best, other    float64 // seconds of waiting for the cause
		p95Hours       float64
		match          string
		quotaIsCluster bool
		want           Lever
	}{
		"quotas":                     {cause: quotaWait, best: 9e5, other: 1e6, p95Hours: 5, want: QuotaLever},
		"too few GPUs":               {cause: capacityWait, best: 9e5, other: 1e6, p95Hours: 5, want: NodesLever},
		"the scheduler's order":      {cause: order, best: 9e5, other: 1e6, p95Hours: 5},
		"the scheduler's own limits": {cause: quotaWait, best: 9e5, other: 1e6, p95Hours: 5, quotaIsCluster: true},
		"a row changes the cause":    {cause: quotaWait, best: 9e5, other: 3e6, p95Hours: 5},
		"short waits":                {cause: quotaWait, best: 9e5, other: 1e6, p95Hours: 0.2},
		"only half of the waiting":   {cause: quotaWait, best: 1e5, other: 1e5, p95Hours: 5},
		"a poor match":               {cause: quotaWait, best: 9e5, other: 1e6, p95Hours: 5, match: "poor"},
	} {
		best := waitingRow("a", 100, c.p95Hours, c.cause, c.best)
		best.Runs[0].WaitingTime.QuotaIsCluster = c.quotaIsCluster
		best.Runs[0].Setup.Check = &metrics.LogCheck{Match: c.match}
		other := waitingRow("b", 150, c.p95Hours, c.cause, c.other)

		if got := UnchangedCauseIn(rankRows(best, other)); got.Lever != c.want {
			t.Errorf("%s: got %+v, want the lever %v", name, got, c.want)
		}
	}
}

func TestTheShareOfAnUnchangedCauseIsOfTheRecommendedRow(t *testing.T) {
	today, other := waitingRow("today", 101, 5, quotaWait, 7e5), waitingRow("other", 100, 5, quotaWait, 9e5)
	today.Runs[0].Setup.IsToday = true
	f := rankRows(other, today)
	if f.best[0].Name != "other" || Choice(f).Name != "today" {
		t.Fatalf("the best row is %s and the choice is %s, want other and today", f.best[0].Name, Choice(f).Name)
	}
	if got := UnchangedCauseIn(f).Share; got != 0.875 {
		t.Errorf("share = %g, want 0.875", got)
	}
}
