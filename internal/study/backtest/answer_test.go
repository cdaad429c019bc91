package backtest

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
)

func TestWaitsThatTheSimulationLacksGetTheRemedyOfTheirCause(t *testing.T) {
	for shares, want := range map[audit.Causes]string{
		{Held: 0.9, Nodes: 0.1}: "90% of the waiting was unexplained: look for limits, reservations or drained nodes. Do not buy or give up nodes on these waits.",
		{Held: 0.1, Nodes: 0.9}: matchAdvice[record.Poor],
	} {
		r := Report{Match: record.Poor, Findings: notice.Findings{notice.Doubt(notice.UnexplainedWaits, "why")}}
		r.Waiting = &shares
		if got := strings.Join(r.conclusion(), " "); got != want {
			t.Errorf("%+v: got %q", shares, got)
		}
	}
}
