package explain

import (
	"fmt"
	"math"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// lives watches all jobs of a run, without looking for holders, and sums the seconds in which they
// do not run by the name of the metric.
func lives(t *testing.T, s *scenario.Scenario) (map[string]float64, *sim.Result) {
	all := make([]int32, s.Config.NumJobs())
	for j := range all {
		all[j] = int32(j)
	}
	w := newWatcher(s.Config, all, nil)
	w.observe = func(*Stretch, int32, sim.JobStatus, int64) {}
	r := must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{Watcher: w}))[0].Result
	sums := map[string]float64{}
	for _, job := range w.finish(r) {
		for _, stretch := range job.Stretches {
			if stretch.State == "running" || stretch.Duration == 0 {
				continue
			}
			seconds := float64(stretch.Duration) / 1e9
			sums["waiting."+stretch.Reason+"_seconds"] += seconds
			sums[metrics.WaitingTotal] += seconds
			if !stretch.InWait {
				sums[metrics.WaitingAfterEviction] += seconds
			}
		}
	}
	return sums, r
}

func TestWaitingTimeIsTheSumOfAllLives(t *testing.T) {
	const mixed = "{id: a, count: %d, submitEvery: 50s, queue: p, gpus: 1, duration: 47m}," +
		"{id: b, count: %[1]d, submitEvery: 70s, queue: q, gpus: 8, duration: 20m, startup: 40s}," +
		"{id: c, count: 3, submit: 9m, submitEvery: 1h, queue: q, gpus: 16, priority: 5, duration: 10m}"
	const queues = "queues: [{name: p, quota: {gpu: 6}}, {name: q, quota: {gpu: 16}, preemption: {withinClusterQueue: LowerPriority}}]\n"
	small := fmt.Sprintf(mixed, 12)
	for _, c := range []struct {
		name, policy, settings, jobs string
		estimated                    bool
	}{
		{"preemption", "gang", queues, small, false},
		{"control plane", "gang-topology", queues + "timing: kubernetes\n", small, false},
		{"cut off", "backfill", queues + "until: 100m\n", small, false},
		{"pod by pod", "per-pod", queues, small, false},
		{"volcano", "volcano", queues, small, false},
		{"backoff", "gang", "waitForPodsReady: {timeout: 5m}\nuntil: 40m\n", "{id: x, gpus: 1, startup: 10m, duration: 1h}", false},
		{"timers after the end", "gang", "", "{id: a, gpus: 1, duration: 1h}, {id: x, gpus: 32, duration: 1h}", false},
		{"backlog", "gang", queues, fmt.Sprintf(mixed, 250), true},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {racks: 1, hosts: 2, gpus: 8}}\n" +
				"window: {from: 0s}\n" + c.settings + "policies: [" + c.policy + "]\nworkload: {jobs: [" + c.jobs + "]}"
			s := must(scenario.Resolve(must(file.Parse("s.yaml", []byte(text))), ""))
			want, r := lives(t, s)
			got := metrics.NewRun("", r, nil).WaitingTime
			if got.Estimated != c.estimated || want[metrics.WaitingTotal] == 0 {
				t.Fatalf("got %+v, want %v", got, want)
			}
			for _, v := range got.Metrics {
				want[v.Name] += 0
			}
			for name, seconds := range want {
				tolerance := 1e-6
				if c.estimated && name != metrics.WaitingTotal && name != metrics.WaitingAfterEviction {
					tolerance = 0.01 * want[metrics.WaitingTotal]
				}
				if v, _ := got.Metrics.Get(name); math.Abs(v-seconds) > tolerance {
					t.Errorf("%s is %v, want %v", name, v, seconds)
				}
			}
			plain := must(sim.New(s.Config, study.Choices(s)[0].New(), nil)).Run()
			if plain.Digest != r.Digest || !reflect.DeepEqual(plain.Books, r.Books) {
				t.Error("measuring changes the digest or the ledger")
			}
		})
	}
}
