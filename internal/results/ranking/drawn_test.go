package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTopologyGainsLittleOnlyIfItIsLevelAndNotRecommended(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	for name, c := range map[string]struct {
		topology    stepRun
		recommended int
		want        bool
	}{
		"level":       {fast, 2, true},
		"faster":      {stepRun{work: 10, job: 2}, 2, false},
		"recommended": {fast, 3, false},
	} {
		steps := Rank(policiesWith(true, [...]stepRun{slow, slow, fast, c.topology, slow})).steps
		steps.Recommendation, steps.Recommended = &metrics.Recommendation{Changes: []string{"gang"}}, steps.All[c.recommended]
		if got := steps.TopologyGainsLittle(); got != c.want {
			t.Errorf("%s: TopologyGainsLittle = %t, want %t", name, got, c.want)
		}
	}
}
