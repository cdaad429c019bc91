package study

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// stopsAt reports whether a run ends at a ceiling that lies some time from its own mean delay.
func stopsAt(t *testing.T, s *scenario.Scenario, offset time.Duration) bool {
	t.Helper()
	whole, err := Run(t.Context(), s.Config, Choices(s), Options{})
	if err != nil {
		t.Fatal(err)
	}

	mean := metrics.DelaysOf(whole[0].Measure().Metrics).MeanSeconds()
	_, err = Run(t.Context(), s.Config, Choices(s), Options{Ceiling: time.Duration(mean*1e9) + offset})
	if err != nil && !errors.Is(err, ErrAboveCeiling) {
		t.Fatal(err)
	}
	return err != nil
}

func TestARunStopsExactlyIfItsMeanDelayExceedsTheCeiling(t *testing.T) {
	for _, pairs := range [][]string{
		{"policies", "[gang-topology]"}, // whose work is that of the logged run under another policy
		{"policies", "[backfill]", "workload.logged", "null"},
		{"policies", "[backfill]", "window", "{from: 1h, to: 2h}"},
		{"policies", "[backfill]", "failures", "{meanUptime: 1d, meanRepair: 10m}"},
	} {
		s := onLog(t, pairs...)
		above, below := stopsAt(t, s, time.Microsecond), stopsAt(t, s, -time.Microsecond)
		if above || !below {
			t.Errorf("%q: stops just above its delay: %v, and just below: %v; want false and true", pairs, above, below)
		}
	}
}

func TestAWaitThatIsNoDelayStopsNoRun(t *testing.T) {
	for name, change := range map[string]func(*workloads.Job){
		"the job is held":        func(j *workloads.Job) { j.Conditions = &workloads.Conditions{Begin: 100 * hour} },
		"the job never finishes": func(j *workloads.Job) { j.Duration, j.TimeLimit = 200*hour, 100*hour },
	} {
		cfg := deadlockConfig(t)
		change(&cfg.Jobs[len(cfg.Jobs)-1])
		_, err := Run(t.Context(), cfg, choose(t, "gang"), Options{Ceiling: time.Hour})
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSomeRunsTakeNoCeiling(t *testing.T) {
	if !TakesCeiling(deadlockConfig(t)) {
		t.Error("plain jobs take none")
	}
	for name, change := range map[string]func(*sim.Config){
		"until":    func(c *sim.Config) { c.Until = hour },
		"feedback": func(c *sim.Config) { c.Feedback = true },
		"speeds":   func(c *sim.Config) { hardware.Of(c).Speeds = &hardware.Speeds{} },
		"roles":    func(c *sim.Config) { c.Jobs[0].PodSets[0].Role = &workloads.Role{EndsJob: true} },
	} {
		cfg := deadlockConfig(t)
		change(cfg)
		if TakesCeiling(cfg) {
			t.Errorf("a run with %s takes one", name)
		}
	}
}

func TestTheCeilingOfAMixedLogIsOnItsJobsWithGPUs(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,cpus_per_pod\n0,1,1,1\n" + strings.Repeat("1,10,0,100\n", 6) // only the jobs without GPUs wait
	f, err := file.Parse("s.yaml", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
cluster: {synthetic: {hosts: 1, gpus: 8, cpu: 128}}, workload: {trace: log.csv}}`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}

	outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{Ceiling: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	if ofAll := metrics.DelaysOf(outcomes[0].Measure().Metrics).MeanSeconds(); ofAll < 3600 {
		t.Errorf("the mean delay of all jobs is only %gs", ofAll)
	}
}
