package metrics

import (
	"slices"
	"testing"
)

func TestPreemptionsByReplay(t *testing.T) {
	for name, c := range map[string]struct {
		replays []Replay
		want    []float64
	}{
		"one run":              {nil, []float64{2}},
		"replays":              {[]Replay{{Preemptions: 2}, {}, {Preemptions: 4}}, []float64{2, 0, 4}},
		"replays without them": {[]Replay{{}, {}, {}}, []float64{2}},
	} {
		run := &Run{Metrics: Values{newValue(Preemptions, 2, true)}, Replays: c.replays}
		if got := PreemptionsByReplay(run); !slices.Equal(got, c.want) {
			t.Errorf("%s: preemptions = %v, want %v", name, got, c.want)
		}
	}
}
