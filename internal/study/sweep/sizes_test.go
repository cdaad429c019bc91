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
		s := finishedSweep(t, scattered+nodes)
		wantWorth(t, s, want.MoreThan, want.AtMost)
		wantInBrief(t, briefing{reviewOf(s)}.worthRemark(), "Packing alone")
	}
}

// sweepOfLog returns the brief of a sweep over a log whose jobs have eight GPUs each and never wait.
func sweepOfLog(t *testing.T, gang, axis string) string {
	t.Helper()
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte("submit_seconds,duration_seconds,gpus\n0,36000,8\n50000,36000,8\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	results := finishedSweep(t, fmt.Sprintf(`apiVersion: gangplan/v1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 8, gpus: 8}}
  fabric: h100-ndr
  workload: {trace: %q, logged: {}, models: llm, gang: %s}
  policies: [gang, gang-topology]
matrix: {%s}`, log, gang, axis))
	results.Refusal = nil // two jobs stand for a whole log
	return strings.ReplaceAll(written(t, results, "table"), "> ", "")
}

func TestNodesThatMakeUpForGuessedStallsAreNoPurchase(t *testing.T) {
	const want = "This assumes that your jobs use the network as guessed."
	_, worth, _ := strings.Cut(strings.Join(strings.Fields(sweepOfLog(t, "{gpusPerPod: 1}", "nodes: [8, 16]")), " "), "8 more nodes would.")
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
