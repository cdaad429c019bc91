package all_test

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func wantVerdict(t *testing.T, cfg *sim.Config, policy string, p params, detail string) {
	t.Helper()
	if got := run(t, cfg, policy, p).Findings; len(got) == 0 || !strings.Contains(got[0].Detail, detail) {
		t.Errorf("%s: got %+v, want %q", policy, got, detail)
	}
}

func TestVerdictNamesTheSchedulersRule(t *testing.T) {
	cfg := twoTeams(cluster(t, 1, 8, job(0, 100, 6), job(0, 100, 6)), 4, "all")
	wantVerdict(t, cfg, "volcano", params{"pods": "at-once"}, "the plugin proportion")
	wantVerdict(t, cfg, "yunikorn", params{"queues": "root.q(application.sort.policy=fair)"}, "sorts fair")
	cfg.Until = 50 * second
	if got := run(t, cfg, "volcano", params{"tiers": capacityTiers}).Findings; got != nil {
		t.Errorf("a job that waits for a running one has the verdicts %+v", got)
	}
}

func twoPodSets(pods int32, gpus int64) workloads.Job {
	j := job(0, 100, 1)
	j.PodSets[0].Count, j.PodSets[0].Request[topology.GPU] = pods, gpus*topology.Milli
	j.PodSets = append(j.PodSets, j.PodSets[0])
	j.PodSets[1].Name = "second"
	return j
}

func TestVerdictOnPodSetsThatFitOnlyOneAtATime(t *testing.T) {
	for _, policy := range []string{"volcano", "backfill", "coscheduling", "native-gang"} {
		wantVerdict(t, cluster(t, 3, 8, twoPodSets(2, 5)), policy, nil, "all its PodSets together")
	}
}

func TestVolcanoRunsDependentTasksWithoutTheGangPlugin(t *testing.T) {
	j := twoPodSets(1, 8)
	j.MinMember, j.PodSets[1].Role = 2, &workloads.Role{After: []workloads.Dependency{{PodSet: j.PodSets[0].Name}}}
	wantVerdict(t, cluster(t, 2, 8, j), "volcano", nil, "dependency cycle")
	run(t, cluster(t, 2, 8, j), "volcano", params{"tiers": "priority; proportion"}).wantStarts(t, 0)
}
