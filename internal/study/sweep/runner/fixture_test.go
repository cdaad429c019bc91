package runner

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// planOf plans tiny with a matrix.
func planOf(t testing.TB, matrix string) *Plan {
	t.Helper()
	p, err := tryPlan(tiny+matrix, "v1.0.0")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func tryPlan(text, version string) (*Plan, error) {
	s, err := matrix.ParseStudy("study.yaml", []byte(text), "testdata", study.CheckMetric)
	if err != nil {
		return nil, err
	}
	return NewPlan(context.Background(), s, version, 0)
}

// finished runs all of a plan and returns its folder.
func finished(t testing.TB, p *Plan, parallel int) string {
	t.Helper()
	dir := t.TempDir()
	run(t, p, Options{Dir: dir, Parallel: parallel})
	finish(t, p, dir)
	return dir
}

func run(t testing.TB, p *Plan, o Options) Progress {
	t.Helper()
	done, err := p.Run(context.Background(), o)
	if err != nil {
		t.Fatal(err)
	}
	return done
}

func finish(t testing.TB, p *Plan, dir string) *sweep.Sweep {
	t.Helper()
	s, err := p.Finish(t.Context(), dir, 0)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// files returns the hash of every file below dir.
func files(t testing.TB, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		sum := sha256.Sum256(data)
		name, _ := filepath.Rel(dir, path)
		all[filepath.ToSlash(name)] = fmt.Sprintf("%d bytes, %s", len(data), hex.EncodeToString(sum[:8]))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// same requires two folders to be byte-identical.
func same(t testing.TB, want, got string) {
	t.Helper()
	if diff := cmp.Diff(files(t, want), files(t, got)); diff != "" {
		t.Errorf("%s is not as it should be:\n%s", got, diff)
	}
}

// corrupt changes a file in place.
func corrupt(t testing.TB, path string, how func(data []byte) []byte) {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	changed := how(bytes.Clone(data))
	if bytes.Equal(changed, data) {
		t.Fatalf("%s was not spoilt", path)
	}
	// Break the hard link between the cell and the results.
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, changed, 0o666); err != nil {
		t.Fatal(err)
	}
}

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

const twoRacks = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, policies: [gang], %s}`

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

const uplinks = "fabric.levels.rack.oversubscription"

// written returns the output with single spaces.
func written(t *testing.T, s *sweep.Sweep, format string) string {
	t.Helper()
	var b strings.Builder
	if err := s.Write(&b, format, "", func(*answer.Answer, []int, *size.MostWork) []string { return nil }); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}
