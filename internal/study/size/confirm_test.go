package size

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// Each day, two jobs of six minutes and two of five hours arrive together. On two nodes, the first order has waits of six minutes,
// and the second of five hours. A replay shuffles them. On three nodes, no order has a long wait.
var (
	shortJobsFirst = daily(2, "0.1,8,a") + daily(2, "5,8,a")
	longJobsFirst  = daily(2, "5,8,a") + daily(2, "0.1,8,a")
)

func pointOn(f *PolicyResult, nodes int) *Point {
	return lists.Find(f.Curve, func(p *Point) bool { return p.Nodes() == nodes })
}

func TestASizeThatMeetsTheTargetByLuckIsNotBought(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		more           string
		nodes, replays int
	}{
		{"", 3, 5},
		{"replays: 3", 3, 3},
		{"replays: 1", 2, 1},
		{"prices: {nodeHour: {default: 10}}\nreference: {gpuModel: gpu}\nspeeds: {gpu: 1, new: 1}\noffers: [{name: quote, gpus: 8, gpuModel: new, nodeHour: 5}]", 3, 5},
	} {
		a, f := sizeLog(t, 1, shortJobsFirst, c.more, "max<=30m")
		o := a.Outlook()
		if o.Needed != c.nodes || label(f.Answer) != strconv.Itoa(c.nodes) || o.Point.Shown().Replays != c.replays {
			t.Errorf("%q: %d nodes with %d replays, and the answer %v; want %d with %d", c.more, o.Needed, o.Point.Shown().Replays, f.Answer, c.nodes, c.replays)
		}
	}
}

func TestJobsWithoutGPUsDiluteNoReplay(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	_, alone := sizeLog(t, 1, shortJobsFirst, "", "mean<=30m")
	_, beside := sizeLog(t, 1, shortJobsFirst+strings.Repeat("12,0.01,0,a\n", 400), "", "mean<=30m")
	if label(alone.Answer) != "3" || label(beside.Answer) != "3" {
		t.Errorf("%v nodes alone and %v beside such jobs, want 3", alone.Answer, beside.Answer)
	}
}

func TestEachReplayIsADrawOfTheFailures(t *testing.T) {
	for replays, want := range map[string]bool{"": false, "replays: 1": true} {
		_, f := sizeLog(t, 1, shortJobsFirst, "failures: {meanUptime: 100d, meanRepair: 1m}\n"+replays, "p95<=30m")
		if got := f.Notes.Has(notice.RandomFailures); got != want {
			t.Errorf("%q: warns of one draw: %v, want %v", replays, got, want)
		}
	}
}

func TestThePlainKeysKeepTheFirstReplay(t *testing.T) {
	const longest = "wait.max_seconds"
	_, f := sizeLog(t, 1, shortJobsFirst, "", "max<=30m")
	p := pointOn(f, 2)
	if got := number(p.Metrics, longest); got != 360 {
		t.Errorf("metrics has %gs, want 360s", got)
	}
	if got := p.Span(longest); got.Low != 360 || math.Abs(got.Expected-(360+4*18000)/5) > 400 || math.Abs(got.High-18000) > 400 {
		t.Errorf("span = %#v, want 6m, and about 4h and 5h", got)
	}
}

func TestOnlyTodaysSizeMayMissInItsFirstReplay(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, replays := range []string{"", "replays: 5"} {
		for today, want := range map[int]int{1: 3, 2: 2} {
			a, _ := sizeLog(t, today, longJobsFirst, replays, "mean<=2h")
			if got := a.Outlook().Needed; got != want {
				t.Errorf("%q, %d nodes today: %d needed, want %d", replays, today, got, want)
			}
		}
	}
}

func TestTodaysMeanIsCorrectedToTheRecordedWait(t *testing.T) {
	_, f := sizeLog(t, 2, longJobsFirst, "record: {waits: {mean: 2h}}", "mean<=1h")
	if got := f.Today.point.Range("wait.mean_seconds"); f.Today.point.Means == nil || math.Abs(got.Expected-7200) > 0.01 {
		t.Errorf("today's wait = %#v, want the recorded 2h from a mean", got)
	}
	if m := f.Record.Stored(); m.MeanToday["mean"] == 0 || m.MeanToday["mean"] >= m.Today["mean"] {
		t.Errorf("the match stores %v beside %v, want a shorter mean", m.MeanToday, m.Today)
	}
}

func TestAVariantGetsNoCreditForOneReplay(t *testing.T) {
	a, _ := sizeLog(t, 1, shortJobsFirst, "", "max<=30m")
	if suffices, err := a.SufficesWith(t.Context(), a.question.evaluator.Base, 1); suffices || err != nil {
		t.Errorf("the same settings suffice with a node less: %v, %v", suffices, err)
	}
}

func TestAnEstimatorJudgesAsTheSearchDoes(t *testing.T) {
	a, _ := sizeLog(t, 1, shortJobsFirst, "", "max<=30m")
	q := a.question
	by, err := NewEstimator(t.Context(), q.evaluator, "backfill", Terms{Targets: q.Targets, AcceptLoad: true})
	if err != nil {
		t.Fatal(err)
	}
	for nodes, want := range map[int]bool{2: false, 3: true} {
		candidate, err := q.withNodes(nodes)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := by.Of(t.Context(), candidate, nil); err != nil || got.Meets != want {
			t.Errorf("%d nodes: meets = %v (%v), want %v", nodes, got.Meets, err, want)
		}
	}
}

// burstsOf has a burst of some jobs of one node each morning. They differ in length by seconds, so that the draws go by the day.
func burstsOf(jobs int) (rows string) {
	for day := range 20 {
		for job := range jobs {
			rows += fmt.Sprintf("%d,%g,8,a\n", 24*day, 4+float64(day*jobs+job)/1e4)
		}
	}
	return rows
}

func TestASizeForMoreDemandIsJudgedOnTheMeanOfItsDraws(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const more, wait = "scale: {demand: 1.25, samePeaks: true}", "wait.mean_seconds"
	_, all := sizeLog(t, 6, burstsOf(6), more, "mean<=1s", func(q *Question) { q.Values, q.All = q.Values[:8], true })
	p := pointOn(all, 7)
	if err := p.replay(t.Context()); err != nil {
		t.Fatal(err)
	}
	first, mean := number(p.Metrics, wait), number(p.Means.Metrics, wait)
	if first <= mean+1 {
		t.Fatalf("on 7 nodes, the first draw waits %gs and the mean %gs, want an unlucky first draw", first, mean)
	}

	target := fmt.Sprintf("mean<=%.0fs", (first+mean)/2)
	for extra, want := range map[string]int{"": 7, "\nreplays: 1": 8} {
		_, f := sizeLog(t, 6, burstsOf(6), more+extra, target)
		if got := f.sufficient.Nodes(); got != want || f.Notes.Has(OneDraw) != (extra != "") {
			t.Errorf("%q: %d nodes with the notes %v, want %d, and a note on one draw only for one replay", extra, got, f.Notes.Strings(), want)
		}
	}
}

// The first draw meets the target, so only another one shows which queue lacks nodes.
func TestTheNextNodesGoToTheQueueThatWaitsInTheWorstDraw(t *testing.T) {
	const site = "policies: [gang]\nqueues: [{name: calm, quota: {gpu: 16}}, {name: tight, quota: {gpu: 8}}]\n" +
		"scale: {quotas: proportional, demand: 1.1, samePeaks: true}"
	_, f := sizeLog(t, 3, daily(1, "2,8,calm")+"240,1,8,tight\n", site, "max<=5m")
	today := f.Today.point
	queue, err := today.lateQueue(t.Context())
	if first := number(today.Metrics, "wait.max_seconds"); err != nil || queue != "tight" || first > 300 || today.Met {
		t.Errorf("queue = %q (%v), the first draw waits %gs, and today meets the target: %v; want tight, which only a later draw copies", queue, err, first, today.Met)
	}
}
