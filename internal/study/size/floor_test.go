package size

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// Three jobs of one node began before the export, and run throughout. The submitted jobs hardly load a node.
func TestNoSizeBelowTheRecordedUseCounts(t *testing.T) {
	log := "# gangplan complete from: 24h\nsubmit_hours,duration_hours,gpus,recorded_wait_hours,user\n0,500,8,0,u1\n1,500,8,0,u1\n2,500,8,0,u1\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,1,1,0,u2\n", 24*(day+1))
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	targets, err := ParseTargets([]string{"p95<=300d"})
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		demand        float64
		allowOverload bool
		nodes         string
	}{{1, false, "4"}, {2, false, "7"}, {2, true, "1"}} {
		f := parse(t, fmt.Sprintf("cluster: {synthetic: {hosts: 4, gpus: 8}}\npolicies: [gang]\nworkload: {trace: jobs.csv}\nscale: {demand: %g}\n", c.demand))
		q, err := Ask([]string{"cluster.synthetic.hosts=1..8"}, &study.Evaluator{Base: f, Dir: dir}, targets)
		if err != nil {
			t.Fatal(err)
		}
		q.AcceptLoad, q.AllowOverload = true, c.allowOverload

		_, result := findAnswer(t, q)
		if got := result.decisive().Values[0]; got != c.nodes {
			t.Errorf("%+v: nodes = %s", c, got)
		}
	}
}

func TestWaitingUsersExcuseNoRecordedUse(t *testing.T) {
	for _, isBelowFloor := range []bool{false, true} {
		p := Point{Seeds: []Seed{{steady: steadyState{load: 1.6, ofWaitingUsers: 1, isBelowFloor: isBelowFloor}}}}
		if p.isOverloaded() != isBelowFloor {
			t.Errorf("overloaded = %t, want %t", p.isOverloaded(), isBelowFloor)
		}
	}
}

func TestAHeadlineNamesOnlyMostOfTheWorkFarFromItsTarget(t *testing.T) {
	for _, c := range []struct {
		share, hours, targetHours float64
		isNamed                   bool
	}{{0.6, 13, 1, true}, {0.5, 13, 1, false}, {0.6, 11, 1, false}, {0.6, 13, 5, false}} {
		miss := Miss{Kind: metrics.ByTenant, Name: "llm", Metric: "wait.p95_seconds", Share: c.share, seconds: 3600 * c.hours, bound: 3600 * c.targetHours}
		named := (&Point{Misses: []Miss{miss}}).MostWork()
		if (named != nil) != c.isNamed {
			t.Fatalf("%+v: named = %v", c, named)
		}
		if want := "tenant.llm.wait.p95_seconds<=1h"; named != nil && named.Target() != want {
			t.Errorf("target = %q, want %q", named.Target(), want)
		}
	}
}

func TestTheFloorOfAModelMeetsOnlyTheQuotaOfItsFlavors(t *testing.T) {
	flavors := []topology.Flavor{{Models: []string{"h100"}}, {Models: []string{"a100"}}}
	given := []quota.FlavorQuota{{Flavor: 0}, {Flavor: 1}}
	given[0].Quota[topology.GPU].Nominal = 40
	given[1].Quota[topology.GPU].Nominal = 16
	queue := &quota.Queue{Groups: []quota.Group{{Flavors: given}}}

	for model, want := range map[string]int64{"h100": 40, "a100": 16, "": 56} {
		if got := quotaForModel(flavors, queue, model); got != want {
			t.Errorf("quota for %q = %d, want %d", model, got, want)
		}
	}
}
