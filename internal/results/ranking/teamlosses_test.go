package ranking

import (
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func effectOnTeams(before, after []metrics.Team) *Effect {
	today, whatIf := measuredAs("gang", 0, nil), measuredAs("gang", 0, nil)
	today.Runs[0].Teams = before
	whatIf.Runs[0].Teams = after
	return NewEffect("more", &today, &whatIf)
}

func delayLoss(team string, before, after float64) TeamLoss {
	return TeamLoss{Team: team, JobDelayBeforeSeconds: before, JobDelayAfterSeconds: &after}
}

func TestTheTeamsLoseByTheirJobDelaysAndKeepTheirWaits(t *testing.T) {
	team := func(name string, p95, delay float64) metrics.Team {
		return metrics.Team{Name: name, P95: new(0.0), MeanP95: &p95, JobDelay: &delay}
	}
	e := effectOnTeams(
		[]metrics.Team{team("longer tail", 1000, 170), team("small", 0, 0), team("large", 9000, 5000)},
		[]metrics.Team{team("longer tail", 1300, 175), team("small", 0, 100), team("large", 9000, 7000)})

	want := []TeamLoss{{"large", new(9000.0), new(9000.0), 5000, new(7000.0), 0}, {"small", new(0.0), new(0.0), 0, new(100.0), 0}}
	if !reflect.DeepEqual(e.Losers, want) {
		t.Errorf("losers = %v, want %v", e.Losers, want)
	}
}

func TestATeamWhoseJobsNeverFinishLosesMost(t *testing.T) {
	e := effectOnTeams(
		[]metrics.Team{{Name: "late", JobDelay: new(0.0)}, {Name: "some", JobDelay: new(900.0), UndoneJobs: 1}, {Name: "all", JobDelay: new(0.0)}},
		[]metrics.Team{{Name: "late", JobDelay: new(9000.0)}, {Name: "some", JobDelay: new(10.0), UndoneJobs: 3}, {Name: "all", UndoneJobs: 5}})

	got := lists.Map(e.clearLosers(), func(l TeamLoss) string { return l.Team })
	if want := []string{"all", "some", "late"}; !slices.Equal(got, want) {
		t.Errorf("losers = %v, want %v", got, want)
	}
}

func TestASmallShareOfALongDelayIsNoClearLoss(t *testing.T) {
	slight := delayLoss("a", 40_000, 43_000)
	doubled := delayLoss("b", 600, 1200)
	e := Effect{Losers: []TeamLoss{slight, doubled}}

	if got, want := e.clearLosers(), []TeamLoss{doubled}; !reflect.DeepEqual(got, want) {
		t.Errorf("clear losers = %v, want %v", got, want)
	}
}
