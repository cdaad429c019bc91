package cli

import (
	"bytes"
	"errors"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"
)

func TestAHangupInterruptsLikeCtrlC(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	if signal.Ignored(syscall.SIGHUP) {
		t.Skip("runs under nohup")
	}
	cmd := exec.CommandContext(t.Context(), "gangplan", "run", "-f", "-")
	stdin, err := cmd.StdinPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	// This is more than a pipe holds, so the command has begun when the write returns.
	_, err = stdin.Write(bytes.Repeat([]byte("\n"), 2<<20))
	if err = errors.Join(err, cmd.Process.Signal(syscall.SIGHUP)); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); cmd.ProcessState.ExitCode() != exitInterrupted {
		t.Errorf("the command ends with %v", err)
	}
}
