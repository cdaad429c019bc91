package study

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/google/go-cmp/cmp"
)

// busyScenario has preemption, checkpoints, a fabric, prices, an outage and a deactivation.
func busyScenario(t *testing.T, seed int, more string) *scenario.Scenario {
	t.Helper()
	text := fmt.Sprintf(`apiVersion: gangplan/v1
kind: Scenario
seed: %d
cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}
timing: %s
prices: {gpuHour: {default: 2}}
sample: 1h
queues: [{name: q, preemption: {withinClusterQueue: LowerPriority}}]
workload:
  jobs:
  - {id: small, count: 12, submitEvery: %dm, gpus: 3, duration: 50m}
  - {id: wide, count: 4, submit: 7m, submitEvery: %dm, gpus: 24, duration: 70m, model: {communication: 0.3}, checkpoint: {interval: 20m, cost: 1m}}
  - {id: urgent, count: 3, submit: %dm, submitEvery: 45m, gpus: 16, duration: 15m, priority: 10}
events:
- {at: 50m, do: deactivate, job: small-03}
- {at: 150m, do: activate, job: small-03}
- {at: 100m, do: down, job: wide-0, pod: 0}
%s`, seed, []string{"instant", "kubernetes"}[seed%2], 5+seed%7, 13+seed%11, 20+3*seed, more)
	f, err := file.Parse("busy.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, "")
	if err == nil {
		err = s.Select([]string{"all"})
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func runScenario(t *testing.T, s *scenario.Scenario, o Options) []Outcome {
	t.Helper()
	outcomes, err := Run(t.Context(), s.Config, Choices(s), o)
	if err != nil {
		t.Fatal(err)
	}
	return outcomes
}

func TestFollowedJobsEndAsWithoutUntil(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	followed := 0
	for seed := range 12 {
		whole := runScenario(t, busyScenario(t, seed, ""), Options{})
		s := busyScenario(t, seed, fmt.Sprintf("until: %dm", 30+11*seed))
		for i, cut := range runScenario(t, s, Options{}) {
			for j, row := range cut.Result.Rows() {
				got, final := cut.Result.Outcome(j)
				want := whole[i].Result.Row(j)
				if row.State != sim.Future && (!final || got.Finish != want.Finish || got.FirstStart != want.FirstStart) {
					t.Fatalf("seed %d, %s, job %d: followed to %+v, want %+v", seed, cut.Label, j, got, want)
				}
				if got.Finish != row.Finish {
					followed++
				}
			}
			checkUnchangedByFollowing(t, s.Config, &cut)
		}
	}
	if followed == 0 {
		t.Error("until cut no job off")
	}
}

// checkUnchangedByFollowing compares all that a run stores with that of a run which is not followed.
func checkUnchangedByFollowing(t *testing.T, cfg *sim.Config, followed *Outcome) {
	t.Helper()
	e, err := sim.New(cfg, followed.New(), nil)
	if err != nil {
		t.Fatal(err)
	}
	stored := func(r *sim.Result) []any {
		s := metrics.NewMeasurement(r).Summary("")
		released := slices.IndexFunc(s.Metrics, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })
		all := []any{s.Digest, s.Metrics[:released], s.Verdicts, s.Cost, s.Models, r.Samples, r.Account(0, 0, 0)}
		for _, row := range r.Rows() {
			all = append(all, *row)
		}
		return all
	}
	if diff := cmp.Diff(stored(e.Run()), stored(followed.Result)); diff != "" {
		t.Fatalf("%s: following changed the result:\n%s", followed.Label, diff)
	}
}

// noJobLater reports whether every job that finishes in b finishes in a, and no later.
func noJobLater(a, b *sim.Result) bool {
	for j, row := range b.Rows() {
		if own := a.Row(j).Finish; row.Finish >= 0 && (own < 0 || own > row.Finish) {
			return false
		}
	}
	return true
}

func TestRunInWhichNoJobFinishesLaterNeverLoses(t *testing.T) {
	wins := 0
	for seed := range 12 {
		outcomes := runScenario(t, busyScenario(t, seed, ""), Options{})
		candidates := ranking.ByPolicy(Compare(&scenario.Scenario{}, outcomes).Runs)
		for a := range outcomes {
			for b := range outcomes {
				if !noJobLater(outcomes[a].Result, outcomes[b].Result) {
					continue
				}
				c, ok := ranking.Compare(&candidates[a], &candidates[b])
				if !ok || c.Winner == ranking.B {
					t.Errorf("seed %d: %s loses to %s: %+v", seed, outcomes[a].Label, outcomes[b].Label, c)
				}
				if c.Winner == ranking.A {
					wins++
				}
			}
		}
	}
	if wins == 0 {
		t.Error("no run was better than another")
	}
}

func TestPricedBadputMatchesItsHours(t *testing.T) {
	for _, r := range Compare(&scenario.Scenario{}, runScenario(t, busyScenario(t, 1, "window: {from: 20m, to: 3h}"), Options{})).Runs {
		hours, _ := r.Metrics.Get("window.badput_gpu_hours")
		cost, _ := r.Metrics.Get("cost.badput")
		if gap := cost - 2*hours; hours == 0 || gap > 1e-6 || gap < -1e-6 {
			t.Errorf("%s: %v GPU-hours of badput cost %v at a price of 2", r.Policy, hours, cost)
		}
	}
}

func TestJitterPostponesByUnderAMinute(t *testing.T) {
	cfg := busyScenario(t, 0, "").Config
	original := map[string]int64{}
	for j := range cfg.NumJobs() {
		original[cfg.Job(j).ID] = cfg.Job(j).Submit
	}
	replay, moved := jittered(cfg, 1), 0
	for j := range replay.NumJobs() {
		job := replay.Job(j)
		by := job.Submit - original[job.ID]
		if by < 0 || by > 59e9 || j > 0 && job.Submit < replay.Job(j-1).Submit {
			t.Errorf("%s is postponed by %d ns, or out of order", job.ID, by)
		}
		if by > 0 {
			moved++
		}
	}
	if moved < replay.NumJobs()/2 {
		t.Errorf("only %d jobs moved", moved)
	}
	for i, a := range replay.Actions {
		if got, want := replay.Job(int(a.Job)).ID, cfg.Job(int(cfg.Actions[i].Job)).ID; got != want {
			t.Errorf("event %d names %s, want %s", i, got, want)
		}
	}
}
