package plots

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/sim"
)

// Four jobs of five start, two of them at once; the carried one is not counted.
func TestWaitCDF(t *testing.T) {
	in := &Input{Runs: []Run{
		runOf("gang", jobWithWait(0), jobWithWait(60), jobWithWait(60), jobWithWait(3600), jobWithWait(-1), job{wait: 5}),
		runOf("per-pod", jobWithWait(30), jobWithWait(30), jobWithWait(90), jobWithWait(120), jobWithWait(7200)),
	}}
	c := drawn(t, "wait-cdf", in, Options{})
	wantText(t, "title", c.Title, "The p95 wait is infinite under Kueue (some jobs never start or finish), against 2.0h under kube-scheduler.")
	wantText(t, "caption", c.Caption, "A wait runs from submit until all pods of the job run. Figures of one replay. Never started, so the line ends below 100%: 1 under Kueue.")
	wantText(t, "gang", points(&c.Panels[0], kueue), "1:0 1:20 60:60 3600:80 8640:80")
	wantText(t, "per-pod", points(&c.Panels[0], kubeScheduler), "30:0 30:40 90:60 120:80 7200:100 8640:100")
	wantText(t, "guide", fmt.Sprint(c.Panels[0].Guides), "[{95 95%}]")
}

func TestWaitCDFOfNothing(t *testing.T) {
	c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang")}}, Options{})
	wantText(t, "title", c.Title, "No job started.")
	wantText(t, "empty", c.Panels[0].Empty, "no job started")
	c = drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", jobWithWait(-1), jobWithWait(-1)), runOf("other", jobWithWait(-1), jobWithWait(2))}}, Options{})
	wantText(t, "title", c.Title, "How long jobs wait")
}

func TestAnAxisOfWaitsBeginsAtASecondUnlessMostAreShorter(t *testing.T) {
	for name, c := range map[string]struct {
		seconds []float64
		want    float64
	}{
		"half are shorter": {[]float64{0, 0.5, 1, 60}, 1},
		"most are shorter": {[]float64{0, 0.1, 0.5, 60}, 0},
	} {
		if got := waitRange([]waits{{values: c.seconds}}).Low; got != c.want {
			t.Errorf("%s: the axis begins at %g s, want %g", name, got, c.want)
		}
	}
}

func TestQuantileIsThatOfTheMetrics(t *testing.T) {
	for n := 1; n < 60; n++ {
		var w waits
		var s stats.Sample
		for i := range n {
			w.values = append(w.values, float64(i))
			s.Add(int64(i))
		}
		for _, p := range []int{1, 50, 95, 99, 100} {
			if want, _ := s.Quantile(p); w.quantile(p) != float64(want) {
				t.Errorf("p%d of %d: %v, want %d", p, n, w.quantile(p), want)
			}
		}
	}
}

func TestWaitCDFByGang(t *testing.T) {
	var small, large []job
	for i, size := range []float64{1, 1, 8, 64} {
		j := jobWithWait(float64(10 * i))
		j.gpus = size
		small = append(small, j)
	}
	c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", small...), runOf("per-pod", small[:3]...)}}, Options{By: "gang"})
	wantText(t, "title", c.Title, "All wait about equally long.")
	wantText(t, "lines", fmt.Sprint(names(&c.Panels[0]), names(&c.Panels[1])), "[1 GPU 8 GPUs 64 GPUs] [1 GPU 8 GPUs]")
	wantText(t, "one GPU", points(&c.Panels[0], "1 GPU"), "1:0 1:50 10:100 36:100")
	if !c.Panels[0].Ordered || c.Panels[1].X.Label == "" || c.Panels[1].Title != kubeScheduler {
		t.Error("panels are not in order, or not labelled")
	}
	for i, size := range []float64{0, 0.5, 1, 2, 3, 8, 9, 32, 33, 512, 513} {
		j := jobWithWait(float64(i))
		j.gpus = size
		large = append(large, j)
	}
	c = drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", large...)}}, Options{By: "gang"})
	wantText(t, "classes", strings.Join(names(&c.Panels[0]), ", "),
		"no GPU, up to 1 GPU, 2 to 8 GPUs, 9 to 32 GPUs, 33 to 128 GPUs, 129 to 512 GPUs, 513 to 2,048 GPUs")
}

func TestWaitCDFByQueue(t *testing.T) {
	a, b := jobWithWait(1), jobWithWait(2)
	a.queue, b.queue = "research", "prod"
	c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", a, b, b)}}, Options{By: "queue"})
	wantText(t, "lines", fmt.Sprint(names(&c.Panels[0])), "[prod research]")
	_, err := try("wait-cdf", &Input{Runs: []Run{runOf("gang", a)}}, Options{By: "que"})
	wantError(t, err, `unknown --by "que", expected one of policy, gang, queue, tenant, model (did you mean queue?)`)
}

func TestSlowdownCDF(t *testing.T) {
	slow := func(gpus, run, all, local, shared float64) job {
		return job{gpus: gpus, run: run, allReduce: all, locality: local, contention: shared}
	}
	r := runOf("gang", slow(8, 100, 2, 2, 1), slow(8, 200, 1, 1, 1), slow(16, 50, 4, 4, 1), jobWithWait(3))
	r.Summary.Metrics = metricValues("allreduce_slowdown.mean", 2.0)
	c := drawn(t, "slowdown-cdf", &Input{Runs: []Run{r, runOf("other", jobWithWait(1))}}, Options{})
	wantText(t, "title", c.Title, "The all-reduce slowdown is 2.00× under Kueue.")
	wantText(t, "all", points(&c.Panels[0], kueue), "1:0 1:50 2:75 4:100 4:100")
	if len(c.Panels) != 2 || !strings.Contains(c.Caption, "Contention causes no slowdown.") || c.Panels[1].X.Max != 4 {
		t.Errorf("%d panels, %q", len(c.Panels), c.Caption)
	}
	c = drawn(t, "slowdown-cdf", &Input{Runs: []Run{runOf("gang", jobWithWait(1))}}, Options{})
	wantText(t, "title", c.Title, "No job with an all-reduce ran.")
	wantText(t, "empty", c.Panels[0].Empty, "no job with an all-reduce ran")
}

func TestRequeues(t *testing.T) {
	requeued := func(n, pods, node int64) job {
		j := job{requeues: n}
		j.evictions[sim.CausePodsReady], j.evictions[sim.CauseNode] = pods, node
		return j
	}
	in := &Input{Runs: []Run{runOf("gang", requeued(0, 0, 0), requeued(1, 1, 0), requeued(4, 3, 1), requeued(3, 3, 0)), runOf("per-pod", requeued(200, 200, 0))}}
	c := drawn(t, "requeues", in, Options{})
	how, why := c.Panels[0].Bars, c.Panels[1].Bars
	wantText(t, "title", c.Title, "Under Kueue, the requeues fall by 96%, from 200 under kube-scheduler to 8.")
	wantText(t, "how often", fmt.Sprint(how.Categories, how.Layers[0].Values, how.Layers[1].Values),
		"[1 2 3 to 4 5 to 8 9 to 16 17 to 64 more] [1 0 2 0 0 0 0] [0 0 0 0 0 0 1]")
	wantText(t, "why", fmt.Sprint(why.Categories, why.Layers[0].Values, why.Layers[1].Values, why.Layers[0].Texts), "[pods not ready in time node] [7 1] [200 0] [7 1]")
	c = drawn(t, "requeues", &Input{Runs: []Run{runOf("gang", jobWithWait(1))}}, Options{})
	wantText(t, "nothing", c.Title+c.Panels[0].Empty+c.Panels[1].Empty, "No job was requeued.no job was requeuedno job was evicted")
}

func TestJobsThatCannotBeRead(t *testing.T) {
	for _, kind := range []string{"wait-cdf", "slowdown-cdf", "requeues", "ledger-time", "utilisation", "fragmentation"} {
		_, err := try(kind, &Input{Runs: []Run{{Label: "gang", Summary: &metrics.Summary{}, Tables: stored{}}}}, Options{})
		wantError(t, err, kind+": no table")
	}
}

// File size stays bounded with 100,000 jobs.
func TestManyJobs(t *testing.T) {
	var jobs []job
	for i := range 100_000 {
		jobs = append(jobs, jobWithWait(math.Floor(math.Pow(float64(i), 1.2))))
	}
	c := drawn(t, "wait-cdf", &Input{Runs: []Run{runOf("gang", jobs...)}}, Options{})
	var b strings.Builder
	if err := c.Write(&b, "svg"); err != nil || b.Len() > 150_000 {
		t.Errorf("%d bytes, %v", b.Len(), err)
	}
	if got := c.Panels[0].Lines[0].Points; got[len(got)-1] != (figure.Point{X: 1.2 * jobs[99_999].wait, Y: 100}) {
		t.Errorf("ends at %v", got[len(got)-1])
	}
}
