package metrics

import (
	"slices"
	"testing"
)

func TestAReplayKeepsItsWaits(t *testing.T) {
	const p95 = "wait.p95_seconds"
	run := &Run{Metrics: Values{{Name: p95, Number: 10}}}
	AddReplays(run, []Replay{replayOf(&Run{Metrics: Values{{Name: p95, Number: 30}}})})
	if got := run.WaitByReplay(p95); !slices.Equal(got, []float64{10, 30}) || run.Metrics[0].Number != 10 {
		t.Errorf("waits = %v beside %v, want 10 and 30 beside the first", got, run.Metrics)
	}

	run.Replays[1].Waits = nil
	if got := run.WaitByReplay(p95); got != nil {
		t.Errorf("the run of a release has the waits %v", got)
	}
}
