package cli

import "testing"

// One team submits 40 jobs each morning, and another three. Release 0.7 wrote the baseline, with fair share.
func TestTheGateFailsAStarvedTenant(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "81e75097")
	replaceIn(t, "corpus/teams.yaml", "fairShareWeight: 100000", "fairShareWeight: 0")
	expectCommand(t, "check corpus --by outcome", exitFailed, "The mean wait of team speech rises")

	expectCommand(t, "check corpus --update", exitOK, "1 scenario")
	replaceIn(t, "corpus/teams.yaml", "fairShareWeight: 0", "fairShareWeight: 100000")
	expectCommand(t, "check corpus --by outcome", exitOK, "passed")
}
