package ranking

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheTeamsLoseByTheirMeanWaits(t *testing.T) {
	team := func(name string, first, later float64) metrics.Team {
		return metrics.Team{Name: name, P95: &first, MeanP95: new((first + later) / 2)}
	}
	before, after := measuredAs("gang", 0, nil), measuredAs("gang", 0, nil)
	before.Runs[0].Teams = []metrics.Team{team("a", 0, 0), team("b", 0, 0), team("c", 900, 900), team("d", 0, 0)}
	after.Runs[0].Teams = []metrics.Team{team("a", 900, 100), team("b", 600, 600), team("c", 900, 910), {Name: "d"}}

	want := []TeamLoss{{"d", 0, nil}, {"b", 0, new(600.0)}, {"a", 0, new(500.0)}}
	if got := NewEffect("more", &before, &after).Losers; !reflect.DeepEqual(got, want) {
		t.Errorf("losers = %v, want %v", got, want)
	}
}

func TestASmallShareOfALongWaitIsNoClearLoss(t *testing.T) {
	slight := TeamLoss{"a", 40_000, new(43_000.0)}
	doubled := TeamLoss{"b", 600, new(1200.0)}
	e := Effect{Losers: []TeamLoss{slight, doubled}}

	if got, want := e.clearLosers(), []TeamLoss{doubled}; !reflect.DeepEqual(got, want) {
		t.Errorf("clear losers = %v, want %v", got, want)
	}
}
