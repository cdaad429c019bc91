package cli

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

const indexedStudy = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
  workload: {synthetic: {mix: llm, jobs: 10, load: 1}, start: empty}
  timing: kubernetes
  until: 1d
matrix:
  policy: [gang, gang-topology]
  seed: 1..6
`

// An interrupted sweep reports its progress, and the same command resumes it.
func TestInterruptedSweep(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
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

// besideSampleLog changes into a folder with log.csv, and returns a function that runs a command line there.
func besideSampleLog(t *testing.T) func(wantExit int, line string) string {
	log, err := os.ReadFile("../../../docs/guides/log.csv")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", log, 0o644); err != nil {
		t.Fatal(err)
	}
	return func(want int, line string) string {
		t.Helper()
		var out bytes.Buffer
		if code := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &out); code != want {
			t.Fatalf("%s: exit code %d: %s", line, code, &out)
		}
		return out.String()
	}
}

func TestACellHasTheDigestOfRun(t *testing.T) {
	fulltest.Only(t, "it runs many whole commands")
	output := besideSampleLog(t)
	digests := func(line string) []string {
		return regexp.MustCompile(`(?m)^ {6}"digest": "\w+"`).FindAllString(output(exitOK, line+" -o json"), -1)
	}
	const sweep, racks = "sweep log.csv --out swept --plots=false ", "--nodes 4x1x8 --seed 7 --vary "
	want := func(sweepFlags, runFlags string) {
		t.Helper()
		cells, runs := digests(sweep+sweepFlags), digests("run log.csv "+runFlags)
		if len(runs) == 0 || !slices.Equal(cells, runs) {
			t.Errorf("%s: the cells have %v, and run has %v", sweepFlags, cells, runs)
		}
	}
	for _, axis := range []string{"nodes=3", "nodes=6", "fabric.nicGBps=5", "cluster.synthetic.hosts=2", "scale.demand=2",
		"waitForPodsReady.timeout=1m", "workload.gang.gpusPerPod=1", "policy=volcano,gang"} {
		want(racks+axis, racks+axis)
	}
	want("--nodes 4x8 --vary nodes=3", "--nodes 3x8")
	// Added nodes are named after the ones that they copy, and both random ties and those of Kueue's topology depend on names.
	want("--nodes 4x8 --vary nodes=6 --set ties=first --policy per-pod,gang", "--nodes 6x8 --set ties=first --policy per-pod,gang")
	want("--nodes 4x8 --vary cluster.synthetic.hosts=6", "--nodes 6x8")
	for _, flags := range []string{"nodes=3 --policy all", "nodes=3 --policy kueue,all", "nodes=3 --packing", "packing=false --packing"} {
		want(racks+flags, racks+flags)
	}
	for _, contradiction := range []string{"seed=2", "policy=gang --policy volcano", "policies[0].strategy=StrictFIFO --policy gang"} {
		output(2, sweep+racks+contradiction)
		output(2, "run log.csv "+racks+contradiction)
	}

	if got := output(2, "run log.csv "+racks+"nodes=3,4"); !strings.Contains(got, "gangplan sweep") {
		t.Errorf("several values: %s", got)
	}
}

func TestSweepOfALog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	output := besideSampleLog(t)
	const input, results = " log.csv --nodes 2x2x8 --packing --policy gang", " --out swept --plots=false -o csv"
	const command = "sweep" + input + " --vary nodes=4,6 --vary timing=logged,kubernetes" + results
	cells := output(exitOK, command)

	digest := regexp.MustCompile(`"digest": "(\w+)"`)
	for cell, flags := range map[string]string{"gang,4,logged": "", "gang,6,kubernetes": " --set scale.cluster=1.5 --set timing=kubernetes"} {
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
