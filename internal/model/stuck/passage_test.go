package stuck

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/obstacle"
)

func TestAPassageIsShortenedOnlyIfItThenFits(t *testing.T) {
	g := Gang{Name: "vision/llama-finetune-0301", Evidence: Declared, Running: 15, Needs: 16, GPUs: 120, Seconds: 6 * 3600,
		Cause: noRoom, Shortage: &Shortage{Node: "ip-10-0-12-7.ec2.internal", IsGPU: true, Needs: 8000}, FitsAlone: true,
		Occupants: []Occupant{{"pod vision/notebook", 6000}, {"speech/evaluation-of-the-night", 2000}}}

	const want = "Job vision/llama-finetune-0301 is stuck now, with 15 of 16 pods running. It has held 120 GPUs for 6.0 hours. " +
		"The last pod needs 8 GPUs. The closest node, ip-10-0-12-7.ec2.internal, has 0 GPUs free beside pod vision/notebook (6 GPUs) and 1 more. " +
		"Wait for room or add nodes, or end this job."
	if got := g.passage(Gang.sentences); got != want {
		t.Errorf("the screen has %s", got)
	}

	g.Name += strings.Repeat("x", 200)
	if got := g.passage(Gang.sentences); !strings.Contains(got, g.Name) || !strings.Contains(got, g.Occupants[1].Name) {
		t.Errorf("a name is cut or missing in %s", got)
	}
}

func TestARuleOfPreemptionHidesNoHarmlessRemedy(t *testing.T) {
	g := Gang{Name: "train", Evidence: Declared, Running: 1, Needs: 2, GPUs: 8, Cause: noRoom, RepairNodes: []string{"n1"}}
	g.Obstacles = []obstacle.Obstacle{{Rule: obstacle.NoAction, Field: "actions", Value: "preempt", Holder: "old"}}
	if got := g.String(); !strings.HasSuffix(got, "lack preempt. Repairing the lost GPUs of n1 would make room.") {
		t.Error(got)
	}
}

func TestARolloutAwaitsItsSchedulerIfTheNodesHaveRoom(t *testing.T) {
	for cause, want := range map[Cause]bool{unexplained: true, noRoom: false} {
		if got := (Gang{Spare: Rollout, OldPod: "old", Cause: cause}).AwaitsScheduler(); got != want {
			t.Errorf("%s: got %t", cause, got)
		}
	}
}

func TestAWaitForADomainIsNotUnexplained(t *testing.T) {
	g := Gang{Cause: unexplained}
	g.SetAnswer(obstacle.Answer{Obstacles: []obstacle.Obstacle{{Rule: obstacle.NoDomain}}})
	if g.Cause != noDomain {
		t.Errorf("the cause is %s", g.Cause)
	}
}
