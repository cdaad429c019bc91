package steps

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestASettingHasARowOnlyIfItIsFarAhead(t *testing.T) {
	// The small jobs could use the free node, but a strict queue keeps them behind the large one.
	const jobs = `, workload: {jobs: [{id: long, gpus: 8, duration: 10h}, {id: large, submit: 1m, gpus: 16, duration: 10m},
  {id: small, submit: 5m, count: 4, gpus: 8, duration: 1h}]}}`
	for strategy, leads := range map[string]bool{"StrictFIFO": true, "BestEffortFIFO": false} {
		d := compared(t, twoNodes+"today: gang, queues: [{name: q, quota: {gpu: 16}, strategy: "+strategy+"}]"+jobs, "")
		headline := ranking.Conclusion(d.Finding)[0]
		hasRow := strings.Contains(rowsIn(d), "strategy alone")
		if hasRow != leads || strings.HasPrefix(headline, "Let jobs pass one that cannot start: work finishes") != leads {
			t.Errorf("%s: the rows are %q, and the headline is %q", strategy, rowsIn(d), headline)
		}
	}
}
