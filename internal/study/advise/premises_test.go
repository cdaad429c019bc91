package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// Gangs that are spread over racks stall on narrow uplinks, but only if they train the models that are guessed for a log.
func TestTopologyForAGuessedNetworkGetsNoPatch(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 80 {
		log += fmt.Sprintf("%d,20,32\n", 240*day)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	q := ask(parse(t, `cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 32}}}
ties: random
workload: {trace: log.csv, start: empty, models: llm, logged: {policy: gang}}`), dir, "gang")
	q.AcceptLoad = true
	hasScript := func(a *Answer) bool {
		_, outdated, err := a.Files(t.TempDir(), "", true)
		return !slices.Contains(must(outdated, err), levers.KueueFile)
	}

	a := find(t, q)
	if !a.advises(levers.Topology) || !a.Recommendation.NeedsGuessedNetwork || hasScript(a) {
		t.Errorf("%+v; has a script: %v", a.Recommendation, hasScript(a))
	}
	if !hasScript(must(a.With(t.Context(), q, levers.Topology))) {
		t.Error("a required change has no script")
	}
}

// The job outlasts the default window of a day, which only its exact time shows.
func TestExactTimeLimitsWidenTheBackfillWindow(t *testing.T) {
	for estimates, want := range map[string]bool{"requested": false, "actual": true} {
		f := parse(t, "cluster: {synthetic: {hosts: 2, gpus: 8}}\npolicies: [{name: slurm, estimates: "+estimates+"}]\n"+listed+"  - {id: long, gpus: 8, duration: 100h}")
		steps := must(applyEach(must(scenario.Resolve(f, ".")), []string{"backfill-window"}))
		if applies := steps != nil; applies != want {
			t.Errorf("with %s times: %v", estimates, applies)
		}
	}
}
