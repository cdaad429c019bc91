package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestArrivalsOrElseLogsSeparateScenarios(t *testing.T) {
	first := Candidate{Runs: []*metrics.Run{{Setup: &metrics.Setup{Arrivals: "x"}}}, Origin: Origin{Scenario: "a", Log: "log"}}
	for _, c := range []struct {
		arrivals, log string
		seed          uint64
		groups        int
	}{
		{"x", "converted", 0, 1}, {"x", "converted", 1, 1}, {"y", "log", 0, 2},
		{"y", "log", 1, 1}, {"y", "other", 1, 2}, {"", "log", 0, 1}, {"", "other", 0, 2},
	} {
		run := &metrics.Run{Seed: c.seed, Setup: &metrics.Setup{Arrivals: c.arrivals}}
		second := Candidate{Runs: []*metrics.Run{run}, Origin: Origin{Scenario: "b", Log: c.log}}
		if got := len(ByJobs([]Candidate{first, second})); got != c.groups {
			t.Errorf("%+v: %d groups", c, got)
		}
	}
}

func TestDrawnArrivalsBelongToTheLoad(t *testing.T) {
	for path, want := range map[string]bool{
		"workload.trace.arrivals": true, "workload.trace.arrivalsOnly": false, "scale.tenantDemand.ml": true,
	} {
		if ChangesLoad(path) != want {
			t.Errorf("ChangesLoad(%q) is not %t", path, want)
		}
	}
}

func TestOtherSeedsOfOnePolicyAreNotRanked(t *testing.T) {
	for _, c := range []struct {
		seed   uint64
		policy string
		want   bool
	}{{2, "gang", true}, {1, "gang", false}, {2, "backfill", false}} {
		a := Candidate{Runs: []*metrics.Run{{Seed: 1}}, Origin: Origin{Scenario: "s", Policy: "gang"}}
		b := Candidate{Runs: []*metrics.Run{{Seed: c.seed}}, Origin: Origin{Scenario: "s", Policy: c.policy}}
		if got := IsIncomparable(Rank([]Candidate{a, b})); got != c.want {
			t.Errorf("%s with seed %d: incomparable is %t", c.policy, c.seed, got)
		}
	}
}

func TestUnequalReplaysRestOnTheFewest(t *testing.T) {
	one, three := seeds("a", measures{job: 1}), replays("b", measures{job: 4}, measures{job: 5}, measures{job: 6})
	if got := BasisOf([]Candidate{one, three}).Replays; got != 1 {
		t.Errorf("the basis is %d replays, want 1", got)
	}
}
