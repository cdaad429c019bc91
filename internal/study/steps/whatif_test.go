package steps

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestWhatIfsKeepTheirKeysAndAreNoSteps(t *testing.T) {
	d := compared(t, fragmented+"today: backfill", "")
	perPod, gang, topology := &d.Runs[0], &d.Runs[1], &d.Runs[2]
	for name, run := range map[metrics.StepName]*metrics.Run{
		metrics.DefaultStep: perPod, metrics.PackingStep: perPod.Packed, metrics.GangStep: gang.Packed, metrics.TopologyStep: topology,
	} {
		if run == nil || run.Setup.Step == nil || len(run.Replays) == 0 {
			t.Fatalf("the run of the step %s is %+v", name, run)
		}
		if step := run.Setup.Step; step.Name != name || step.Start != metrics.AtWhatIf || run.Replays[0].Digest != run.Digest {
			t.Errorf("%s has the step %+v and the replays %v", name, step, run.Replays)
		}
	}
	if len(d.Steps) != 1 {
		t.Errorf("backfill has %d steps", len(d.Steps))
	}
}

func TestAWhatIfWithTheDecisionsOfAStepHasItsReplays(t *testing.T) {
	d := compared(t, fragmented+"policies: [per-pod, gang, gang-topology, {name: gang, as: copy}]\ntoday: copy", "")
	base, twin := d.Runs[1], d.Runs[3]
	if base.Digest != twin.Digest || len(base.Replays) != len(twin.Replays) || base.RanOnce() {
		t.Errorf("gang has the replays %v, and its copy %v", base.Replays, twin.Replays)
	}
}
