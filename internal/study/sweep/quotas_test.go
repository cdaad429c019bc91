package sweep

import (
	"strings"
	"testing"
)

// Four jobs of one node come at once, and the quota covers today's two nodes.
const fullQuota = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], replays: 1,
queues: [{name: a, quota: {gpu: 16}}], workload: {jobs: [{id: a, queue: a, count: 4, gpus: 8, duration: 1h}]}}`

func TestFixedQuotasThatLeaveNewNodesUnusedGetANote(t *testing.T) {
	growing := strings.Replace(fullQuota, "replays: 1", "replays: 1, scale: {quotas: proportional}", 1)
	for name, c := range map[string]struct {
		scenario, axis string
		want           bool
	}{
		"fixed quotas":        {fullQuota, "nodes=2,3", true},
		"without today":       {fullQuota, "nodes=3,4", true},
		"quotas that grow":    {growing, "nodes=2,3", false},
		"a quota with a lead": {strings.Replace(fullQuota, "gpu: 16", "gpu: 32", 1), "nodes=2,4", false},
		"no new nodes":        {fullQuota, "nodes=1,2", false},
		"no quotas":           {twoAtOnce, "nodes=1,2,3", false},
	} {
		if got := (caveats{reviewOf(storedSweep(t, c.scenario, c.axis))}).notes().Has(fixedQuotas); got != c.want {
			t.Errorf("%s: has the note = %v, want %v", name, got, c.want)
		}
	}
}
