package size

import (
	"fmt"
	"math"
	"strings"
	"testing"
)

// Four nodes are always busy, and eight more for two hours of each day.
const dailyPeak = `cluster: {synthetic: {hosts: 6, gpus: 8}}
workload:
  jobs:
    - {id: base, count: 240, submitEvery: 1h, gpus: 8, duration: 4h}
    - {id: peak, count: 10, submit: 12h, submitEvery: 1d, pods: 8, gpusPerPod: 8, duration: 2h}
policies: [gang]
window: {from: 1d, to: 9d}
rented: [{name: cloud, max: 12, gpus: 8, nodeHour: %v, boot: 0s, idle: 0s, atomic: true}]
`

func mixOf(t *testing.T, rent float64, more, vary string) *PolicyResult {
	t.Helper()
	_, f := findAnswer(t, askOf(t, parse(t, fmt.Sprintf(dailyPeak, rent)+more), []string{vary}, "wait.max_seconds<=1m"))
	return f
}

func TestTheCheapestMix(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const owned = "prices: {nodeHour: {default: 10}}\n"
	for _, c := range []struct {
		rent    float64
		nodes   int
		rents   bool
		perHour float64
	}{
		{30, 4, true, 4*10 + 8*30*2/24.0},
		{6, 0, true, 4*6 + 8*6*2/24.0},
		{150, 12, false, 120},
	} {
		f := mixOf(t, c.rent, owned, "nodes=1..40")
		best := f.Mix.Cheapest
		if best == nil || best.Owned != c.nodes || best.Rents != c.rents || math.Abs(best.CostPerHour-c.perHour) > 1e-6 {
			t.Errorf("at a rent of %v: %v, want %d nodes for %v", c.rent, f.Sentences, c.nodes, c.perHour)
		}
		if want := fmt.Sprint(c.nodes); label(f.Answer) != want || label(f.Recommended) != want {
			t.Errorf("at a rent of %v: the answer is %v, and %v is recommended", c.rent, f.Answer, f.Recommended)
		}
	}
	wantSentence(t, mixOf(t, 30, owned, "nodes=5..14"), "one beyond it may cost less")
}

func TestTheCheapestMixOfAClusterThatOwnsNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	ask := func(rent float64, more string) *PolicyResult {
		text := strings.Replace(fmt.Sprintf(dailyPeak, rent), "synthetic: {hosts: 6, gpus: 8}", "nodes: []", 1)
		_, f := findAnswer(t, askOf(t, parse(t, text+more), []string{"nodes=1..16"}, "wait.max_seconds<=1m"))
		return f
	}
	for rent, nodes := range map[float64]int{30: 4, 6: 0, 150: 12} {
		m := ask(rent, "prices: {nodeHour: {default: 10}}\n").Mix
		if m.Today.Owned != 0 || m.Cheapest == nil || m.Cheapest.Owned != nodes || m.AtEdge {
			t.Errorf("at a rent of %v: %v, want %d nodes", rent, m.sentences(), nodes)
		}
	}
	wantSentence(t, ask(30, ""), "the owned nodes have no price")
}

func TestAMixSaysWhichKindOfNodeItTried(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const more = "prices: {nodeHour: {default: 10}}\n"
	ask := func(cluster string) (*Answer, *PolicyResult) {
		text := strings.Replace(fmt.Sprintf(dailyPeak, 30.0), "synthetic: {hosts: 6, gpus: 8}", cluster, 1)
		text = strings.Replace(text, "rented: [", "rented: [{name: small, max: 1, gpus: 4, nodeHour: 15}, ", 1)
		return findAnswer(t, askOf(t, parse(t, text+more), []string{"nodes=1..2"}, "wait.max_seconds<=1m"))
	}
	_, f := ask("nodes: []")
	wantSentence(t, f, "Only nodes like those of the pool small were tried")
	if a, _ := ask("synthetic: {hosts: 6, gpus: 8}"); len(a.question.kinds) != 1 {
		t.Error("a pool of another kind makes the owned nodes count as mixed")
	}
}

func TestNoMixWithoutAPriceOfOwnedNodes(t *testing.T) {
	f := mixOf(t, 30, "", "nodes=1..14")
	if f.Answer != nil || f.Recommended != nil {
		t.Errorf("the answer is %v, and %v is recommended", f.Answer, f.Recommended)
	}
	wantSentence(t, f, "the owned nodes have no price")
}
