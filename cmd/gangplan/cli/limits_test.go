package cli

import (
	"fmt"
	"os"
	"os/exec"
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
