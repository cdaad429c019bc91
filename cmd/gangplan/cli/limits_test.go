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
)

func TestLimitsAreDocumented(t *testing.T) {
	text, err := os.ReadFile("../../../docs/reference/limits.md")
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

// The amount in the error must be one with which the same command gets through the file.
func TestALargeDumpOrRecordingIsRefusedWithItsNeed(t *testing.T) {
	scenario, err := filepath.Abs("../../../testdata/watch/scenario.yaml")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	var pods strings.Builder
	for i := range 100_000 {
		fmt.Fprintf(&pods, `{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p%d", "creationTimestamp": "2026-01-01T00:00:00Z"}}`+"\n", i)
	}
	write(t, "pods.json", pods.String())
	refusal := regexp.MustCompile(`pods\.json: out of memory: judging by its first part, it needs about (\d+) MiB, more than the 48 MiB`)
	for _, args := range [][]string{
		{"cluster", "import", "pods.json"},
		{"trace", "validate", scenario, "--against", "pods.json"},
	} {
		out, _ := exec.CommandContext(t.Context(), "gangplan", append(args, "--max-memory", "48MiB")...).CombinedOutput()
		need := refusal.FindSubmatch(out)
		if need == nil {
			t.Errorf("%s: %s", args[0], out)
			continue
		}
		out, _ = exec.CommandContext(t.Context(), "gangplan", append(args, "--max-memory", string(need[1])+"MiB")...).CombinedOutput()
		if strings.Contains(string(out), "out of memory") {
			t.Errorf("%s, with the memory that it asked for: %s", args[0], out)
		}
	}
}
