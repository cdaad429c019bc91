package size

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/workloads"
)

func TestStatedSeedsAreObeyed(t *testing.T) {
	const byTheClock = "workload: {jobs: [{id: a, gpus: 8, duration: 3h, count: 9, submitEvery: 1h}]}\npolicies: [gang]\n"
	for _, c := range []struct {
		text        string
		given, want []uint64
	}{
		{onePoolOfTeams, nil, []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}},
		{onePoolOfTeams + "seed: 4", nil, []uint64{4}},
		{onePoolOfTeams, []uint64{7}, []uint64{7}},
		{byTheClock, nil, []uint64{1}},
	} {
		q := askAsSize(t, fourNodes+c.text, nil, NewClusterTarget)
		q.Seeds = c.given
		if a, _ := findAnswer(t, q); !slices.Equal(a.Seeds, c.want) {
			t.Errorf("%s\nwith the seeds %v: seeds = %v, want %v", c.text, c.given, a.Seeds, c.want)
		}
	}
}

func TestAClimbLeavesASizeAtItsSecondMiss(t *testing.T) {
	alone := askAsSize(t, fourNodes+onePoolOfTeams, nil)
	alone.Seeds = []uint64{1}
	_, ofOneSeed := findAnswer(t, alone)
	_, f := findAnswer(t, askAsSize(t, fourNodes+onePoolOfTeams, nil))

	if got, want := f.Curve[0].Nodes(), ofOneSeed.sufficient.Nodes(); got != want || len(f.Curve) < 2 {
		t.Fatalf("the climb tried %s, want several sizes from the %d of the first seed on", evaluated(f), want)
	}
	smaller, _ := f.aroundAnswer()
	for i, p := range smaller {
		missed, next := p.missedSeeds(), &f.Curve[i+1]
		triesFirst := next.counterpart(&p, slices.IndexFunc(p.Seeds, func(s Seed) bool { return !s.Met })) != nil
		if len(missed) != 2 || next.Nodes() != p.Nodes()+1 || !triesFirst {
			t.Errorf("%d nodes: the seeds %v missed, want two, which run again on one node more", p.Nodes(), missed)
		}
	}
	if p := f.sufficient; len(p.Seeds) != 10 || p.SeedsMet < 9 {
		t.Errorf("%d of %d seeds meet the target at the answer, want nine of ten", p.SeedsMet, len(p.Seeds))
	}
}

func TestAClimbTakesStepsOfThreePercent(t *testing.T) {
	const manyNodes = "cluster: {synthetic: {hosts: 1, gpus: 1}}\npolicies: [gang]\n" +
		"workload: {jobs: [{id: a, gpus: 1, duration: 100h, count: 300, submitEvery: 1h, arrivals: random}]}"
	q := askAsSize(t, manyNodes, nil, "max<=1m")
	q.Seeds, _ = ParseSeeds("4..13") // the first of them needs few nodes
	_, f := findAnswer(t, q)
	if len(f.Curve) < 2 {
		t.Fatalf("the climb tried only %s", evaluated(f))
	}
	from := f.Curve[0].Nodes()
	if !slices.ContainsFunc(f.Curve, func(p Point) bool { return p.Nodes() == from+3 }) {
		t.Errorf("the climb tried %s, want three nodes more than the first", evaluated(f))
	}
}

func TestAClimbAddsToTodaysNodes(t *testing.T) {
	const withLoad = fourNodes + "workload: {synthetic: {mix: llm, jobs: 60, load: 1.5}, start: empty}\npolicies: [gang]\n"
	_, f := findAnswer(t, askAsSize(t, withLoad, nil, NewClusterTarget))
	if today := f.Today.point; len(today.Seeds) != 10 || today.suffices() || f.sufficient.Nodes() <= 4 || f.sufficient.SeedsMet < 9 {
		t.Errorf("the climb tried %s, want ten seeds on today's four nodes, and a larger answer", evaluated(f))
	}
}

func TestDefaultSizesHoldOnFreshSeeds(t *testing.T) {
	fulltest.Only(t, "it sizes each mix twice, and tries twenty more seeds")
	fresh, _ := ParseSeeds("101..120")
	var held, runs, runsOfOneSeed int
	for _, mix := range workloads.Mixes() {
		text := fmt.Sprintf("cluster: {synthetic: {racks: 2, hosts: 8, gpus: 8}}\npolicies: [gang-topology]\npacking: true\n"+
			"workload: {synthetic: {mix: %s, demandGPUs: 100, checkpointCost: 0s}, start: empty}", mix)
		a, f := findAnswer(t, askAsSize(t, text, nil))
		if f.sufficient == nil {
			t.Fatalf("%s: no size meets the default target", mix)
		}

		alone := askAsSize(t, text, nil)
		alone.Seeds = []uint64{1}
		ofOneSeed, _ := findAnswer(t, alone)

		again := askAsSize(t, text, []string{fmt.Sprintf("nodes=%d..%[1]d", f.sufficient.Nodes())})
		again.Seeds, again.Headroom = fresh, 0
		_, onFresh := findAnswer(t, again)

		t.Logf("%s: %d nodes hold on %d fresh seeds, after %d runs; one seed takes %d",
			mix, f.sufficient.Nodes(), onFresh.Curve[0].SeedsMet, a.first.runs.begun, ofOneSeed.first.runs.begun)
		held += onFresh.Curve[0].SeedsMet
		runs += a.first.runs.begun
		runsOfOneSeed += ofOneSeed.first.runs.begun
	}

	if all := len(workloads.Mixes()) * len(fresh); 5*held < 4*all {
		t.Errorf("the sizes hold on %d of %d fresh seeds, want 80 %%", held, all)
	}
	if runs > 3*runsOfOneSeed {
		t.Errorf("the sizes took %d runs, want at most three times the %d of one seed", runs, runsOfOneSeed)
	}
}
