package metrics

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
)

func TestReplaysKeepTheJobsWithGPUsApart(t *testing.T) {
	const p95 = "wait.p95_seconds"
	times := func(seconds float64) Values {
		return Values{{Name: JobDelay, Number: seconds}, {Name: p95, Number: seconds}}
	}
	delay := func(values Values) float64 { return DelaysOf(values).JobSeconds }

	run := &Run{Metrics: times(1), GPUJobs: times(10)}
	AddReplays(run, []Replay{replayOf(&Run{Metrics: times(3), GPUJobs: times(30)})})

	for name, c := range map[string]struct{ got, want []float64 }{
		"ranked and released means": {[]float64{delay(RankedValues(run)), delay(run.Metrics)}, []float64{20, 2}},
		"ranked delays":             {lists.Map(RankedByReplay(run), delay), []float64{10, 30}},
		"waits":                     {run.WaitByReplay(p95), []float64{10, 30}},
		"delays of all jobs":        {lists.Map(RankedByReplay(OfAllJobs(run)), delay), []float64{1, 3}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("%s = %v, want %v", name, c.got, c.want)
		}
	}
}

func TestTheRankedWaitingIsThatOfTheJobsWithGPUs(t *testing.T) {
	withGPUs, without := &sim.GroupUsage{GPUs: 1000}, &sim.GroupUsage{}
	withGPUs.Waited.AddProduct(10, 1e9)
	without.Waited.AddProduct(90, 1e9)

	for isMixedLog, want := range map[bool]struct{ seconds, jobs float64 }{true: {10, 1}, false: {100, 2}} {
		r := &sim.Result{
			Config: &sim.Config{},
			Jobs:   []sim.JobRow{{GPUs: 1000, State: sim.Finished}, {State: sim.Finished}},
			Usage:  &sim.Usage{Groups: []*sim.GroupUsage{withGPUs, without}},
		}
		r.Window.To = 100e9
		hardware.Of(r.Config).IsMixedLog = isMixedLog

		waiting, jobs := RankedWaiting(&Run{Metrics: Values{{Name: "work.jobs", Number: 2}}, WaitingTime: newWaitingTime(r)})
		seconds, _ := waiting.Get(WaitingTotal)
		if seconds != want.seconds || jobs != want.jobs {
			t.Errorf("mixed log %v: %v s of %v jobs, want %+v", isMixedLog, seconds, jobs, want)
		}
	}
}
