package ruletest

import (
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	_ "github.com/gangplan/gangplan/policies/all"
	"github.com/gangplan/gangplan/sim"
)

// contendedLog resolves a log of 30 gangs that share narrow uplinks. Fields and workload add to its scenario.
func contendedLog(t *testing.T, seed uint64, policy, fields, workload string) *scenario.Scenario {
	t.Helper()
	random := rand.New(rand.NewPCG(seed, 0))
	log := ""
	for i := range 30 {
		log += fmt.Sprintf("j%d,%d,%d,%d\n", i, 300*(i/2), 300*(1+random.IntN(6)), []int{16, 16, 24, 3, 8}[random.IntN(5)])
	}
	return onNarrowUplinks(t, log, seed, policy, fields, workload)
}

// backloggedLog has so many waits that they are sampled. Its gangs of several nodes come after the counted waits.
func backloggedLog(t *testing.T, seed uint64, policy string) *scenario.Scenario {
	t.Helper()
	random := rand.New(rand.NewPCG(seed, 0))
	log := ""
	for i := range 700 {
		gpus := []int{8, 8, 3, 16, 24}[random.IntN(3+2*(i/500))]
		log += fmt.Sprintf("j%d,%d,%d,%d\n", i, 60*i+random.IntN(60), 300+random.IntN(1200), gpus)
	}
	return onNarrowUplinks(t, log, seed, policy, "timing: logged, notice: {after: 5m, action: suspend}", "models: llm")
}

func onNarrowUplinks(t *testing.T, rows string, seed uint64, policy, fields, workload string) *scenario.Scenario {
	t.Helper()
	log := "id,submit_seconds,duration_seconds,gpus\n" + rows
	f, err := file.Parse("s.yaml", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, seed: %d, ties: random, policies: [%s],
cluster: {synthetic: {racks: 3, hosts: 3, gpus: 8}}, fabric: {profile: legacy-25g, levels: {rack: {oversubscription: 8}}},
workload: {trace: log.csv, logged: {policy: %[2]s}, %[4]s}, %[3]s}`, seed, policy, fields, workload))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveWith(f, func(string) (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(log)), nil })
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A measuredRun has all that a run reports.
type measuredRun struct {
	metrics     metrics.Run
	rows        []sim.JobRow
	stalls      sim.Stalls
	transitions sim.Transitions
}

func measureRun(t *testing.T, cfg *sim.Config, policy sim.Policy) (m measuredRun, instants int) {
	t.Helper()
	e, err := sim.New(cfg, policy, &m.transitions)
	if err != nil {
		t.Fatal(err)
	}
	e.MeasureUsage()
	for e.Step() {
		instants++
	}
	r := e.Finish()
	m.metrics, m.stalls = metrics.NewRun("", r, nil), r.Stalls
	for _, row := range r.Rows() {
		m.rows = append(m.rows, *row)
	}
	return m, instants
}

// ownBinder stands for the controller of a user.
type ownBinder struct{ sim.Binder }

func TestARecordingRunStandsForTheApplyingOneOnlyIfTheyAreEqual(t *testing.T) {
	const logged, llm = "timing: logged", "models: llm"
	for _, c := range []struct {
		name, policy, fields, workload string
		stands                         bool // for every seed, or else not for some
	}{
		{"prices and samples", "gang", "timing: kubernetes, prices: {gpuHour: {default: 2}}, sample: 10m", llm, true},
		{"short backoffs", "gang", logged + ", waitForPodsReady: {timeout: 20s}", llm, true},
		{"an operator", "per-pod", logged + ", notice: {after: 5m, action: suspend}", llm, true},
		{"another scheduler", "yunikorn", logged, llm, true},
		{"jobs that finish together", "gang", "timing: instant", llm, false},
		{"late claims", "gang", "timing: {preset: logged, requeue: 20m}, waitForPodsReady: {timeout: 20s}", llm, false},
		{"lost work", "gang", logged + ", failures: {meanUptime: 4h, meanRepair: 10m}", llm, false},
		{"checkpoints", "gang", logged, llm + ", rules: [{set: {checkpoint: {interval: 4m, cost: 5s}}}]", false},
		{"a job that never ends", "gang", logged, llm + ", jobs: [{id: huge, gpus: 800, duration: 1h}]", false},
		{"own code", "gang", logged, llm, false},
	} {
		stands, furtherInstants := true, 0
		for seed := range uint64(3) {
			s := contendedLog(t, seed, c.policy, c.fields, c.workload)
			newPolicy := func() sim.Policy {
				policy := s.Policies[0].Declaration.New(s.Policies[0].Params)
				if c.name == "own code" {
					policy.Binder = ownBinder{policy.Binder}
				}
				return policy
			}
			calibration := &hardware.Calibration{}
			recording := new(*s.Config)
			hardware.Of(recording).Recording = calibration
			got, fewer := measureRun(t, recording, newPolicy())
			if calibration.DiffersFromRun {
				stands = false
				continue
			}

			want, more := measureRun(t, s.Config, newPolicy())
			furtherInstants += more - fewer
			if !reflect.DeepEqual(got, want) {
				t.Errorf("%s, seed %d: the runs differ", c.name, seed)
			}
		}
		if stands != c.stands || stands && furtherInstants == 0 {
			t.Errorf("%s: stands is %t, with %d further instants", c.name, stands, furtherInstants)
		}
	}
}

// compareWithApplying reports whether the recording run of a scenario stands for the applying one. They must then be equal.
func compareWithApplying(t *testing.T, s *scenario.Scenario) (stands bool) {
	t.Helper()
	p := &s.Policies[0]
	calibration := &hardware.Calibration{}
	recording := new(*s.Config)
	hardware.Of(recording).Recording = calibration
	got, _ := measureRun(t, recording, p.Declaration.New(p.Params))
	if calibration.DiffersFromRun {
		return false
	}

	want, _ := measureRun(t, s.Config, p.Declaration.New(p.Params))
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s, seed %d: the runs differ", p.Name, s.Config.Seed)
	}
	return true
}

func TestARecordingRunHasTheSamplesOfTheApplyingOne(t *testing.T) {
	for seed, policy := range []string{"gang", "per-pod", "backfill", "slurm"} {
		if !compareWithApplying(t, backloggedLog(t, uint64(seed), policy)) {
			t.Errorf("%s: the recording run does not stand", policy)
		}
	}
}

func TestJobsThatFinishTogetherKeepTheRecordingRunIfTheirOrderStays(t *testing.T) {
	const seeds = 40
	stands := 0
	for seed := range uint64(seeds) {
		if compareWithApplying(t, contendedLog(t, seed, "backfill", "timing: instant", "models: llm")) {
			stands++
		}
	}
	if stands < seeds/4 || stands == seeds {
		t.Errorf("%d of %d runs stand", stands, seeds)
	}
}

// longJobs has gangs that run past the day that a batch scheduler plans for them.
func longJobs(t *testing.T, policy string) *scenario.Scenario {
	t.Helper()
	random := rand.New(rand.NewPCG(0, 0))
	log := ""
	for i := range 40 {
		log += fmt.Sprintf("j%d,%d,%d,%d\n", i, 3000*i+random.IntN(3000), 3600+random.IntN(300_000), []int{16, 16, 24, 3, 8, 40}[random.IntN(6)])
	}
	return onNarrowUplinks(t, log, 0, policy, "timing: logged", "models: llm")
}

func TestARecordingRunDiffersIfAFurtherInstantExtendsAnOverrun(t *testing.T) {
	// backfill plans only in the instants that concern it.
	for policy, want := range map[string]bool{"slurm": false, "backfill": true} {
		stands := compareWithApplying(t, longJobs(t, policy))
		if stands != want {
			t.Errorf("%s: stands is %t", policy, stands)
		}
	}
}
