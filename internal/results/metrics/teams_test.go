package metrics

import (
	"strconv"
	"testing"
)

func TestOf200TeamsTheLargestAreNamedAndTheRestIsOne(t *testing.T) {
	work := map[string]float64{}
	for i := range 200 {
		work[strconv.Itoa(i)] = float64(i)
	}
	teams, positions := largestTeams(work)
	if len(teams) != 8 || teams[0].Name != "199" || teams[6].Name != "193" || teams[7] != (Team{Sums: 193}) {
		t.Errorf("teams = %v, want 199 down to 193, and the sum of 193 others", teams)
	}
	if positions["193"] != 6 || positions["192"] != 7 || positions["0"] != 7 {
		t.Errorf("positions = %v, want 7 from 192 down", positions)
	}
}

func TestATeamHasItsMeanWaitOverTheReplays(t *testing.T) {
	r := &Run{Teams: []Team{{Name: "a", P95: new(10.0)}}}
	AddReplays(r, []Replay{{teams: []Team{{Name: "b", P95: new(99.0)}, {Name: "a", P95: new(30.0)}}}})
	if got := r.Teams[0]; *got.P95 != 10 || *got.MeanP95 != 20 {
		t.Errorf("waits = %g and %g in the mean, want 10 and 20", *got.P95, *got.MeanP95)
	}
}
