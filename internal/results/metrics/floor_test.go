package metrics

import "testing"

func TestAShortReplayGetsTheBusyShareOfItsFloor(t *testing.T) {
	for replayed, want := range map[float64]float64{70: 0.98, 95: 0.6} {
		floor := &Floor{GPUs: 100, Load: 0.98, ReplayedGPUs: replayed}
		if got := floor.BusyShare("", 0.6); got != want {
			t.Errorf("%g GPUs in the replay: busy share = %g, want %g", replayed, got, want)
		}
	}
}

func TestAModelCanBeOverloadedAlone(t *testing.T) {
	for load, want := range map[float64]string{1: "", 1.1: "h100"} {
		floor := &Floor{Load: 0.7, LoadByModel: map[string]float64{"a100": 0.3, "h100": load}}
		if got := floor.OverloadedModel(); got != want {
			t.Errorf("load %g: overloaded model = %q, want %q", load, got, want)
		}
	}
}
