package sweep

import (
	"io"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
)

// tiny is a fast study to which tests append a matrix.
const tiny = `apiVersion: gangplan/v1
kind: Study
name: tiny
scenario:
  name: two-racks
  cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 6, load: 1}, start: empty}
  policies: [gang, per-pod, {name: gang, as: random, ties: random}]
  waitForPodsReady: {timeout: 5m}
  timing: kubernetes
  until: 12h
`

// wantError requires an error that contains all words.
func wantError(t testing.TB, err error, words ...string) {
	t.Helper()
	if err == nil {
		t.Errorf("no error, expected %q", words)
		return
	}
	for _, w := range words {
		if !strings.Contains(err.Error(), w) {
			t.Errorf("%v\nexpected %q", err, w)
		}
	}
}

// write is Write without files or a next command.
func (s *Sweep) write(w io.Writer, format string) error {
	return s.Write(w, format, "", func(*answer.Answer, []int, *size.MostWork) []string { return nil })
}

const twoRacks = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, policies: [gang], %s}`

// sweepInFolder runs the text of a study, and returns the result with its folder.
func sweepInFolder(t testing.TB, text string, targets []string, asked ...Question) (s *Sweep, dir string) {
	t.Helper()
	parsed, err := matrix.ParseStudy("study.yaml", []byte(text), "testdata", study.CheckMetric)
	if err != nil {
		t.Fatal(err)
	}
	dir = t.TempDir()
	s, err = RunStudy(t.Context(), parsed, dir, targets, asked...)
	if err != nil {
		t.Fatal(err)
	}
	return s, dir
}

// finishedSweep runs the text of a study, and returns the result as the runner left it.
func finishedSweep(t testing.TB, text string) *Sweep {
	t.Helper()
	s, _ := sweepInFolder(t, text, nil)
	return s
}

// sweepForTargets runs the text of a study, and reads the result back from its folder.
func sweepForTargets(t testing.TB, text string, targets []string, asked ...Question) *Sweep {
	t.Helper()
	_, dir := sweepInFolder(t, text, targets, asked...)
	s, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}
