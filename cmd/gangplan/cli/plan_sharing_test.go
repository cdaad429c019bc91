package cli

import (
	"fmt"
	"strings"
	"testing"
)

// Each day, eight jobs ask for two GPUs, and get one of two whole nodes in turn.
func TestAPlanSharesNodesBeforeItBuysSome(t *testing.T) {
	log := "JobID|Submit|Start|Elapsed|State|ReqTRES|AllocTRES\n"
	for id := range 8 * 28 {
		log += fmt.Sprintf("%d|2026-03-%02dT00:00:00|2026-03-%02[2]dT%02d:00:00|03:00:00|COMPLETED|gres/gpu=2,node=1|gres/gpu=8,node=1\n", 100+id, 1+id/8, id%8/2*3)
	}
	t.Chdir(t.TempDir())
	write(t, "sacct.txt", log)

	for command, want := range map[string]string{"plan": "9.0h would then be 0s", "run": "75%", "advise": "None of the settings", "sweep --vary nodes=2,4": "75%"} {
		brief := oneLineBrief(t, command+" sacct.txt --nodes 2x8")
		if !strings.Contains(brief, "backfill. > Before you buy, let small jobs share nodes") || !strings.Contains(brief, want) {
			t.Errorf("%s: %s", command, brief)
		}
	}
}
