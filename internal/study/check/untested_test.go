package check

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestABaselineWithoutEmptyLabelsStillPasses(t *testing.T) {
	for stored, fails := range map[string]bool{"": false, "same": false, "other": true} {
		e := entry{untested: map[string]string{gate.EmptyLabels: "same"}, baseline: &baseline{Untested: map[string]string{}}}
		e.options = &Options{}
		if stored != "" {
			e.baseline.Untested[gate.EmptyLabels] = stored
		}
		var g gate.Scenario
		e.compareUntested(&g)
		if (g.Problem != "") != fails {
			t.Errorf("the stored checksum %q gives the problem %q", stored, g.Problem)
		}
	}
}
