package metrics

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/sim"
)

// KeepGPUJobs makes the waits, delays and completion times of a run those of its jobs with GPUs. A group without such
// jobs keeps its own. It returns the number of jobs that it leaves out.
func KeepGPUJobs(run *Run, r *sim.Result) (leftOut int) {
	lacksGPUs := make([]bool, r.NumJobs())
	for j, row := range r.Rows() {
		if row.GPUs == 0 && !row.Carried {
			lacksGPUs[j] = true
			leftOut++
		}
	}
	if leftOut == 0 || leftOut == r.NumJobs() {
		return 0
	}
	kept := timesOf(r, lacksGPUs)
	run.Metrics = withTimesOf(run.Metrics, kept.Metrics)
	for i, g := range run.Groups {
		group := kept.Group(g.Kind, g.Name)
		if group == nil {
			continue
		}
		if jobs, _ := group.Metrics.Get(groupJobs); jobs > 0 {
			run.Groups[i].Metrics = withTimesOf(g.Metrics, group.Metrics)
		}
	}
	return leftOut
}

func withTimesOf(values, other Values) Values {
	values = slices.Clone(values)
	for i, v := range values {
		m, known := Lookup(strings.TrimSuffix(v.Name, followedSuffix))
		if !known || !m.isTimeOfJobs() {
			continue
		}
		number, ok := other.Get(m.Name)
		if ok || m.Infinite(other) {
			values[i] = newValue(v.Name, number, ok)
		}
	}
	return values
}
