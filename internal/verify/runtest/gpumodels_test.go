package runtest

import (
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The window has 10 hours, and each node 8 GPUs.
//
//   - The two jobs for h100 run in turn for 4 hours each. They use 64 of its 80 GPU-hours, and the second waits for 4 hours.
//   - The job for a100 uses 2 GPUs from the first hour on, which is 18 GPU-hours within the window.
//   - The job for any model finds room only on the a100, where it adds 4 GPU-hours. That makes 22 of 80.
const twoModelsByHand = `cluster: {nodes: [{name: h, gpus: 8, gpuModel: h100}, {name: a, gpus: 8, gpuModel: a100}]}
window: {from: 0s, to: 10h}
policies: [backfill]
workload:
  jobs:
  - {id: h, count: 2, gpus: 8, duration: 4h, gpuModels: [h100]}
  - {id: a, submit: 1h, gpus: 2, duration: 20h, gpuModels: [a100]}
  - {id: any, submit: 2h, gpus: 4, duration: 1h}
`

func TestTheFiguresOfEachModelAgreeWithACalculationByHand(t *testing.T) {
	result := outcomesOf(t, twoModelsByHand)[0].Result
	run := metrics.NewRun("backfill", result, nil)
	for name, want := range map[string]float64{
		"window.gpu_hours.useful":            64 + 22,
		"model.h100.window.useful_gpu_hours": 64,
		"model.a100.window.useful_gpu_hours": 22,
		"model.h100.window.utilisation":      0.8,
		"model.a100.window.utilisation":      0.275,
		"model.h100.wait.p95_seconds":        4 * 3600,
		"model.a100.wait.p95_seconds":        0,
		"model.a100.work.jobs":               1,
		"model.several.work.jobs":            1,
	} {
		if err := metrics.Resolve([]string{name}, &run); err != nil {
			t.Fatal(err)
		}
		if got, _ := run.Metrics.Get(name); math.Abs(got-want) > 1e-9 {
			t.Errorf("%s = %g, want %g", name, got, want)
		}
	}

	wantedHours := map[string]float64{"h100": 8 * 4}
	for _, d := range metrics.DemandByModel(result) {
		if got := sumOfIntervals(d.Demand).Wanted; math.Abs(got-wantedHours[d.Model]) > 1e-9 {
			t.Errorf("the jobs for %s wait for %g GPU-hours, want %g", d.Model, got, wantedHours[d.Model])
		}
	}
}

// sumOfIntervals sums the intervals.
func sumOfIntervals(d metrics.Demand) (sum metrics.DemandInterval) {
	for _, in := range d {
		hours := (in.EndSeconds - sum.EndSeconds) / 3600
		sum = metrics.DemandInterval{EndSeconds: in.EndSeconds, Running: sum.Running + in.Running*hours, Wanted: sum.Wanted + in.Wanted*hours}
	}
	return sum
}

func TestTheModelsAddUpToTheClusterThroughAnOutage(t *testing.T) {
	const site = `cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100}, {name: a, count: 2, gpus: 8, gpuModel: a100}]}
timing: kubernetes
outage: 1@3h+2h
workload:
  jobs:
  - {id: h, count: 9, submitEvery: 1h, gpus: 8, duration: 5h, gpuModels: [h100]}
  - {id: a, count: 9, submitEvery: 1h, gpus: 4, duration: 3h, gpuModels: [a100]}
  - {id: any, count: 3, submitEvery: 2h, gpus: 24, duration: 1h}
`
	for _, outcome := range outcomesOf(t, site) {
		run := metrics.NewRun("", outcome.Result, nil)
		var busy, capacity, running, wanted float64
		for _, load := range run.ModelLoads {
			busy += load.BusyGPUHours
			capacity += load.CapacityGPUHours
		}
		for _, d := range metrics.DemandByModel(outcome.Result) {
			running += sumOfIntervals(d.Demand).Running
			wanted += sumOfIntervals(d.Demand).Wanted
		}

		allBusy, _ := run.Metrics.Get("window.gpu_hours.useful")
		allCapacity, _ := run.Metrics.Get("window.gpu_hours.capacity")
		all := sumOfIntervals(metrics.DemandOf(outcome.Result))
		for name, sums := range map[string][2]float64{
			"busy": {busy, allBusy}, "capacity": {capacity, allCapacity}, "running": {running, all.Running}, "wanted": {wanted, all.Wanted},
		} {
			if sums[1] == 0 || math.Abs(sums[0]-sums[1]) > 1e-6 {
				t.Errorf("%s: the models have %g %s GPU-hours, and the cluster %g", outcome.Result.Policy, sums[0], name, sums[1])
			}
		}
	}
}
