package cli

import (
	"fmt"
	"strings"
	"testing"
)

// Each day, eight jobs ask for two GPUs, and get one of two whole nodes in turn.
func TestAPlanSharesNodesBeforeItBuysSome(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "JobID|Submit|Start|Elapsed|State|ReqTRES|AllocTRES\n"
	for id := range 8 * 28 {
		log += fmt.Sprintf("%d|2026-03-%02dT00:00:00|2026-03-%02[2]dT%02d:00:00|03:00:00|COMPLETED|gres/gpu=2,node=1|gres/gpu=8,node=1\n", 100+id, 1+id/8, id%8/2*3)
	}
	t.Chdir(t.TempDir())
	write(t, "sacct.txt", log)

	for command, want := range map[string]string{"plan": "between 0s and 6.5m", "run": "75%", "advise": "75%", "sweep --vary nodes=2,4": "75%"} {
		brief := oneLineBrief(t, command+" sacct.txt --nodes 2x8")
		if !strings.Contains(brief, "Before you buy, let small jobs share nodes") || !strings.Contains(brief, want) {
			t.Errorf("%s: %s", command, brief)
		}
	}
}

// Each day, eight users' jobs of one GPU each need half the memory of one of two nodes, and run in turn. A later job has all GPUs.
func TestEveryCommandNamesMemoryAlthoughTheReplayMatches(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "JobID|User|Submit|Start|Elapsed|State|AllocTRES\n"
	const row = "%d|u%d|2026-03-%02dT%02d:00:00|2026-03-%02[3]dT%02[5]d:%02d:00|02:10:00|COMPLETED|%s\n"
	for day := 1; day <= 28; day++ {
		for job := range 8 {
			log += fmt.Sprintf(row, 100*day+job, job, day, day%7, day%7+job/4*2, job/4*10, "gres/gpu=1,mem=750G,node=1")
		}
		log += fmt.Sprintf(row, 100*day+9, 9, day, 12, 12, 0, "gres/gpu=16,mem=3000G,node=2")
	}
	t.Chdir(t.TempDir())
	write(t, "sacct.txt", log)

	for _, command := range []string{"plan --target p95<=1h", "run", "advise", "sweep --vary nodes=2,4"} {
		brief := oneLineBrief(t, command+" sacct.txt --nodes 2x8")
		if strings.Count(brief, "eview the memory requests") != 1 || strings.Contains(brief, "Poor match") || strings.Contains(brief, "replay lacks") {
			t.Errorf("%s: %s", command, brief)
		}
	}
}
