package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestSinglePodsGetNoKueueThatLengthensTheirP95Wait(t *testing.T) {
	for _, c := range []struct {
		hasGangs bool
		kueueP95 float64
		want     int
	}{{false, 9000, 1}, {false, 1000, 2}, {true, 9000, 2}} {
		step := func(policy string, name metrics.StepName, minutes, p95 float64) *Candidate {
			run := fromToday(policy, name, minutes)
			run.Setup.Step.HasGangs = c.hasGangs
			run.Metrics = append(metrics.Values{{Name: "wait.p95_seconds", Number: p95}}, run.Metrics...)
			return &Candidate{Runs: []*metrics.Run{&run}}
		}
		steps := []*Candidate{step("per-pod", metrics.DefaultStep, 230, 20000), step("per-pod", metrics.PackingStep, 110, 4000), step("gang", metrics.GangStep, 90, c.kueueP95)}
		if got := FirstEnough(steps); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
