package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// Queue a has pairs of jobs, of which one waits for quota. Queue b ends the log with a job of some hours.
func TestAnAdviceIsTriedWithTheOtherStart(t *testing.T) {
	for _, c := range []struct {
		start     string
		hours     int
		want      string
		isInDoubt bool
	}{
		{"empty", 1, "", false},
		{"empty", 1000, ranking.StartPremise(true), true},
		{"warm", 1, "", false},
		{"warm", 1000, ranking.StartPremise(false), true},
	} {
		log := "submit_seconds,duration_seconds,gpus,queue\n"
		for i := range 60 {
			log += strings.Repeat(fmt.Sprintf("%d,3600,8,a\n", i*3*3600), 2)
		}
		log += fmt.Sprintf("%d,%d,8,b\n", 180*3600, c.hours*3600)
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		a := find(t, ask(parse(t, twoQueues+"workload: {trace: log.csv, start: "+c.start+"}"), dir, "gang-topology", "reclaim"))
		notes := notice.List(a.Findings).Only(notice.OtherStart, notice.LateWork)
		got := strings.Join(notes.Sentences(), " ")
		isInDoubt := len(notes.Where(notice.Note.InHeadline)) > 0
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") || isInDoubt != c.isInDoubt {
			t.Errorf("%+v: got %q, in the headline: %v", c, got, isInDoubt)
		}
	}
}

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
