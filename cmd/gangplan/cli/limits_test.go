package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

func TestLimitsAreDocumented(t *testing.T) {
	text, err := os.ReadFile("../../../docs/performance.md")
	if err != nil {
		t.Fatal(err)
	}
	flags := newRoot().PersistentFlags()
	for _, l := range limits.All() {
		row := fmt.Sprintf("| `--%s` | %s |", l.Flag, flags.Lookup(l.Flag).DefValue)
		if !strings.Contains(strings.ReplaceAll(string(text), ",", ""), row) {
			t.Errorf("no row %s", row)
		}
	}
}

// Standard input stays open, so the command would load for ever.
func TestSignalWhileLoading(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	if runtime.GOOS == "windows" {
		t.Skip("a process cannot be sent an interrupt")
	}
	cmd := exec.CommandContext(t.Context(), "gangplan", "run", "-f", "-")
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	// More than a pipe holds: once it is written, the command handles signals.
	if _, err := in.Write(make([]byte, 2<<20)); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); cmd.ProcessState.ExitCode() != exitInterrupted {
		t.Errorf("got %v", err)
	}
}

// writePods writes a file that is both a dump and a recording.
func writePods(t *testing.T, name string, n int) {
	t.Helper()
	var pods strings.Builder
	for i := range n {
		fmt.Fprintf(&pods, `{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p%d", "creationTimestamp": "2026-01-01T00:00:00Z"}}`+"\n", i)
	}
	write(t, name, pods.String())
}

// outputUnder runs a command in a process of its own, which has some memory.
func outputUnder(t *testing.T, memory string, args ...string) string {
	out, _ := exec.CommandContext(t.Context(), "gangplan", append(args, "--max-memory", memory)...).CombinedOutput()
	return string(out)
}

func TestTheErrorForARecordingNamesAnAmountThatSuffices(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	scenario, err := filepath.Abs("../../../testdata/watch/scenario.yaml")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writePods(t, "pods.json", 100_000)
	args := []string{"trace", "validate", scenario, "--against", "pods.json"}
	out := outputUnder(t, "48MiB", args...)
	need := regexp.MustCompile(`out of memory: .* about (\d+) MiB`).FindStringSubmatch(out)
	if need == nil {
		t.Fatal(out)
	}
	if out := outputUnder(t, need[1]+"MiB", args...); !strings.Contains(out, "only 100,000 pods") {
		t.Errorf("with the memory that it asked for: %s", out)
	}
}

func TestALargeDumpIsRefusedAfterItsFirstPart(t *testing.T) {
	fulltest.Only(t, "it takes a file of 100 MB")
	t.Chdir(t.TempDir())
	writePods(t, "pods.json", 1_000_000)
	out := outputUnder(t, "640MiB", "cluster", "import", "pods.json", "--max-objects", "1000000")
	if !strings.Contains(out, "pods.json: out of memory: judging by its first part, it needs about") {
		t.Error(out)
	}
}
