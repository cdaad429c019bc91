package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestWhatIfsAreNoStepsAndDoNotRunWithPacking(t *testing.T) {
	d := compared(t, fragmented+"today: backfill", "")
	for _, run := range d.Runs[:3] {
		if run.Setup.Step != nil || run.Packed != nil {
			t.Errorf("%s has the step %+v and the packed run %+v, want neither", run.Policy, run.Setup.Step, run.Packed)
		}
	}
	if steps := ranking.StepsIn(d.Finding).All; len(steps) != 1 {
		t.Errorf("backfill has %d steps", len(steps))
	}
}

func TestAWhatIfWithTheDecisionsOfAStepHasItsReplays(t *testing.T) {
	d := compared(t, fragmented+"policies: [per-pod, gang, gang-topology, {name: gang, as: copy}]\ntoday: copy", "")
	base, twin := d.Runs[1], d.Runs[3]
	if base.Digest != twin.Digest || len(base.Replays) != len(twin.Replays) || base.RanOnce() {
		t.Errorf("gang has the replays %v, and its copy %v", base.Replays, twin.Replays)
	}
}
