package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func wantInBrief(t *testing.T, brief string, texts ...string) {
	t.Helper()
	joined := strings.Join(strings.Fields(strings.ReplaceAll(brief, "\n> ", " ")), " ")
	for _, text := range texts {
		if !strings.Contains(joined, text) {
			t.Errorf("expected %q in\n%s", text, brief)
		}
	}
}

// wantWorth checks the bounds on the added nodes that match both delays of the gain of a sweep.
func wantWorth(t *testing.T, s *Sweep, moreThan, atMost int) {
	t.Helper()
	r := reviewOf(s)
	g := r.gain()
	if g == nil || (briefing{r}).worthRemark() == "" {
		t.Fatal("the sweep has no gain, or does not say so")
	}
	if got := r.worth(g, bothDelays...); got.MoreThan != moreThan || got.AtMost != atMost {
		t.Errorf("worth = %#v, want more than %d and at most %d", got, moreThan, atMost)
	}
}

// With packing, the small pods share one node, so two nodes start every job at once.
func TestWithoutALargerSizeTheAnswerLooksDown(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	onFour := strings.Replace(spreadPods, "hosts: 2", "hosts: 4", 1)
	wantInBrief(t, briefOfSteps(t, onFour, "nodes=2,3,4"), "it takes at most 2 nodes")
	wantInBrief(t, briefOfSteps(t, onFour, "nodes=2,3,4", "policy=per-pod,backfill", "steps=false"), "needs at most 2 nodes", "Packing alone")
}

func TestTheSizeNearestToTodayIsTheBase(t *testing.T) {
	onFour := strings.Replace(spreadPods, "hosts: 2", "hosts: 4", 1)
	wantInBrief(t, briefOfSteps(t, onFour, "nodes=2,3,8"), "If the cluster stays as it is, pack pods.", "3 nodes, unless")
}

// Queue a has one node of quota, and twice the work for it. Two more nodes add no quota.
const idleQuota = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: gang,
  queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}], workload: {jobs: [{id: j, queue: a, count: 2, gpus: 8, duration: 10h}]}}`

func TestBorrowingHasAWorth(t *testing.T) {
	wantWorth(t, storedSweep(t, idleQuota, "nodes=2,4"), 2, 0)
}

func TestAMarkedSizeSaysWhetherItHasTheChange(t *testing.T) {
	s := storedSweep(t, idleQuota, "nodes=2,4")
	r := s.Review(s.AllCells())
	nodes := r.WithRole(SizeRole)[0]
	wantInBrief(t, r.PhraseWithChange(nodes, r.Base), "without the change")
	wantInBrief(t, r.PhraseWithChange(nodes, r.changed(r.Base)), "with the change")
}

func TestAWorthSaysHowTheQuotasGrow(t *testing.T) {
	growing := strings.Replace(idleQuota, "steps: true", "steps: true, scale: {quotas: proportional}", 1)
	s := storedSweep(t, growing, "nodes=2,4")
	wantWorth(t, s, 0, 2)

	b := briefing{reviewOf(s)}.brief()
	premises := answer.Texts(answer.Only(b.Sentences, answer.Premise))
	if len(premises) != 1 || !strings.Contains(premises[0], ranking.QuotasGrow) || len(b.Assumed) > 0 {
		t.Errorf("premises = %q and assumed = %v, want only the premise that the quotas grow", premises, b.Assumed)
	}
}

// The small jobs could use the free node, but a strict queue keeps them behind the large one.
func TestASettingLeadsASweepAsItDoesARun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const strict = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: gang,
  scale: {quotas: proportional}, queues: [{name: q, quota: {gpu: 16}, strategy: StrictFIFO}], workload: {jobs: [{id: long, gpus: 8, duration: 10h},
  {id: large, submit: 1m, gpus: 16, duration: 10m}, {id: small, submit: 5m, count: 4, gpus: 8, duration: 1h}]}}`
	s := storedSweep(t, strict, "nodes=2,3")
	wantWorth(t, s, 0, 1)
	wantInBrief(t, reviewOf(s).recommendationWords().String(), "jobs pass one that cannot start.")
	wantInBrief(t, briefOfSteps(t, strict, "waitForPodsReady.timeout=5m,10m,15m"),
		"jobs pass one that cannot start.")
}

// Borrowing helps only the small jobs. Four more nodes help the large ones far more, but give the small ones too little quota.
func TestAWorthThatRestsOnTheJobDelayAlsoGivesThatOfTheWorkDelay(t *testing.T) {
	const queues = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 8, gpus: 8}}, steps: true, today: gang,
  scale: {quotas: proportional}, queues: [{name: a, quota: {gpu: 56}}, {name: b, quota: {gpu: 8}}], workload: {jobs: [
  {id: large, queue: a, count: 2, gpus: 40, duration: 10h}, {id: small, queue: b, count: 7, submit: 30h, gpus: 8, duration: 1h}]}}`
	s := storedSweep(t, queues, "nodes=8,12,56")
	wantWorth(t, s, 4, 48)

	r := reviewOf(s)
	if work := r.worth(r.gain(), metrics.WorkDelay); work.AtMost != 4 || len(briefing{r}.worthSentences(r.gain())) != 2 {
		t.Errorf("by the work delay the worth is %#v, want at most 4 nodes in a sentence of its own", work)
	}
}

// The small jobs, which borrowing helps, have next to none of the work.
func TestAGainInTheJobDelayAloneIsWorthNoNodeByTheWorkDelay(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const queues = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 8, gpus: 8}}, steps: true, today: gang,
  scale: {quotas: proportional}, queues: [{name: a, quota: {gpu: 63}}, {name: b, quota: {gpu: 1}}], workload: {jobs: [
  {id: large, queue: a, count: 2, gpus: 40, duration: 10h}, {id: small, queue: b, count: 30, submit: 30h, gpus: 1, duration: 10m}]}}`
	wantInBrief(t, briefing{reviewOf(storedSweep(t, queues, "nodes=8,12,56"))}.worthRemark(), "work delay does not fall")
}

func TestASweepBeginsAtToday(t *testing.T) {
	s := storedSweep(t, strings.Replace(spreadPods, "steps: true", "steps: true, today: backfill", 1), "nodes=2,4")
	finished, _ := s.Today.Metrics.Get("jobs.finished")
	if s.Today.Policy != "backfill" || s.Today.Source != "stated" || finished != 5 || len(s.Cells) != 6 {
		t.Errorf("%d cells, and today is %+v", len(s.Cells), s.Today)
	}
	f, err := s.Finding(s.AllCells())
	if err != nil {
		t.Fatal(err)
	}
	if got, want := f.Axes[0].Sentence, "Keep the scheduler's settings, because no change that gangplan tried clearly helps."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The gang holds one node for three days, while later jobs wait that could have used it.
func TestADelayBehindALongHoldHasNoWorth(t *testing.T) {
	const held = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, workload: {jobs: [
  {id: long, gpus: 8, duration: 3d}, {id: gang, submit: 1m, gpus: 16, duration: 1h}, {id: j, submit: 1h, submitEvery: 2h, count: 20, gpus: 8, duration: 1h}]}}`
	s := storedSweep(t, held, "nodes=2,3")
	wantInBrief(t, written(t, s, "brief"), "install Kueue", "job gang holds 8 GPUs idle for 3.0d")
	if g := reviewOf(s).gain(); g != nil {
		t.Errorf("gain = %+v, want none", g)
	}
}

func TestAWideOrOpenRangeAsksForMoreSizes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for axis, want := range map[string][]int{"nodes=2,10": {2, 4, 6, 8, 10}, "nodes=2,4": {2, 4, 5, 6, 8}, "nodes=2,4,5": nil} {
		s := storedSweep(t, spreadPods, axis)
		f, err := s.Finding(s.AllCells())
		if err != nil {
			t.Fatal(err)
		}
		if got := f.Review.finerSizes(); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", axis, got, want)
		}
	}
}

func TestTheRecommendationIsWorthNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for axis, want := range map[string]Need{
		"nodes=2,4,5": {MoreThan: 2, AtMost: 3}, "nodes=2,3,6": {MoreThan: 1, AtMost: 4}, "nodes=2,8": {AtMost: 6}, "nodes=2,3": {MoreThan: 1},
	} {
		wantWorth(t, storedSweep(t, spreadPods, axis), want.MoreThan, want.AtMost)
	}
}

func TestTheWordsOfAWorth(t *testing.T) {
	var lines []string
	for _, g := range []gain{{}, {name: "Kueue", rival: "kube-scheduler"}} {
		for _, bounds := range [][2]int{{4, 0}, {0, 2}, {0, 1}, {2, 3}, {4, 6}, {4, 48}} {
			lines = append(lines, g.shortens("delays", Need{MoreThan: bounds[0], AtMost: bounds[1], Unit: "node"}))
		}
	}
	reporttest.Golden(t, "worth.golden", strings.Join(lines, "\n")+"\n")
}
