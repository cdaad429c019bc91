package cli

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"unsafe"

	"github.com/gangplan/gangplan/policies"
)

// onTerminal runs a command whose standard output is a pseudo-terminal, and returns what that shows.
func onTerminal(t *testing.T, args ...string) string {
	t.Helper()
	return onTerminalOf(t, 120, args...)
}

func onTerminalOf(t *testing.T, columns uint16, args ...string) string {
	t.Helper()
	master, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer master.Close()
	var locked, number uint32
	size := [4]uint16{24, columns} // struct winsize
	for request, value := range map[uintptr]unsafe.Pointer{
		syscall.TIOCSPTLCK: unsafe.Pointer(&locked),
		syscall.TIOCGPTN:   unsafe.Pointer(&number),
		syscall.TIOCSWINSZ: unsafe.Pointer(&size),
	} {
		if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, master.Fd(), request, uintptr(value)); errno != 0 {
			t.Fatal(errno)
		}
	}
	terminal, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_WRONLY|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	shown := make(chan []byte)
	go func() {
		data, _ := io.ReadAll(master) // Linux ends it with EIO once the terminal is closed
		shown <- data
	}()
	var errs strings.Builder
	code := execute(t.Context(), args, strings.NewReader(""), terminal, &errs)
	if err := terminal.Close(); err != nil || code > exitFailed {
		t.Fatalf("exit code %d: %s (%v)", code, &errs, err)
	}
	return strings.ReplaceAll(string(<-shown), "\r\n", "\n")
}

func TestATerminalAndAPipeGetTheBrief(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	t.Setenv("NO_COLOR", "1")
	if shown := onTerminal(t, "run", "calm.yaml", "--trade"); !strings.Contains(shown, "break-even wait") {
		t.Errorf("--trade does not show its table:\n%s", shown)
	}
	for _, line := range []string{
		"run calm.yaml --out runs", "compare runs/gang runs/per-pod", "demo mpi --seed 1",
		"sweep -f teams.yaml --vary queues[red].quota.gpu=8,16 --out swept --plots=false", "sweep show swept",
		"backtest docs/guides/month.csv --nodes 3x4x8", "advise teams.yaml", "size calm.yaml --target p95<=30m",
		"cluster import testdata/cluster",
	} {
		shown := onTerminal(t, words(line)...)
		if brief := either(t, words(line+" -o brief")...); shown != brief {
			t.Errorf("%s shows\n%s\nin place of\n%s", line, shown, brief)
		}
		if piped := either(t, words(line)...); piped != shown {
			t.Errorf("%s gives a pipe\n%s\nin place of\n%s", line, piped, shown)
		}
	}
}

func TestNotesFitANarrowTerminal(t *testing.T) {
	t.Chdir(scratchCheckout(t))
	t.Setenv("NO_COLOR", "1")

	const columns = 80
	shown := onTerminalOf(t, columns, "cluster", "inspect", "docs/examples/stuck")
	for line := range strings.SplitSeq(shown, "\n") {
		if got := len([]rune(line)); got > columns {
			t.Errorf("%q has %d columns, want at most %d", line, got, columns)
		}
	}
}

func TestOnlyATerminalThatAllowsItGetsStyles(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFolderWithLogs(t)
	command := words("run docs/guides/month.csv --nodes 12x8 --quotas none --policy per-pod,gang --packing --replays 1 -o brief")
	piped := either(t, command...)

	t.Setenv("NO_COLOR", "")
	t.Setenv("TERM", "xterm")
	styled := onTerminal(t, command...)
	for part, start := range map[string]string{"headline": "\n\x1b[1m> ", "legend": "\n\x1b[2m", "caveat": "\n\x1b[1;31m!"} {
		if !strings.Contains(styled, start) {
			t.Errorf("the %s lacks its style %q:\n%s", part, start, styled)
		}
	}
	if words := regexp.MustCompile(`\x1b\[[\d;]*m`).ReplaceAllString(styled, ""); words != piped {
		t.Errorf("without its styles, the terminal shows\n%s\nwant\n%s", words, piped)
	}

	for name, value := range map[string]string{"NO_COLOR": "1", "TERM": "dumb"} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(name, value)
			if shown := onTerminal(t, command...); shown != piped {
				t.Errorf("the terminal shows %q, want %q", shown, piped)
			}
		})
	}
}

func TestEachPolicyHasOneLine(t *testing.T) {
	list, _, _ := strings.Cut(strings.ReplaceAll(onTerminal(t, "policies"), "\r", ""), "\n\n")
	if got, want := len(strings.Split(list, "\n")), len(policies.Names()); got != want {
		t.Errorf("the list has %d lines, want one for each of %d policies:\n%s", got, want, list)
	}
}
