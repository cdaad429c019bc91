package cli

import (
	"bytes"
	"context"
	"path/filepath"
	"strings"
	"testing"
)

const indexedStudy = `apiVersion: gangplan/v1alpha1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 10, load: 1}}
  timing: kubernetes
  until: 1d
matrix:
  policy: [gang, gang-topology]
  seed: 1..6
`

// An interrupted sweep reports its progress, and the same command resumes it.
func TestInterruptedSweep(t *testing.T) {
	out := filepath.Join(t.TempDir(), "results")
	args := []string{"sweep", "-f", "-", "--out", out, "--parallel", "1"}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	var stdout, stderr bytes.Buffer
	if code := execute(ctx, args, strings.NewReader(indexedStudy), &stdout, &stderr); code != exitInterrupted || stdout.Len() != 0 {
		t.Errorf("exit code %d, stdout %q, stderr %q", code, &stdout, &stderr)
	}
	late := &countdown{Context: context.Background()}
	late.left.Store(12)
	stderr.Reset()
	if code := execute(late, args, strings.NewReader(indexedStudy), &stdout, &stderr); code != exitInterrupted || stdout.Len() != 0 ||
		!strings.Contains(stderr.String(), " of 12 runs done: repeat the command to resume") {
		t.Errorf("exit code %d, stdout %q, stderr %q", code, &stdout, &stderr)
	}
	stderr.Reset()
	if code := execute(context.Background(), args, strings.NewReader(indexedStudy), &stdout, &stderr); code != exitOK || stderr.Len() != 0 {
		t.Errorf("exit code %d, stderr %q", code, &stderr)
	}
}
