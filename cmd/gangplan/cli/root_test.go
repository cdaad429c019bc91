package cli

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
)

func TestRunTakesNoArgumentsOfTheProcess(t *testing.T) {
	var out, errOut bytes.Buffer
	code := Run(t.Context(), nil, nil, &out, &errOut)
	if code != exitOK || !strings.Contains(out.String(), "Usage:") {
		t.Errorf("exit code %d and %q, want the help; errors: %s", code, out.String(), errOut.String())
	}
}

func TestRunKeepsNoLimitOfItsFlags(t *testing.T) {
	var errOut bytes.Buffer
	code := Run(t.Context(), strings.Fields("run ../../../docs/guides/month.csv --nodes 3x4x8 --max-jobs 5"), nil, io.Discard, &errOut)
	if code != exitUsage {
		t.Errorf("exit code %d, want %d; errors: %s", code, exitUsage, errOut.String())
	}
	if err := limits.Jobs.Check(limits.Jobs.Default + 1); err != nil {
		t.Errorf("a limit outlives the command: %v", err)
	}
}

func TestRunStopsWaitingForAnotherCallWhenItsContextEnds(t *testing.T) {
	running <- struct{}{}
	defer func() { <-running }()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if code := Run(ctx, []string{"version"}, nil, io.Discard, io.Discard); code != exitInterrupted {
		t.Errorf("exit code = %d, want %d", code, exitInterrupted)
	}
}
