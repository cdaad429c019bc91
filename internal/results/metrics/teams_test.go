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
