package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

func TestOnlyHoursThatJobsOccupyGetAPrice(t *testing.T) {
	c := replayedRow("a", 0)
	for account, gpuHours := range map[ledger.Account]float64{ledger.Held: 10, ledger.Lost: 5, ledger.BlockedQuota: 1000} {
		having(c, accountMetric(account), gpuHours)
	}
	c.Runs[0].Cost = &metrics.Cost{
		Causes:       map[string]float64{"held": 20, "blocked_quota": 2000},
		Unproductive: map[string]float64{"lost": 15, "reserved": 300},
	}
	if gpuHours, cost := c.occupiedBadput(); gpuHours != 15 || cost != 35 {
		t.Errorf("%g GPU-hours cost %g, want 15 and 35", gpuHours, cost)
	}
}
