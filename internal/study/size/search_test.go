package size

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// Forty jobs of a node each arrive together and run for an hour, so the longest wait is an hour on 20
// to 39 nodes, and 0 from 40.
const fortyJobs = `cluster: {synthetic: {hosts: 30, gpus: 8}}
policies: [gang-topology]
workload: {jobs: [{id: a, count: 40, gpus: 8, duration: 1h}]}
`

func TestBisectionFindsTheAnswerInFewRuns(t *testing.T) {
	for target, want := range map[string]string{"wait.max_seconds<=1h": "20", "wait.max_seconds<=1m": "40", "wait.max_seconds<=40h": "1"} {
		q := askOf(t, parse(t, fortyJobs), []string{"nodes=1..200"}, target)
		q.OwnRange, q.Headroom = true, 0.2
		_, f := findAnswer(t, q)
		if label(f.Answer) != want || len(f.Curve) > 14 {
			t.Errorf("%s: the answer is %v, want %s; evaluated %s", target, f.Answer, want, evaluated(f))
		}
	}
}

func TestBisectionLeavesOtherTargetsToTheScan(t *testing.T) {
	q := askOf(t, parse(t, fortyJobs), []string{"nodes=1..200"}, "wait.max_seconds<=1m", "utilisation>=99%")
	q.OwnRange = true
	if _, f := findAnswer(t, q); label(f.Answer) != "40" {
		t.Errorf("the answer is %v, want 40", f.Answer)
	}
}

func TestTheAnswerMeetsTheTargetWithCorrectedWaits(t *testing.T) {
	for _, c := range []struct {
		p90, want string
	}{
		{"2", "40"}, // 2 x 70m - 10m
		{"1", "20"},
		{"8", ""}, // 70m even without a wait
	} {
		for _, bisect := range []bool{false, true} {
			f := parse(t, fortyJobs+"correction: {policy: gang, factors: {all: {mean: 1, p90: "+c.p90+"}}}")
			q := askOf(t, f, []string{"nodes=1..50"}, "wait.max_seconds<=1h")
			q.OwnRange, q.Headroom = bisect, 0.2
			_, result := findAnswer(t, q)
			if label(result.Answer) != c.want || result.Met != (c.want != "") {
				t.Errorf("factor %s: answer = %v and met = %t, want %q", c.p90, result.Answer, result.Met, c.want)
			}
		}
	}
}

func TestProportionalQuotaGrowsWithTheCluster(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 120}}, {name: b, quota: {gpu: 120}}]\n"
	for scale, want := range map[string]string{"fixed": "", "proportional": "80"} {
		f := parse(t, fortyJobs+queues+"scale: {quotas: "+scale+"}")
		_, result := findAnswer(t, askOf(t, f, []string{"nodes=30..100"}, "wait.max_seconds<=1m"))
		if label(result.Answer) != want {
			t.Errorf("%s: the answer is %v, want %q", scale, result.Answer, want)
		}
		if headline := strings.Join(result.Sentences[:result.Headline], " "); !strings.Contains(headline, "most waiting is for quota") {
			t.Errorf("%s: the headline does not blame the quota: %s", scale, headline)
		}
	}
}

// The first nodes to be added are of the second flavor. Quota of the first that grew too would have no nodes.
func TestTheQuotaOfAFlavorFollowsItsOwnNodes(t *testing.T) {
	f := parse(t, `cluster:
  nodes: [{name: b, count: 4, gpus: 8, labels: {pool: b}}, {name: a, count: 4, gpus: 8, labels: {pool: a}}]
flavors: [{name: a, nodeLabels: {pool: a}}, {name: b, nodeLabels: {pool: b}}]
queues: [{name: q, resourceGroups: [{flavors: [{name: a, quota: {gpu: 32}}, {name: b, quota: {gpu: 32}}]}]}]
workload: {jobs: [{id: j, count: 10, queue: q, gpus: 8, duration: 1h}]}
policies: [gang]
scale: {quotas: proportional}
`)
	_, result := findAnswer(t, askOf(t, f, []string{"nodes=8..16"}, "wait.max_seconds<=1m"))
	if label(result.Answer) != "10" {
		t.Errorf("the answer is %v, want 10", result.Answer)
	}
	wantDetail(t, result, "The nodes are of several kinds")
}

// The jobs ask for 110 of 100 nodes on average, and their waits meet the target even today.
func TestTheEndOfAnOverloadIsComputed(t *testing.T) {
	var rows strings.Builder
	for hour := range 24 * 7 {
		fmt.Fprintf(&rows, "%d,5,%d,a\n", hour, 22*8)
	}
	_, f := sizeLog(t, 100, rows.String(), "", "p95<=1000h")
	answer := f.sufficient.Nodes()
	var between []int
	for _, p := range f.Curve {
		if p.Nodes() > 100 && p.Nodes() < answer && !slices.Contains(optionSizes(100), p.Nodes()) {
			between = append(between, p.Nodes())
		}
	}
	if below := pointOn(f, answer-1); answer < 105 || below == nil || !below.Overloaded || len(between) > 1 {
		t.Errorf("the answer is %d after the sizes %s, want only the last overloaded size beside the options", answer, evaluated(f))
	}
}

func TestALoadOfAboutOneBuysNoNode(t *testing.T) {
	for hours, buys := range map[float64]bool{5.02: false, 5.2: true} { // loads of 1.004 and 1.04
		var rows strings.Builder
		for hour := range 24 * 28 {
			fmt.Fprintf(&rows, "%d,%g,16,a\n", hour, hours)
		}
		_, f := sizeLog(t, 10, rows.String(), "", "p95<=1000h")
		if today := pointOn(f, 10); !today.isOverloaded() || today.Overloaded != buys || f.sufficient.Nodes() > 10 != buys {
			t.Errorf("a load of %.3f takes %d of 10 nodes, want a purchase = %v", today.lastingLoad(), f.sufficient.Nodes(), buys)
		}
	}
}
