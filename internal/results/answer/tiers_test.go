package answer

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheTableOfTiersSetsTheSimulatedSetupUnderTheLog(t *testing.T) {
	figures := func(waitSeconds, preemptions float64) *metrics.TierFigures {
		waits := []metrics.TierWait{{Tier: tier.Tier{Priority: 9}, P95: &waitSeconds}}
		return &metrics.TierFigures{Waits: waits, Preemptions: preemptions, DiscardedGPUHours: 10 * preemptions}
	}
	const log, replay, unknown = "in the log", "simulated under Kueue", "not recorded"

	for name, c := range map[string]struct {
		simulated, recorded *metrics.TierFigures
		want                [][]string
	}{
		"one priority":        {nil, nil, nil},
		"too many tiers":      {&metrics.TierFigures{Waits: make([]metrics.TierWait, mostTiers+1)}, nil, nil},
		"no preemption":       {figures(3600, 0), nil, [][]string{{replay, "60m"}}},
		"only in the log":     {figures(3600, 0), figures(7200, 4), [][]string{{log, "2.0h", "4", "40"}, {replay, "60m", "0", "0"}}},
		"only in some replay": {figures(3600, 0.2), figures(7200, 0), [][]string{{log, "2.0h", unknown, unknown}, {replay, "60m", "1", "2"}}},
	} {
		check := &metrics.LogCheck{}
		check.Tiers = c.recorded

		got := TiersIn("under Kueue", c.simulated).Table(check).Rows
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: rows = %q, want %q", name, got, c.want)
		}
	}
}

func TestTheTableOfTiersHasTodaysReplayAboveAChange(t *testing.T) {
	waits := []metrics.TierWait{{P95: new(7200.0)}}
	tiers := TiersIn("with no preemption", &metrics.TierFigures{Waits: waits})
	tiers.Today = &metrics.TierFigures{Waits: waits, Preemptions: 3, DiscardedGPUHours: 9}

	want := [][]string{{"simulated as today", "2.0h", "3", "9"}, {"simulated with no preemption", "2.0h", "0", "0"}}
	if got := tiers.Table(nil).Rows; !reflect.DeepEqual(got, want) {
		t.Errorf("rows = %q, want %q", got, want)
	}
}
