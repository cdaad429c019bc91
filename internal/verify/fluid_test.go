package verify

import (
	"fmt"
	"testing"
)

// The errors that docs/validation.md states are those of the suite.
func TestFluid(t *testing.T) {
	r := checkShipped(t, "fluid", 6)
	table := "| network | cases | mean error | worst case |\n|---|---|---|---|\n"
	for i, name := range []string{"one uplink for each leaf", "flows pinned to parallel uplinks"} {
		var n, sum, worst float64
		for _, o := range r.Results {
			if (o.Verdict == Skipped) == (i == 1) {
				n, sum, worst = n+1, sum+o.Error, max(worst, o.Error)
			}
		}
		table += fmt.Sprintf("| %s | %g | %.1f %% | %.1f %% |\n", name, n, 100*sum/n, 100*worst)
	}
	sameSection(t, validationPage, "fluid", table)
}
