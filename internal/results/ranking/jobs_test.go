package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestArrivalsAndSourcesSeparateScenarios(t *testing.T) {
	first := Candidate{Runs: []*metrics.Run{{Setup: &metrics.Setup{Arrivals: "x", Sizes: "x"}}}, Origin: Origin{Scenario: "a", Source: "log"}}
	for name, c := range map[string]struct {
		arrivals, sizes, source string
		seed                    uint64
		groups                  int
	}{
		"a converted log":              {"x", "x", "other", 1, 1},
		"other jobs at the same times": {"x", "y", "other", 0, 2},
		"other times and another seed": {"y", "x", "other", 1, 2},
		"another fabric":               {"x", "y", "log", 0, 1},
		"other times from one source":  {"y", "x", "log", 0, 2},
		"times that the seed draws":    {"y", "y", "log", 1, 1},
		"a release's run of the log":   {"", "", "log", 0, 1},
		"a release's run of another":   {"", "", "other", 0, 2},
	} {
		run := &metrics.Run{Seed: c.seed, Setup: &metrics.Setup{Arrivals: c.arrivals, Sizes: c.sizes}}
		second := Candidate{Runs: []*metrics.Run{run}, Origin: Origin{Scenario: "b", Source: c.source}}
		if got := len(ByJobs([]Candidate{first, second})); got != c.groups {
			t.Errorf("%s: %d groups, want %d", name, got, c.groups)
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

// Users who react to their waits submit at other times, which no checksum of the log shows.
func TestFeedbackBelongsToTheLoad(t *testing.T) {
	for value, want := range map[string]int{"true": 1, "false": 0} {
		load := Load{}
		load.Set("workload.feedback", value)
		if len(load) != want {
			t.Errorf("feedback %s gives the load %v", value, load)
		}
	}
}

func TestABacklogSeparatesScenariosUnlessTheHardwareChangesIt(t *testing.T) {
	first := Candidate{Runs: []*metrics.Run{{Setup: &metrics.Setup{Arrivals: "x", Backlog: "x"}}}, Origin: Origin{Source: "log"}}
	speeds := &metrics.GPUs{Speeds: true}
	for name, c := range map[string]struct {
		setup  metrics.Setup
		source string
		differ bool
	}{
		"the same in another log": {metrics.Setup{Backlog: "x"}, "other", false},
		"none in another log":     {metrics.Setup{GPUs: speeds}, "other", true},
		"another in the same log": {metrics.Setup{Backlog: "y"}, "log", true},
		"faster GPUs":             {metrics.Setup{Backlog: "y", GPUs: speeds}, "log", false},
		"another fabric":          {metrics.Setup{Backlog: "y", Sizes: "y"}, "log", false},
	} {
		c.setup.Arrivals = "x"
		second := Candidate{Runs: []*metrics.Run{{Setup: &c.setup}}, Origin: Origin{Source: c.source}}
		if got := arriveDifferently(&first, &second, first.Runs[0], second.Runs[0]); got != c.differ {
			t.Errorf("%s: the jobs differ: %t", name, got)
		}
	}
}

func TestFeedbackCanGiveThePoliciesOfAScenarioOtherJobs(t *testing.T) {
	withJobs := func(n float64) Candidate {
		return Candidate{Runs: []*metrics.Run{{Setup: &metrics.Setup{Feedback: true}, Metrics: metrics.Values{{Name: "work.jobs", Number: n}}}}}
	}
	if got := len(ByJobs([]Candidate{withJobs(80), withJobs(90), withJobs(80)})); got != 2 {
		t.Errorf("%d groups, want 2", got)
	}
}
