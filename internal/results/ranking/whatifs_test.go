package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Kueue with topology has delays of 20 minutes.
func TestWhetherNativeGangsNeedKueue(t *testing.T) {
	for _, c := range []struct {
		policy  string
		minutes float64
		ignores []string
		want    kueueNeed
	}{
		{"native-gang", 21, nil, kueueIsNotNeeded},
		{"native-gang", 24, nil, kueueIsAhead},
		{"native-gang", 10, []string{"queue quotas"}, kueueKeepsQuotas},
		{"backfill", 21, nil, kueueIsNoQuestion},
	} {
		today := fromToday(c.policy, metrics.DefaultStep, c.minutes)
		today.Setup.Ignores = c.ignores
		if got, _ := besideKubernetes(today).steps.needOfKueue(); got != c.want {
			t.Errorf("%+v: need = %v", c, got)
		}
	}
}
