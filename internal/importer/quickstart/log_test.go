package quickstart

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

// onLog generates the scenario of 200 jobs of eight small pods, which kube-scheduler spreads. pairs are paths and values.
func onLog(t testing.TB, cache *workload.Traces, pairs ...string) *Start {
	t.Helper()
	dir, log := t.TempDir(), "id,submit_seconds,duration_seconds,pods,gpus_per_pod\n"
	for i := range 200 {
		log += fmt.Sprintf("j%d,%d,%d,8,1\n", i, 600*i, 3000+i%7*600)
	}
	path := filepath.Join(dir, "jobs.csv")
	if err := os.WriteFile(path, []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}
	c := &Changes{AreWhatIfs: true}
	c.SetTrace([]string{path}, dir)
	c.SetNodes("2x4x8", dir)
	for pair := range slices.Chunk(pairs, 2) {
		c.Set("--set", pair[0], pair[1])
	}
	s, err := New(c, dir, cache)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func simulate(t testing.TB, s *scenario.Scenario, policy string) *sim.Result {
	t.Helper()
	d, _ := policies.Lookup(policy)
	e, err := sim.New(s.Config, d.New(map[string]string{"ties": s.Parsed().Ties}), nil)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
	}
	return e.Finish()
}

func TestALoggedRunTimeCountsOnce(t *testing.T) {
	for _, c := range []struct {
		pairs  []string
		policy string
		want   int // the sign of the run times less the logged ones
	}{
		{nil, "gang", 0},
		{[]string{"seed", "7", "fabric.nicGBps", "12.5"}, "gang", 0},
		{nil, "gang-topology", -1},
		{[]string{"workload.logged.policy", "gang-topology"}, "gang-topology", 0},
		{[]string{"workload.logged.policy", "gang-topology"}, "gang", 1},
		{[]string{"workload.logged", "null"}, "gang", 1},
	} {
		s := onLog(t, nil, c.pairs...)
		var excess, differing int64
		for j, row := range simulate(t, s.Scenario, c.policy).Rows() {
			if d := row.RunNanos - s.Config.Job(j).Duration; d != 0 {
				excess, differing = excess+d, differing+1
			}
		}
		if cmp.Compare(excess, 0) != c.want || c.want == 0 && differing > 0 {
			t.Errorf("%+v: %d jobs differ, by %d ns in all", c, differing, excess)
		}
	}
}

func TestALogBehavesAsOnKubernetesWithoutASecondStartUp(t *testing.T) {
	for _, pairs := range [][]string{nil, {"timing", "kubernetes"}} {
		s := onLog(t, nil, pairs...)
		c := s.Config
		isTimed := c.Timing.PodBackoff > 0 && c.Timing.Start == sim.StartUp{}
		if !isTimed || s.Policies[0].Params["ties"] != "random" || c.Notice != (sim.Notice{After: int64(time.Hour), Action: sim.Suspend, RejectUnfit: true}) {
			t.Errorf("%q: %+v, %v, %+v", pairs, c.Timing, s.Policies[0].Params, c.Notice)
		}
	}
}

func TestAnAddedJobKeepsItsIdealDuration(t *testing.T) {
	s := onLog(t, nil, "workload.jobs", "[{id: new, pods: 8, gpusPerPod: 1, submit: 100d, duration: 1h}]")
	if row := simulate(t, s.Scenario, "gang").Row(200); row.Work != int64(time.Hour) || row.RunNanos <= row.Work {
		t.Errorf("%+v", row)
	}
}

func TestWhatIfsShareOneCalibration(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cache := &workload.Traces{}
	today := onLog(t, cache)
	want, err := hardware.Of(today.Config).Logged.Calibration(1)
	must(err)
	for _, c := range []struct {
		path, value string
		equalsRun   bool // a --set of the others describes the logged cluster
	}{
		{"scale.cluster", "1.5", true}, {"scale.demand", "2", true}, {"timing", "kubernetes", true}, {"waitForPodsReady.timeout", "1m", true},
		{"cluster.synthetic.racks", "3", false}, {"fabric.levels.rack.oversubscription", "1", false},
	} {
		axis, err := file.Set("--vary", c.path, c.value)
		must(err)
		varied, err := today.file.Vary(axis)
		must(err)
		cell, err := scenario.ResolveSharing(varied, today.dir, cache)
		must(err)
		if got, _ := hardware.Of(cell.Config).Logged.Calibration(1); got != want {
			t.Errorf("%s takes a calibration of its own", c.path)
		}

		digest := simulate(t, cell, "gang").Digest
		text, err := cell.Text()
		must(err)
		stored, err := file.Parse("stored", text)
		must(err)
		repeated, err := scenario.Resolve(stored, today.dir)
		must(err)
		if simulate(t, repeated, "gang").Digest != digest {
			t.Errorf("%s: the stored scenario gives another run", c.path)
		}
		if c.equalsRun && simulate(t, onLog(t, nil, c.path, c.value).Scenario, "gang").Digest != digest {
			t.Errorf("%s: --set gives another run than --vary", c.path)
		}
	}
}

func TestALogAloneGetsTheTimeoutOfItsKueue(t *testing.T) {
	for _, c := range []struct {
		pairs   []string
		timeout time.Duration
		assumed bool
	}{
		{nil, 30 * time.Minute, true},
		{[]string{"waitForPodsReady.timeout", "2m"}, 2 * time.Minute, false},
		{[]string{"waitForPodsReady", "null"}, 0, false},
		{[]string{"kueue", kueueversion.Minors()[0]}, 0, false},
	} {
		s := onLog(t, nil, c.pairs...)
		if s.Config.PodsReady.Timeout != int64(c.timeout) || s.Assumptions.Has("default-timeout") != c.assumed {
			t.Errorf("%+v: %+v, %v", c, s.Config.PodsReady, s.Assumptions)
		}
		if c.assumed && s.Warnings.Has(notice.PolicyIgnoresSettings) {
			t.Errorf("nobody asked for what is ignored: %v", s.Warnings)
		}
	}
}

func TestDecisionsKeepOnlyStatedModels(t *testing.T) {
	s := onLog(t, nil, "workload.rules", "[{set: {model: {communication: 0.2}}}]")
	f, err := WithoutGuessedModels(s.file)
	if err != nil || f.Workload.Models != nil || f.Workload.Rules[0].Set.Model == nil {
		t.Errorf("%+v, %v", f, err)
	}
}

// BenchmarkCalibration reports what counting run times once adds to a command, in runs.
func BenchmarkCalibration(b *testing.B) {
	var first, second time.Duration
	for b.Loop() {
		s := onLog(b, nil)
		for _, spent := range []*time.Duration{&first, &second} {
			start := time.Now()
			simulate(b, s.Scenario, "gang")
			*spent += time.Since(start)
		}
	}
	b.ReportMetric(float64(first-second)/float64(second), "runs")
}

func TestNodesWithoutGPUsSuitOnlyALogWithoutAny(t *testing.T) {
	for gpus, want := range map[int]error{0: nil, 1: errNoGPUs} {
		dir := t.TempDir()
		path := filepath.Join(dir, "jobs.csv")
		if err := os.WriteFile(path, fmt.Appendf(nil, "id,submit_seconds,duration_seconds,gpus,cpus\na,0,60,%d,1\n", gpus), 0o666); err != nil {
			t.Fatal(err)
		}

		c := &Changes{}
		c.SetTrace([]string{path}, dir)
		c.Set("--nodes", "cluster", "nodes: [{name: a, gpus: 0, cpu: 8, memory: 64Gi}]")
		if _, err := New(c, dir, nil); !errors.Is(err, want) {
			t.Errorf("a job of %d GPUs: error = %v, want %v", gpus, err, want)
		}
	}
}
