package record

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestChangesGainOnlyWhatTheyWaitLessThanTheLog(t *testing.T) {
	const hour = 3600
	p95 := MetricOf("p95")

	// The log has four hours. A wait that is scaled from a replay is expected to be the recorded one where the simulation has that replay's.
	for name, c := range map[string]struct {
		today, changed float64 // simulated on the recorded cluster; 0 if unknown
		scaledFrom     float64
	}{
		"changes that only mend the replay": {12 * hour, 4 * hour, 4 * hour},
		"changes that mend a part of it":    {12 * hour, 6 * hour, 6 * hour},
		"changes that beat the log":         {12 * hour, 1 * hour, 4 * hour},
		"changes that do harm":              {12 * hour, 20 * hour, 12 * hour},
		"changes that have not run there":   {12 * hour, 0, 4 * hour},
		"a good match":                      {4.5 * hour, 1 * hour, 4.5 * hour},
	} {
		r := &Record{terms: map[string]terms{p95: withoutAudit(4*hour, c.today)}, meanToday: map[string]float64{p95: c.today}}
		var waits metrics.Values
		if c.changed > 0 {
			waits = metrics.Values{{Name: p95, Number: c.changed}}
		}

		changed := r.AfterChanges(waits, waits)
		first, _ := changed.Estimate(p95, c.scaledFrom)
		mean, _ := changed.ForMeans().Estimate(p95, c.scaledFrom)
		if first.Expected != 4*hour || mean != first || changed.Discounts(p95) != r.OverstatesSomeWait() {
			t.Errorf("%s: estimate = %+v, and %+v for a mean; want the recorded wait", name, first, mean)
		}
		if asIs, _ := r.Estimate(p95, c.today); asIs.Expected != 4*hour || r.Discounts(p95) {
			t.Errorf("%s: today's settings get %+v, want the recorded wait", name, asIs)
		}
	}
}

func TestALogShowsWhetherLimitsAreLifted(t *testing.T) {
	for _, c := range []struct {
		changes []string
		want    bool
	}{
		{[]string{"packing", "gang-admission + topology"}, true},
		{[]string{"packing", "gang-admission + borrowing"}, false},
		{[]string{metrics.QuotasChange}, false},
		{[]string{"user-limits"}, false},
		{nil, false},
	} {
		if got := MayBeInPlace(c.changes); got != c.want {
			t.Errorf("MayBeInPlace(%q) = %t, want %t", c.changes, got, c.want)
		}
	}
}
