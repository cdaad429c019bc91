package cli

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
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

func TestSweepOfALog(t *testing.T) {
	log, err := os.ReadFile("../../../docs/guides/log.csv")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", log, 0o644); err != nil {
		t.Fatal(err)
	}
	output := func(want int, line string) string {
		t.Helper()
		var out bytes.Buffer
		if code := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &out); code != want {
			t.Fatalf("%s: exit code %d: %s", line, code, &out)
		}
		return out.String()
	}
	const input, results = " log.csv --nodes 2x2x8 --packing --policy gang", " --out swept --plots=false -o csv"
	const command = "sweep" + input + " --vary nodes=4,6 --vary timing=instant,kubernetes" + results
	cells := output(exitOK, command)

	digest := regexp.MustCompile(`"digest": "(\w+)"`)
	for cell, flags := range map[string]string{"gang,4,instant": "", "gang,6,kubernetes": " --set scale.cluster=1.5 --set timing=kubernetes"} {
		want := digest.FindStringSubmatch(output(exitOK, "run"+input+flags+" -o json"))[1]
		if !regexp.MustCompile(cell + `,\w+,` + want).MatchString(cells) {
			t.Errorf("the cell %s lacks the digest of run, %s", cell, want)
		}
	}
	if output(exitOK, "sweep merge -f swept/study.yaml"+results) != cells {
		t.Error("the written study has other cells")
	}

	if err := os.WriteFile("swept/study.yaml", []byte("edited: true\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if got := output(2, command); !strings.Contains(got, "study.yaml") {
		t.Errorf("the edited study is not named: %s", got)
	}
}
