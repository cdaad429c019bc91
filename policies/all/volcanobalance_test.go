package all_test

import (
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// Two pods request one GPU each and nothing else. The last job needs a whole node, so it waits if they are spread.
func TestVolcanoSpreadsPodsWithOnlyGPUsUpToRelease115(t *testing.T) {
	cfg := cluster(t, 2, 8, job(0, 100, 1), job(1, 100, 1), job(2, 10, 1))
	cfg.Jobs[2].PodSets[0].Request[topology.GPU] = 8 * topology.Milli
	run(t, cfg, "volcano", nil).wantStarts(t, 0, 1, 100)
	run(t, cfg, "volcano", params{"release": "1.16"}).wantStarts(t, 0, 1, 2)
}
