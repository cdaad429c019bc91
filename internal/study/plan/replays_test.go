package plan

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// mixedLog writes two weeks of jobs of 1 to 32 GPUs, without waits, and returns the folder. A jitter above 0 seeds a
// postponement of each submission by 0 to 59 seconds, which no replay of a plan has seen.
func mixedLog(t *testing.T, seed, jitter uint64) string {
	t.Helper()
	const day = 24 * 3600
	random, moves := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, jitter))
	sizes := []int{1, 1, 1, 2, 2, 4, 8, 8, 16, 32}

	log := "submit_seconds,duration_seconds,gpus\n"
	for burst := 0; burst < 14*day; burst += random.IntN(day / 4) {
		for k := range 1 + random.IntN(5) {
			submit := burst + 5*k
			if jitter > 0 {
				submit += moves.IntN(60)
			}
			duration := (300 + random.IntN(600)) << random.IntN(8)
			log += fmt.Sprintf("%d,%d,%d\n", submit, duration, sizes[random.IntN(len(sizes))])
		}
	}

	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestTheRowsOfAPurchaseEndAtItsHeadroom(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	p := planSite(t, mixedLog(t, 1, 0), "", 0, "p95<=1h")
	got := lists.Map(p.Sizes, func(o Option) int { return o.Nodes })
	needed, most := p.After.Nodes, *p.Nodes.WithHeadroom
	if want := []int{6, needed, (needed + most + 1) / 2, most}; !slices.Equal(got, want) {
		t.Errorf("sizes = %v, want %v", got, want)
	}

	once := planSite(t, mixedLog(t, 1, 0), "replays: 1", 0, "p95<=1h").Sizes[0]
	if today := p.Sizes[0]; today.Replays != 5 || today.Wait == once.Wait {
		t.Errorf("today = %+v, want a mean of 5 replays beside the first, %v", today, once.Wait)
	}
}

func TestTheChecksHaveTheReplaysOfThePlan(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir := mixedLog(t, 1, 0)
	p, once := planSite(t, dir, "replays: 3", 0, "p95<=100h"), planSite(t, dir, "replays: 1", 0, "p95<=100h")
	if c, first := p.Opening.Holds.Test(notice.MoreDemand), *once.Opening.Holds.Test(notice.MoreDemand).Seconds; c.Replays != 3 || *c.Seconds == first {
		t.Errorf("wait = %g in %d replays, want a mean of 3 that differs from the first, %g", *c.Seconds, c.Replays, first)
	}
	if got := *p.Opening.Holds.Seconds; got != *p.After.Wait {
		t.Errorf("wait as replayed = %g, want the plan's %g", got, *p.After.Wait)
	}
}

// docs/validation.md quotes the figures that this test logs.
func TestPurchasesOnFreshJitters(t *testing.T) {
	fulltest.Only(t, "it makes 32 plans for a published figure")
	const logs, jitters, target = 16, 8, 3600

	count := func(replays string) (misses int) {
		var byATenth, nodes int
		var worst float64
		for seed := uint64(1); seed <= logs; seed++ {
			p := planSite(t, mixedLog(t, seed, 0), replays, 0, "p95<=1h")
			if p.Kind != answer.Buy || *p.After.Wait > target {
				t.Fatalf("log %d: %s with %+v, want a purchase that meets the target", seed, p.Kind, p.After)
			}
			nodes += *p.Nodes.ToBuy
			for jitter := uint64(1); jitter <= jitters; jitter++ {
				wait := p95On(t, mixedLog(t, seed, jitter), p.After.Nodes)
				worst = max(worst, wait)
				if wait > target {
					misses++
				}
				if wait > 1.1*target {
					byATenth++
				}
			}
		}
		t.Logf("%q: %d nodes bought; %d of %d miss, %d by over a tenth, and the worst waits %.1fh", replays, nodes, misses, logs*jitters, byATenth, worst/3600)
		return misses
	}
	if confirmed, once := count(""), count("replays: 1"); confirmed >= once {
		t.Errorf("%d copies miss the target after five replays, and %d after one; want fewer", confirmed, once)
	}
}

// p95On returns the p95 wait of one run, in seconds.
func p95On(t *testing.T, dir string, nodes int) float64 {
	t.Helper()
	resized, err := record.Sets("cluster.synthetic.hosts", strconv.Itoa(nodes))
	if err != nil {
		t.Fatal(err)
	}
	s, _, err := (&study.Evaluator{Base: siteFile(t, ""), Dir: dir}).Resolve(resized)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	seconds, isFinite := outcomes[0].Measure().Metrics.Get("wait.p95_seconds")
	if !isFinite {
		t.Fatal("some jobs never start")
	}
	return seconds
}
