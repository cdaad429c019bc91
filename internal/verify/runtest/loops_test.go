package runtest

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

// circle has three jobs that evict each other for as long as a bystander runs. The job other preempts large by its share, small
// reclaims its quota from other, and large preempts small by priority. An edit replaces a text of the scenario with the next one.
func circle(bystander string, edits ...string) string {
	return strings.NewReplacer(edits...).Replace(`cluster: {synthetic: {racks: 1, hosts: 10, gpus: 8}}
timing: kubernetes
kueue: "0.20"
queues:
- {name: llm, quota: {gpu: 40}, cohort: all, preemption: &rules {withinClusterQueue: LowerPriority, reclaimWithinCohort: Any}}
- {name: vision, quota: {gpu: 40}, cohort: all, preemption: *rules}
policies: [{name: gang, fairSharing: "on"}]
workload:
  jobs:
  - {id: bystander, queue: vision, gpus: 24, priority: 10, duration: ` + bystander + `}
  - {id: large, queue: vision, gpus: 56, priority: 10, submit: 1m, duration: 5h}
  - {id: small, queue: vision, gpus: 16, submit: 2m, duration: 5h}
  - {id: other, queue: llm, gpus: 48, priority: 10, submit: 3m, duration: 5h}
`)
}

func figureOf(t *testing.T, run *metrics.Run, metric string) float64 {
	t.Helper()
	value, isKnown := run.Metrics.Get(metric)
	if !isKnown {
		t.Fatalf("the run has no %s", metric)
	}
	return value
}

func TestALoopLastsAsLongAsItsCauseAndTakesFewRounds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const days = 14 * 24 * time.Hour
	for name, scenario := range map[string]string{
		"with latencies":    circle("14d"),
		"without latencies": circle("14d", "timing: kubernetes\n", ""),
		"with topology":     circle("14d", "name: gang,", "name: gang-topology,"),
		"with prices":       circle("14d", "timing:", "prices: {gpuHour: {default: 2}}\ntiming:"),
	} {
		t.Run(name, func(t *testing.T) {
			o := outcomesOf(t, scenario)[0]
			run := o.Measure()
			if got, want := slices.Sorted(slices.Values(run.Loop.Jobs)), []string{"large", "other", "small"}; !slices.Equal(got, want) {
				t.Errorf("the loop has the jobs %v, want %v", got, want)
			}
			if missed := math.Abs(run.Loop.Seconds - days.Seconds()); missed > 600 || !run.Loop.IsLasting() || run.Loop.IsEndless {
				t.Errorf("loop = %+v, want one that ends after 14 days", run.Loop)
			}
			if got := figureOf(t, run, metrics.Preemptions); got > 5000 {
				t.Errorf("%g preemptions were simulated, want at most 5,000 of over a million", got)
			}
			for j := 1; j < 4; j++ {
				if finish := time.Duration(o.Result.Row(j).Finish); finish < days+5*time.Hour {
					t.Errorf("job %d finishes at %v, want it to do all its work after the bystander", j, finish)
				}
			}
			if run.Cost != nil && math.Abs(run.Cost.Unattributed) > 1e-6 {
				t.Errorf("%g of the waste belongs to no tenant, want 0", run.Cost.Unattributed)
			}
			if again := outcomesOf(t, scenario)[0].Result.Digest; again != o.Result.Digest {
				t.Errorf("a second run has the digest %x, want %x", again, o.Result.Digest)
			}
		})
	}
}

// The wanted figures are those of all 75,662 preemptions, as release 0.17 simulated them.
func TestSkippedRoundsKeepTheIdleHoursAndTheDelay(t *testing.T) {
	run := outcomesOf(t, circle("1d"))[0].Measure()
	for metric, want := range map[string]float64{metrics.IdleHours: 563, metrics.JobDelay: 69435} {
		if got := figureOf(t, run, metric); got > 1.01*want || got < 0.95*want {
			t.Errorf("%s = %g, want about %g", metric, got, want)
		}
	}
	if got, _ := run.WaitingTime.Metrics.Get("waiting.loop_seconds"); got < 3*23*3600 {
		t.Errorf("the jobs wait for %g s because of the loop, want over 23 hours each", got)
	}
}

func TestARunWithFewQuickEvictionsIsSimulatedInFull(t *testing.T) {
	run := outcomesOf(t, circle("20m"))[0].Measure()
	if want := "ffb1202fd9466e39"; run.Digest != want { // as in release 0.17
		t.Errorf("digest = %s, want %s", run.Digest, want)
	}
	if l := run.Loop; l.SkippedSeconds != 0 || !l.IsNotable() || l.IsLasting() {
		t.Errorf("loop = %+v, want a notable one of under an hour, with all its rounds", l)
	}

	if calm := outcomesOf(t, circle("14d", "Any", "Never"))[0].Measure(); calm.Loop != nil {
		t.Errorf("without reclaim, loop = %+v, want none", calm.Loop)
	}
}

func TestAJobOutsideALoopIsServedAtOnce(t *testing.T) {
	for _, timing := range []string{"timing: kubernetes\n", ""} {
		scenario := circle("2d", "timing: kubernetes\n", timing, "hosts: 10", "hosts: 11", "policies:", "- {name: own, quota: {gpu: 8}}\npolicies:")
		for hour := range 40 {
			scenario += fmt.Sprintf("  - {id: late%d, queue: own, gpus: 8, submit: %dh, duration: 10m}\n", hour, hour+1)
		}
		r := outcomesOf(t, scenario)[0].Result
		if r.Loop.SkippedNanos == 0 {
			t.Fatalf("%q: no round was skipped", timing)
		}
		if row := r.Row(r.NumJobs() - 1); row.FirstStart < 0 || time.Duration(row.FirstStart-row.Submit) > time.Minute {
			t.Errorf("%q: the last job is submitted at %d ns and starts at %d ns, want under a minute between them", timing, row.Submit, row.FirstStart)
		}
	}
}

// Without the bystander and its share of the cluster and the quota, nothing ends the circle.
func TestALoopIsSkippedWhileNothingElseRuns(t *testing.T) {
	alone := func(more string) *sim.Result {
		t.Helper()
		edits := []string{"  - {id: bystander, queue: vision, gpus: 24, priority: 10, duration: 1h}\n", "", "name: vision, quota: {gpu: 40}", "name: vision, quota: {gpu: 16}", "hosts: 10", "hosts: 7"}
		return outcomesOf(t, circle("1h", edits...)+more)[0].Result
	}

	if r := alone(""); !r.Loop.IsEndless || time.Duration(r.End) > 2*time.Hour {
		t.Errorf("the run ends at %v with the loop %+v, want an endless one within two hours", time.Duration(r.End), r.Loop)
	}
	for name, more := range map[string]string{
		"a late job": "  - {id: late, queue: llm, gpus: 1, submit: 30d, duration: 1m}\n",
		"until":      "until: 30d\n",
	} {
		r := alone(more)
		if evictions := r.Row(0).Evictions[sim.CausePreempted]; evictions > 5000 || time.Duration(r.Loop.Nanos) < 29*24*time.Hour {
			t.Errorf("%s: %d evictions of one job in a loop of %v, want under 5,000 in 30 days", name, evictions, time.Duration(r.Loop.Nanos))
		}
	}
}

// podThief is a Binder that preempts the pod of the first job whenever it has been ready for a second.
type podThief struct {
	sim.Binder
	wakeAt int64
}

func (b *podThief) NextWake() int64 { return min(b.wakeAt, b.Binder.NextWake()) }

func (b *podThief) Cycle(tx *sim.Tx) bool {
	b.wakeAt = sim.Never
	if tx.State(0) == sim.Admitted && tx.PodState(0) == sim.PodReady {
		b.wakeAt = tx.BoundAt(0) + int64(time.Second)
		if b.wakeAt <= tx.Now() {
			tx.Preempt(0)
			return true
		}
	}
	return b.Binder.Cycle(tx)
}

func TestALoopOfSinglePodsIsSkippedToo(t *testing.T) {
	cfg := outcomesOf(t, "cluster: {nodes: [{name: n, count: 2, gpus: 8}]}\npolicies: [per-pod]\n"+
		"workload: {jobs: [{id: victim, gpus: 8, duration: 30m}, {id: bystander, gpus: 8, duration: 14d}]}\n")[0].Result.Config
	perPod, _ := policies.Lookup("per-pod")
	thief := study.Choice{Label: "thief", New: func() sim.Policy {
		p := perPod.New(nil)
		p.Binder = &podThief{Binder: p.Binder, wakeAt: sim.Never}
		return p
	}}
	outcomes, err := study.Run(t.Context(), cfg, []study.Choice{thief}, study.Options{})
	if err != nil {
		t.Fatal(err)
	}

	r := outcomes[0].Result
	if ids := lists.Map(r.Loop.Jobs, func(j int32) string { return cfg.Job(int(j)).ID }); !slices.Equal(ids, []string{"victim"}) || !r.Loop.IsEndless {
		t.Errorf("loop = %+v of %v, want an endless one of the victim", r.Loop, ids)
	}
	if row := r.Row(0); row.Finish >= 0 || row.Evictions[sim.CausePreempted] > 5000 {
		t.Errorf("the victim finishes at %d after %d preemptions, want no finish and under 5,000", row.Finish, row.Evictions[sim.CausePreempted])
	}
}

// A short urgent job arrives every 30 seconds for ten hours, and each preempts the same long job once.
func TestAStreamOfUrgentJobsIsNoLoop(t *testing.T) {
	scenario := "cluster: {nodes: [{name: n, gpus: 8}]}\nqueues: [{name: q, quota: {gpu: 8}, preemption: {withinClusterQueue: LowerPriority}}]\n" +
		"policies: [gang]\nworkload:\n  jobs:\n  - {id: long, queue: q, gpus: 8, duration: 1h}\n"
	for i := range 1200 {
		scenario += fmt.Sprintf("  - {id: urgent%d, queue: q, gpus: 8, priority: 1, submit: %ds, duration: 10s}\n", i, 30*(i+1))
	}
	run := outcomesOf(t, scenario)[0].Measure()
	if got := figureOf(t, run, metrics.Preemptions); got != 1200 || run.Loop != nil {
		t.Errorf("%g preemptions with the loop %+v, want 1,200 and no loop", got, run.Loop)
	}
}
