package compare

import (
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestJobsWithoutAQueueLeaveAChangeUnjudged(t *testing.T) {
	type triple = [3]float64
	cannotJudge := []gate.Harm{gate.MissingQueues}
	for _, c := range []struct {
		name          string
		before, after triple // the delays; a job that never runs has no queue
		gpuHours      triple // 0 is a service
		want          []gate.Harm
	}{
		{"most jobs, and the others gain", triple{9, unfit, unfit}, triple{1, unfit, unfit}, triple{9, 1, 1}, cannotJudge},
		{"most GPU-hours", triple{9, 9, unfit}, triple{1, 1, unfit}, triple{1, 1, 3}, cannotJudge},
		{"half of the GPU-hours", triple{9, 9, unfit}, triple{1, 1, unfit}, triple{1, 1, 2}, nil},
		{"a retired queue", triple{9, 9, unfit}, triple{1, 1, unfit}, triple{5, 5, 1}, nil},
		{"a small service", triple{9, 9, unfit}, triple{1, 1, unfit}, triple{5, 5, 0}, nil},
		{"the change adds a queue", triple{1, unfit, unfit}, triple{1, 1, unfit}, triple{1, 1, 9}, nil},
	} {
		version := func(delays triple) *Version {
			v := versionOf([][3]float64{delays})
			cfg := v.Configs[0]
			for i, delay := range delays {
				cfg.Jobs[i].Duration = int64(c.gpuHours[i] * float64(time.Hour))
				if c.gpuHours[i] == 0 {
					cfg.Jobs[i].Duration = workloads.MaxTime
				}
				cfg.Jobs[i].PodSets = []workloads.PodSet{{Count: 1}}
				cfg.Jobs[i].PodSets[0].Request[topology.GPU] = topology.Milli
				if delay == unfit {
					cfg.Queues[i].Name = gate.NoQueue
				}
			}
			return v
		}
		if got := Outcome(version(c.before), version(c.after), Rules{}).Harms; !slices.Equal(got, c.want) {
			t.Errorf("%s: harms = %v, want %v", c.name, got, c.want)
		}
	}
}
