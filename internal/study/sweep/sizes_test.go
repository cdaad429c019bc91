package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Spread, the four small jobs block four nodes, so the large one needs a fifth. Packed, they need two in all.
const scattered = `apiVersion: gangplan/v1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 3, gpus: 8}}
  workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 4h}, {id: large, submit: 1m, gpus: 8, duration: 4h}]}
  policies: [gang, gang-topology]
matrix:
  nodes: `

func TestASweepOfSizesSaysWhatTheLosersNeed(t *testing.T) {
	for nodes, want := range map[string]Need{
		"[2, 3, 4]": {MoreThan: 1},
		"3..5":      {MoreThan: 1, AtMost: 2},
		"[7, 4, 3]": {MoreThan: 1, AtMost: 4},
		"[3, 5]":    {AtMost: 2},
	} {
		p, err := tryPlan(scattered+nodes, "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		s := finish(t, p, dir)
		wantWorth(t, s, want.MoreThan, want.AtMost)
		wantInBrief(t, reviewOf(s).worthRemark(), "Packing alone")
	}
}

func TestBadNodes(t *testing.T) {
	for nodes, want := range map[string]string{
		"[0]": "above 0", "[null]": "above 0", "[2.5]": "whole number", "[2]\n  scale.cluster: [2]": "expected one of them",
	} {
		_, err := tryPlan(scattered+nodes, "v1.0.0")
		wantError(t, err, want)
	}
}

// sweepOfLog returns the brief of a sweep over a log whose jobs have eight GPUs each and never wait.
func sweepOfLog(t *testing.T, gang, axis string) string {
	t.Helper()
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte("submit_seconds,duration_seconds,gpus\n0,36000,8\n50000,36000,8\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, err := tryPlan(fmt.Sprintf(`apiVersion: gangplan/v1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 8, gpus: 8}}
  fabric: h100-ndr
  workload: {trace: %q, logged: {}, models: llm, gang: %s}
  policies: [gang, gang-topology]
matrix: {%s}`, log, gang, axis), "v1.0.0")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run(t, p, Options{Dir: dir})
	results := finish(t, p, dir)
	results.Refusal = nil // two jobs stand for a whole log
	return strings.ReplaceAll(written(t, results, "brief"), "> ", "")
}

func TestNodesThatMakeUpForGuessedStallsAreNoPurchase(t *testing.T) {
	const want = "This holds if your jobs use the network as guessed."
	_, worth, _ := strings.Cut(sweepOfLog(t, "{gpusPerPod: 1}", "nodes: [8, 16]"), "8 more nodes would.")
	if !strings.Contains(worth, want) {
		t.Errorf("after the worth comes %q, want its premise", worth)
	}
}

func TestOtherPodsDoTheWorkOfTheLoggedOnes(t *testing.T) {
	got := sweepOfLog(t, "{gpusPerPod: 8}", "workload.gang.gpusPerPod: [1, 8]")
	if !strings.Contains(got, "gpusPerPod 8") {
		t.Error(got)
	}
}

func TestASweepOfSizesNamesTheChangeThatNeedsNoNodes(t *testing.T) {
	rows := "submit_seconds,duration_seconds,gpus\n" + strings.Repeat("0,40000,1\n", 4)
	for hour := range 23 {
		rows += fmt.Sprintf("%d,1800,8\n", 3600*(hour+1))
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}

	for policy, spreads := range map[string]bool{"gang": true, "backfill": false} {
		p, err := tryPlan(fmt.Sprintf(`apiVersion: gangplan/v1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 4, gpus: 8}}
  workload: {trace: %q}
  policies: [%s]
matrix: {nodes: [4, 5]}`, log, policy), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		results := finish(t, p, dir)
		if brief := written(t, results, "brief"); strings.Contains(brief, "Also: Pack pods") != spreads {
			t.Error(brief)
		}
		if !p.produces(results) {
			t.Error("the note makes the results seem to be those of another study")
		}
	}
}
