package sweep

import (
	"strings"
	"testing"
)

// Spread, the four small jobs block four nodes, so the large one needs a fifth. Packed, they need two in all.
const scattered = `apiVersion: gangplan/v1alpha1
kind: Study
keep: summary
scenario:
  cluster: {synthetic: {hosts: 3, gpus: 8}}
  workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 4h}, {id: large, submit: 1m, gpus: 8, duration: 4h}]}
  policies: [gang, gang-topology]
matrix:
  nodes: `

func TestASweepOfSizesSaysWhatTheLosersNeed(t *testing.T) {
	for nodes, want := range map[string]string{
		"[2, 3, 4]": "gang-topology wins at every size. To match gang-topology on 3 nodes, gang needs over 1 more node.",
		"[2, 3]":    "To match gang-topology on 2 nodes",
		"3..5":      "With 5 nodes, gang and gang-topology tie. To match gang-topology on 3 nodes, gang needs 2 more nodes.",
		"[7, 4, 3]": "gang needs 2 to 4 more nodes.",
		"[3, 5]":    "nodes gang gang-topology work / job delay 3 (today) 2.7h / 48m 0s / 0s 5 0s / 0s 0s / 0s held GPU-h",
	} {
		p, err := tryPlan(scattered+nodes, "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		if got := strings.ReplaceAll(written(t, finish(t, p, dir), "brief"), "> ", ""); !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %s", nodes, want, got)
		}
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
