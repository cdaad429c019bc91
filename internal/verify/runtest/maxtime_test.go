package runtest

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim"
)

// The long job runs from 0h to 24h, from 25h to 49h, and from 49h to its end. Its two restarts take 20m.
func TestACapAgreesWithACalculationByHand(t *testing.T) {
	outcomes := outcomesOf(t, `cluster: {synthetic: {hosts: 1, gpus: 8}}
timing: instant
maxTime: 24h
waitForPodsReady: {timeout: 10m, requeuingStrategy: {backoffLimitCount: 0}}
policies: [per-pod, gang, gang-topology, volcano, yunikorn, coscheduling, native-gang, backfill, slurm]
workload: {jobs: [{id: long, gpus: 8, duration: 60h}, {id: short, submit: 1h, gpus: 8, duration: 1h}]}
`)

	for _, outcome := range outcomes {
		r := outcome.Result
		for j, want := range []time.Duration{80 * time.Minute, 23 * time.Hour} {
			row := r.Row(j)
			if delay := time.Duration(row.Finish - row.Submit - row.Work); delay.Round(10*time.Minute) != want {
				t.Errorf("%s: job %d has a delay of %s, want %s", r.Policy, j, delay, want)
			}
		}

		run := metrics.NewRun(r.Policy, r, nil)
		m := numbersOf(run)
		if m["requeues"] != 2 || m["gpu_hours.lost"] != 0 || !near(m["gpu_hours.checkpoint"], 8.0/3) {
			t.Errorf("%s: %g requeues, %g GPU-hours lost and %g in restarts, want 2, 0 and 2.67",
				r.Policy, m["requeues"], m["gpu_hours.lost"], m["gpu_hours.checkpoint"])
		}
		if run.Capped.Jobs != 1 || !near(run.Capped.WorkShare, 60.0/61) {
			t.Errorf("%s: stopped = %+v, want one job with 60 of 61 parts of the work", r.Policy, *run.Capped)
		}
	}
}

func TestACapKeepsEveryAccount(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	stopped := 0
	for seed := range 2 * propertySeeds() {
		s := underEveryPolicy(seed)
		s["maxTime"], s["restartTime"] = 400, 30*(seed%3)
		for _, run := range runsOf(t, s) {
			checkAccounts(t, s, run)
			checkVerdicts(t, s, run)
			stopped += run.Capped.Jobs
		}
	}
	if stopped == 0 {
		t.Error("the cap stops no job")
	}
}

func TestACapChangesNoUsefulWork(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 4, gpus: 8}}
seed: %d
maxTime: %dm
failures: {meanUptime: 30h, meanRepair: 20m}
queues: [{name: q, quota: {gpu: 32}, preemption: {withinClusterQueue: LowerPriority}}]
policies: [gang, gang-topology, volcano, yunikorn, backfill, slurm]
workload:
  jobs:
  - {id: plain, queue: q, count: 6, submitEvery: 50m, gpus: 4, duration: 3h}
  - {id: saving, queue: q, count: 4, submitEvery: 2h, gpus: 16, duration: 7h, checkpoint: {interval: 25m, cost: 1m}}
  - {id: urgent, queue: q, count: 5, submit: 70m, submitEvery: 3h, gpus: 24, duration: 2h, priority: 9}
`
	var evictions [sim.NumCauses]int32
	for seed := range propertySeeds() {
		for _, outcome := range outcomesOf(t, fmt.Sprintf(site, seed, 21+17*(seed%7))) {
			for j, row := range outcome.Result.Rows() {
				for cause, count := range row.Evictions {
					evictions[cause] += count
				}

				work := float64(row.GPUs) * float64(outcome.Result.Config.Job(j).Duration)
				if useful := row.Spent.Useful.Float64(); row.State != sim.Finished || math.Abs(useful/work-1) > 1e-9 {
					t.Errorf("seed %d, %s: job %d is %v with %g of its work", seed, outcome.Result.Policy, j, row.State, useful/work)
				}
			}
		}
	}

	if slices.Contains([]int32{evictions[sim.CauseDeadline], evictions[sim.CauseNode], evictions[sim.CausePreempted]}, 0) {
		t.Errorf("evictions by cause = %v, want stops, failures and preemptions", evictions)
	}
}
