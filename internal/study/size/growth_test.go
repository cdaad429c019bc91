package size

import "testing"

func TestALifetimeHasBothEnds(t *testing.T) {
	l, err := LifetimeOf(8, 0.1, func(factor float64, samePeaks bool) (bool, error) {
		return factor < 1.2 || !samePeaks && factor < 1.7, nil
	})
	if got := l.Outcome("still meet the target", "miss the target"); err != nil || got != "miss the target from month 6, or month 2 if the new jobs come at today's peaks" {
		t.Error(got, err)
	}
}
