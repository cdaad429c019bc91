package cli

import (
	"slices"
	"strings"
	"testing"
)

func TestTheNextCommandAfterUnroutedJobsNamesTheirColumn(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "jobs.csv", "id,submit_minutes,duration_minutes,gpus,unit\n1,0,60,8,a\n2,0,60,8,b\n")
	write(t, "scenario.yaml", `{apiVersion: gangplan/v1, kind: Scenario, cluster: {imported: true, nodes: [{name: n, gpus: 8}]},
		queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}], localQueues: [{name: a/a, clusterQueue: a}],
		workload: {jobs: [{id: j, queue: a, gpus: 8, duration: 1h}]}}`)

	for _, command := range []string{"run", "advise --accept-load", "sweep --vary demand=1,2 --plots=false --out sweep"} {
		line := command + " -f scenario.yaml --trace jobs.csv --policy kueue --set replays=1 -o brief"
		next := nextOf(mustPass(t, line))
		at := slices.Index(next, "queue=COLUMN")
		if at < 0 {
			t.Errorf("%s: next = %q, want the flag for the column", command, next)
			continue
		}

		next[at] = "queue=unit"
		if routed := mustPass(t, strings.Join(next, " ")+" -o brief"); slices.Contains(nextOf(routed), "queue=COLUMN") {
			t.Errorf("%s still asks for the column:\n%s", command, routed)
		}
	}
}
