package study

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// loadBody resolves a scenario without its header, with paths relative to dir.
func loadBody(t *testing.T, dir, format string, args ...any) *scenario.Scenario {
	t.Helper()
	text := "apiVersion: gangplan/v1\nkind: Scenario\n" + fmt.Sprintf(format, args...)
	f, err := file.Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

type measured struct {
	metrics.Run
	result *sim.Result
}

func measurePolicies(t *testing.T, s *scenario.Scenario, policies ...string) (runs []measured) {
	t.Helper()
	if err := s.Select(policies); err != nil {
		t.Fatal(err)
	}
	outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range outcomes {
		runs = append(runs, measured{metrics.NewRun(o.Label, o.Result, nil), o.Result})
	}
	return runs
}

// wantMetrics compares within a tolerance that covers the second which a scheduler's period can add.
func (m *measured) wantMetrics(t *testing.T, want map[string]float64) {
	t.Helper()
	for name, value := range want {
		if err := metrics.Resolve([]string{name}, &m.Run); err != nil {
			t.Fatal(err)
		}
		got, ok := m.Metrics.Get(name)
		if !ok || math.Abs(got-value) > 0.002*value+1e-9 {
			t.Errorf("%s: %s is %v, want %v", m.Policy, name, got, value)
		}
	}
}

// overSeeds returns a metric for each of some seeds, and ten times as many in `make full`.
func overSeeds(t *testing.T, s *scenario.Scenario, metric string, seeds int) (values []float64) {
	t.Helper()
	if fulltest.IsOn() {
		seeds *= 10
	}
	for seed := range uint64(seeds) {
		drawn, err := s.WithSeed(seed + 1)
		if err != nil {
			t.Fatal(err)
		}
		v, ok := measurePolicies(t, drawn, "gang")[0].Metrics.Get(metric)
		if !ok {
			t.Fatalf("seed %d has no %s", seed+1, metric)
		}
		values = append(values, v)
	}
	return values
}

// wantMean checks a mean against its 99.9 % confidence interval, which must be narrow enough to tell.
func wantMean(t *testing.T, values []float64, want, widest float64) {
	t.Helper()
	var sum, squares float64
	for _, v := range values {
		sum, squares = sum+v, squares+v*v
	}
	n := float64(len(values))
	mean := sum / n
	half := 3.3 * math.Sqrt((squares/n-mean*mean)/(n-1))
	if math.Abs(mean-want) > half || half > widest {
		t.Errorf("the mean is %.6g ± %.3g, want %.6g ± at most %.3g", mean, half, want, widest)
	}
}

const hourSeconds = 3600

const oneFailingNode = `cluster: {nodes: [{name: n, gpus: 8}]}
failures: {meanUptime: %s, meanRepair: 0}
workload: {jobs: [{id: j, gpus: 8, %s}]}
`

// With failures M apart, k intervals of work T, checkpoints that cost C and start-ups of R, a job takes
// M(e^(R/M) - 1) + M e^(R/M) [(k-1)(e^((T+C)/M) - 1) + e^(T/M) - 1].
func TestCompletionTimeMatchesClosedForm(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	s := loadBody(t, "", oneFailingNode, "4h", "duration: 100h, startup: 10m, checkpoint: {interval: 1h, cost: 5m}")
	wantMean(t, overSeeds(t, s, "makespan_seconds", 150), 129.7739*hourSeconds, 1.5*hourSeconds)

	s = loadBody(t, "", oneFailingNode, "10h", "duration: 10h")
	wantMean(t, overSeeds(t, s, "makespan_seconds", 300), 17.1828*hourSeconds, 2.2*hourSeconds)
}

// In the long run the useful share is T / (M e^(R/M) (e^((T+C)/M) - 1)).
func TestGoodputMatchesClosedForm(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for interval, want := range map[string]float64{"1h": 0.770912, "optimal": 0.776485} {
		s := loadBody(t, "", oneFailingNode, "4h", "duration: 5000h, startup: 10m, checkpoint: {cost: 5m, interval: "+interval+"}")
		wantMean(t, overSeeds(t, s, metrics.Goodput, 20), want, 0.004)
		if got := s.Config.Template(0).CheckpointInterval; interval == "optimal" && got != 2743e9 {
			t.Errorf("the optimal interval is %d ns, want 2,743 s", got)
		}
	}
}

// The number of nodes that are down is binomial, whatever the distributions are.
func TestAvailabilityWithSparesIsBinomial(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		spares        int
		distributions string
		want, widest  float64
	}{
		{0, "", 0.281572, 0.03},
		{2, "", 0.860087, 0.02},
		{4, "", 0.989121, 0.005},
		{5, "", 0.997628, 0.002},
		{2, ", uptimeDistribution: {name: weibull, shape: 0.7}, repairDistribution: lognormal", 0.860087, 0.025},
		{2, ", repairDistribution: fixed", 0.860087, 0.02},
	} {
		s := loadBody(t, "", `cluster: {nodes: [{name: n, count: 64, gpus: 8}]}
failures: {meanUptime: 100d, meanRepair: 2d%s}
spares: %d
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
until: 1000d
`, c.distributions, c.spares)
		wantMean(t, overSeeds(t, s, metrics.Availability, 20), c.want, c.widest)
	}
}

// With c crews the weight of k nodes down obeys w(k+1) = w(k) (n+s-k) (repair/uptime) / min(k+1, c).
func TestAvailabilityWithOneCrew(t *testing.T) {
	s := loadBody(t, "", `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
failures: {meanUptime: 10d, meanRepair: 1d, crews: 1}
spares: 2
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
until: 3000d
`)
	wantMean(t, overSeeds(t, s, metrics.Availability, 20), 0.920578, 0.01)
}

// A run starts with the long-run share of its nodes down, so a short one is not flattered.
func TestFailuresStartInTheirSteadyState(t *testing.T) {
	s := loadBody(t, "", `cluster: {synthetic: {racks: 50, hosts: 4, gpus: 1}}
failures: {meanUptime: 9d, meanRepair: 1d, levels: {rack: {meanUptime: 19d, meanRepair: 1d}}}
workload: {jobs: [{id: j, gpus: 1, duration: 1m}]}
until: 1h
`)
	wantMean(t, overSeeds(t, s, "window.gpu_hours.down", 30), 200*(1-0.9*0.95), 5)
}

// downTimes steps through a run, and returns the times at which each of the first nodes went down.
func downTimes(t *testing.T, s *scenario.Scenario, policy string, nodes int) [][]int64 {
	t.Helper()
	if err := s.Select([]string{policy}); err != nil {
		t.Fatal(err)
	}
	e, err := sim.New(s.Config, Choices(s)[0].New(), nil)
	if err != nil {
		t.Fatal(err)
	}
	times, down := make([][]int64, nodes), make([]bool, nodes)
	for e.Step() {
		v, _ := e.Inspect()
		for n := range down {
			if v.Down(int32(n)) && !down[n] {
				times[n] = append(times[n], v.Now())
			}
			down[n] = v.Down(int32(n))
		}
	}
	return times
}

func TestEveryPolicyAndSizeSeesTheSameFailures(t *testing.T) {
	dir := t.TempDir()
	log := "node,start,end\nn-1,1h,3h\nn-5,2d,3d\nn-7,4d,97h\nn-1,6d,7d\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, failures := range []string{"meanUptime: 9d, meanRepair: 1d", "trace: log.csv, traceNodes: 8, resample: 2d", "trace: log.csv, traceNodes: 8, repeat: true"} {
		load := func(nodes int, more string) *scenario.Scenario {
			return loadBody(t, dir, `cluster: {nodes: [{name: n, count: %d, gpus: 8}]}
failures: {%s}
workload: {jobs: [{id: j, count: 9, gpus: 24, duration: 2d}]}
until: 40d
%s`, nodes, failures, more)
		}
		want := downTimes(t, load(8, ""), "gang", 8)
		if len(slices.Concat(want...)) < 10 {
			t.Errorf("%s: too few failures: %v", failures, want)
		}
		for _, got := range [][][]int64{
			downTimes(t, load(8, "spares: 2"), "volcano", 8),
			downTimes(t, load(101, ""), "backfill", 8),
			downTimes(t, load(8, "scale: {cluster: 2.5}"), "per-pod", 8),
		} {
			if !slices.EqualFunc(got, want, slices.Equal) {
				t.Errorf("%s: the nodes fail at %v, want %v", failures, got, want)
			}
		}
	}
}

// Each case holds under every policy.
func TestCapacityOverTime(t *testing.T) {
	const one, two = "cluster: {nodes: [{name: n, count: 1, gpus: 8}]}\n", "cluster: {nodes: [{name: n, count: 2, gpus: 8}]}\n"
	for name, c := range map[string]struct {
		body string
		want map[string]float64
	}{
		"overlapping outages count once": {one + `workload: {jobs: [{id: j, gpus: 8, duration: 2h}]}
events: [{at: 1h, do: down, node: n-0, for: 5h}, {at: 2h, do: down, node: n-0, for: 1h}]`,
			map[string]float64{"gpu_hours.down": 40, "makespan_seconds": 8 * hourSeconds, "failures.nodes": 1, "window.availability": 3.0 / 8}},
		"an outage of no length only interrupts": {one + `workload: {jobs: [{id: j, gpus: 8, duration: 2h}]}
events: [{at: 1h, do: down, node: n-0, for: 0}]`,
			map[string]float64{"gpu_hours.down": 0, "makespan_seconds": 3 * hourSeconds, "failures.interruptions": 1}},
		"a free checkpoint precedes a failure at its instant": {two + `workload: {jobs: [{id: j, gpus: 8, duration: 2h, checkpoint: {interval: 1h}}]}
events: [{at: 1h, do: down, nodes: "*", for: 0}]`,
			map[string]float64{"makespan_seconds": 2 * hourSeconds, "failures.interruptions": 1, "gpu_hours.lost": 0}},
		"lost work and recovery have a price": {two + `workload: {jobs: [{id: j, gpus: 16, duration: 10h}]}
prices: {gpuHour: {default: 2}}
events: [{at: 9h, do: down, node: n-0, for: 1h}]`,
			map[string]float64{"failures.interruptions": 1, "failures.lost_gpu_hours": 144, "failures.recovery_seconds": hourSeconds,
				"failures.cost": 320, "window.goodput": 0.5, "size.gpus_9_32.failures.cost": 320}},
		"the second lost pod exceeds a backoff limit of one": {two + `workload: {jobs: [{id: j, gpus: 16, duration: 10h, backoffLimit: 1}]}
events: [{at: 1h, do: down, node: n-0, for: 0, every: 1h}]`,
			map[string]float64{"jobs.failed": 1, "failures.interruptions": 2, "window.seconds": 2 * hourSeconds}},
		"initialisation needs no other start-up time": {one + `workload: {jobs: [{id: j, gpus: 8, duration: 10h}]}
timing: {start: {initMin: 20m, initMax: 20m}}`,
			map[string]float64{"makespan_seconds": 10*hourSeconds + 1200}},
		"a spare only replaces": {two + `workload: {jobs: [{id: j, count: 3, gpus: 8, duration: 4h}]}
spares: 1
events: [{at: 1m, do: down, node: n-0, for: 119m}]`,
			map[string]float64{"makespan_seconds": 8 * hourSeconds, "window.availability": 1, "gpu_hours.down": 8 * 119.0 / 60,
				"gpu_hours.spare": 8 * (8 - 119.0/60), "gpu_hours.capacity": 192}},
		"a spare joins the partition of its pool": {two + `workload: {jobs: [{id: j, gpus: 16, duration: 2h}]}
slurm: {partitions: [{name: p, nodes: "n-[0-1]", default: true}]}
spares: 1
events: [{at: 0, do: down, node: n-0, for: 9h}]`,
			map[string]float64{"makespan_seconds": 2 * hourSeconds}},
		"absent nodes are neither capacity nor cost": {two + `workload: {jobs: [{id: j, gpus: 8, duration: 10h}, {id: k, submit: 8h, gpus: 8, duration: 1h}]}
prices: {gpuHour: {default: 2}}
events: [{at: 8h, do: add, node: n-1}, {at: 9h30m, do: retire, node: n-1}]`,
			map[string]float64{"gpu_hours.capacity": 92, "gpu_hours.down": 0, "cost.capacity": 184, "gpus.capacity": 9.2, "window.availability": 1}},
		"a job waits for a delivery": {two + `workload: {jobs: [{id: j, gpus: 16, duration: 1h}]}
events: [{at: 30d, do: add, node: n-1, for: 2h}]`,
			map[string]float64{"makespan_seconds": 721 * hourSeconds}},
		"a cordon has its own account": {one + `workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
events: [{at: 0, do: cordon, node: n-0}, {at: 9h, do: uncordon, node: n-0}]`,
			map[string]float64{"gpu_hours.cordoned": 72, "gpu_hours.blocked_shape": 0, "makespan_seconds": 10 * hourSeconds}},
		"a drain lets the running job end and holds back the next": {one + `workload: {jobs: [{id: j, count: 2, gpus: 8, duration: 3h}]}
events: [{at: 4h, do: maintenance, node: n-0, for: 1h, drain: 2h, every: 1w}]`,
			map[string]float64{"gpu_hours.cordoned": 8, "gpu_hours.down": 8, "makespan_seconds": 8 * hourSeconds, "failures.interruptions": 0, "failures.nodes": 0}},
		"reserved nodes take only their tenant's jobs": {two + `workload:
  jobs: [{id: other, gpus: 16, duration: 1h, submit: 1h}, {id: own, tenant: a, gpus: 8, duration: 1h, submit: 30m}]
window: {from: 0}
events: [{at: 0, do: reserve, nodes: "n-[0-1]", tenant: a, for: 5h}]`,
			map[string]float64{"gpu_hours.reserved": 72, "makespan_seconds": 6 * hourSeconds, "wait.max_seconds": 4 * hourSeconds}},
		"a cluster-wide reservation that begins later lets running jobs stay": {two + `workload: {jobs: [{id: j, count: 3, gpus: 8, duration: 2h}]}
events: [{at: 1h, do: reserve, nodes: "*", tenant: a, for: 3h}]`,
			map[string]float64{"gpu_hours.reserved": 32, "makespan_seconds": 6 * hourSeconds, "gpu_hours.lost": 0}},
	} {
		t.Run(name, func(t *testing.T) {
			for _, run := range measurePolicies(t, loadBody(t, "", "%s\n", c.body), "all") {
				run.wantMetrics(t, c.want)
				if len(run.Verdicts) > 0 {
					t.Errorf("%s: verdicts %v", run.Policy, run.Verdicts)
				}
			}
		})
	}
}

// A spare in another rack is of no use to a job that requires one. The job waits for the repair at 3h,
// or until 4h if another job has taken the spare and the repaired node stands by.
func TestRepairedNodeReturnsToItsRack(t *testing.T) {
	for other, end := range map[string]float64{"": 5, ", {id: k, gpus: 32, submit: 1h, duration: 3h}": 6} {
		s := loadBody(t, "", `cluster: {nodes: [{name: a, count: 3, gpus: 8, rack: a}, {name: b, gpus: 8, rack: b}]}
spares: 1
workload: {jobs: [{id: j, gpus: 24, duration: 2h, submit: 61m, topology: {required: rack}}%s]}
events: [{at: 1h, do: down, node: a-0, for: 2h}]
`, other)
		for _, run := range measurePolicies(t, s, "gang-topology", "backfill") {
			run.wantMetrics(t, map[string]float64{"makespan_seconds": end * hourSeconds, "jobs.unfinished": 0})
		}
	}
}

// Four jobs of 2h: one runs at first, two more from 1h, and the last when all of those have ended.
func TestQuotaChangesByDate(t *testing.T) {
	s := loadBody(t, "", `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
queues: [{name: q, quota: {gpu: 8}}]
workload: {jobs: [{id: j, count: 4, gpus: 8, duration: 2h}]}
events:
- {at: 1h, do: setQuota, queue: q, quota: {gpu: 24}}
- {at: 90m, do: setQuota, queue: q, quota: {gpu: 8}}
`)
	for _, run := range measurePolicies(t, s, "gang", "gang-topology", "volcano", "yunikorn", "backfill", "slurm") {
		run.wantMetrics(t, map[string]float64{"makespan_seconds": 5 * hourSeconds, "wait.mean_seconds": 1.25 * hourSeconds,
			"queue.q.window.quota_gpu_hours": 48})
	}

	s = loadBody(t, "", `cluster: {nodes: [{name: n, count: 4, gpus: 8}]}
queues: [{name: q, quota: {gpu: 8}}]
workload: {jobs: [{id: j, gpus: 32, duration: 1h}]}
events: [{at: 20h, do: setQuota, queue: q, quota: {gpu: 32}, every: 1d}, {at: 8h, do: setQuota, queue: q, quota: {gpu: 8}, every: 1d}]
`)
	for _, run := range measurePolicies(t, s, "gang", "gang-topology", "volcano", "backfill", "slurm") {
		run.wantMetrics(t, map[string]float64{"makespan_seconds": 21 * hourSeconds, "verdicts.never_fits": 0})
	}
}

func TestEndlessFailuresNeitherProlongARunNorHideADeadlock(t *testing.T) {
	// Some node of the 1,000 without GPUs is always down.
	const cluster = `cluster: {nodes: [{name: n, count: 8, gpus: 8}, {name: cpu, count: 1000, gpus: 0}]}
failures: {meanUptime: 240d, meanRepair: 2d}
events: [{at: 7d, do: maintenance, nodes: "*", for: 1h, every: 1w}]
podCreation: interleaved
`
	s := loadBody(t, "", cluster+"workload: {jobs: [{id: j, count: 2, gpus: 48, duration: 1h}]}\n")
	runs := measurePolicies(t, s, "gang", "per-pod")
	runs[0].wantMetrics(t, map[string]float64{"window.seconds": 2 * hourSeconds, "verdicts.deadlock": 0})
	runs[1].wantMetrics(t, map[string]float64{"window.seconds": 0, "verdicts.deadlock": 1})

	s = loadBody(t, "", cluster+"until: 30d\ntiming: {nodeDetect: 1d}\nworkload: {jobs: [{id: j, count: 2, gpus: 48, duration: 1h}]}\n")
	if v := measurePolicies(t, s, "per-pod")[0].Verdicts; len(v) == 0 || v[0].Kind != "deadlock" || v[0].TimeNanos > 3600e9 {
		t.Errorf("with until, the verdicts are %v, want a deadlock at once", v)
	}

	s = loadBody(t, "", cluster+"workload: {jobs: [{id: j, gpus: 72, duration: 1h}]}\n")
	for _, run := range measurePolicies(t, s, "all") {
		if run.EndSeconds > hourSeconds {
			t.Errorf("%s: a job that never fits keeps the run going until %v s", run.Policy, run.EndSeconds)
		}
	}
}

func TestWaitingForRepairsIsNoVerdict(t *testing.T) {
	s := loadBody(t, "", `cluster: {nodes: [{name: n, count: 8, gpus: 8}]}
failures: {meanUptime: 10d, meanRepair: 2d}
waitForPodsReady: {timeout: 2h}
workload: {jobs: [{id: j, gpus: 64, duration: 5d, checkpoint: {interval: 6h}}]}
`)
	for _, run := range measurePolicies(t, s, "all") {
		interruptions, _ := run.Metrics.Get(metrics.Interruptions)
		if len(run.Verdicts) > 0 || run.result.Row(0).State != sim.Finished || interruptions == 0 {
			t.Errorf("%s: %v interruptions, state %v, verdicts %v", run.Policy, interruptions, run.result.Row(0).State, run.Verdicts)
		}
	}
}

func TestRunEndsIfFailuresLeaveNoChance(t *testing.T) {
	s := loadBody(t, "", oneFailingNode, "1h", "duration: 100h")
	var results []*sim.Result
	for _, run := range measurePolicies(t, s, "all") {
		if len(run.Verdicts) != 1 || !strings.Contains(run.Verdicts[0].Detail, "failures keep interrupting") {
			t.Errorf("%s: verdicts %v", run.Policy, run.Verdicts)
		}
		results = append(results, run.result)
	}
	Extend(results) // it panics for a run that stops with running jobs for no known reason
}

func TestReplaysDrawTheirOwnFailures(t *testing.T) {
	cfg := loadBody(t, "", oneFailingNode, "10h", "duration: 100h, checkpoint: {interval: 1h}").Config
	if first, second := jittered(cfg, 1).Failures, jittered(cfg, 2).Failures; first.Draw == second.Draw || cfg.Failures.Draw != 0 {
		t.Errorf("the draws are %d, %d and %d", cfg.Failures.Draw, first.Draw, second.Draw)
	}
}

// infiniteHBD returns the folder of the public log of faults of 400 nodes in 349 days.
func infiniteHBD(t *testing.T) string {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		t.Skip("needs GANGPLAN_SHARED")
	}
	return filepath.Join(shared, "traces", "infinitehbd")
}

func TestReplayOfARealLog(t *testing.T) {
	const body = `cluster: %s
failures: {trace: outages.csv, traceNodes: 400%s}
workload: {jobs: [{id: j, gpus: 8, duration: 1h}]}
until: 349d
`
	dir := infiniteHBD(t)
	for _, cluster := range []string{"{nodes: [{name: n, count: 400, gpus: 8}]}", "{synthetic: {racks: 20, hosts: 20, gpus: 8}}"} {
		run := measurePolicies(t, loadBody(t, dir, body, cluster, ""), "gang")[0]
		down, _ := run.Metrics.Get("gpu_hours.down")
		p99, _ := run.Metrics.Get(metrics.NodesDownP99)
		if most := len(run.result.Availability.Down) - 1; fmt.Sprintf("%.2f", down) != "620413.85" || p99 != 31 || most != 35 {
			t.Errorf("%.2f GPU-hours down, p99 %v and at most %d nodes; want 620413.85, 31 and 35", down, p99, most)
		}
	}

	// 17 spares, which the rate would call enough for 99 % of the time, cover 83.13 % of the real year.
	s := loadBody(t, dir, body+"spares: 17\n", "{nodes: [{name: n, count: 383, gpus: 8}]}", "")
	if got, _ := measurePolicies(t, s, "gang")[0].Metrics.Get(metrics.Availability); math.Abs(got-0.8313) > 0.00005 {
		t.Errorf("availability %v, want 0.8313", got)
	}

	// Resampling keeps the time down, but for the 1 % in which two outages meet on one node.
	s = loadBody(t, dir, body, "{synthetic: {hosts: 800, gpus: 8}}", ", resample: 7d")
	wantMean(t, overSeeds(t, s, "gpu_hours.down", 20), 0.99*2*620413.85, 0.15*2*620413.85)
}

// A job on 384 of the 400 nodes is useful for 78.9 % of the year without the outages of no length,
// each of which costs it some 25 minutes more.
func TestLargeJobUnderARealLog(t *testing.T) {
	s := loadBody(t, infiniteHBD(t), `cluster: {nodes: [{name: n, count: 400, gpus: 8}]}
failures: {trace: outages.csv, traceNodes: 400}
workload: {jobs: [{id: j, gpus: 3072, duration: 400d, startup: 10m, checkpoint: {interval: 30m, cost: 1m}}]}
until: 349d
`)
	for _, run := range measurePolicies(t, s, "all") {
		useful, _ := run.Metrics.Get("gpu_hours.useful")
		if share := useful / (3072 * 349 * 24); math.Abs(share-0.789) > 0.002 {
			t.Errorf("%s: useful %.4f of the time, want 0.789", run.Policy, share)
		}
	}
}
