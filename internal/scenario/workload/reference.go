package workload

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// planner returns the planner of the scenario's fabric, which must exist.
func (fitter *modelFitter) planner() *training.Planner {
	if fitter.plans == nil {
		fitter.plans = training.NewPlanner(fitter.fabric, fitter.reference)
	}
	return fitter.plans
}

// applyReference shortens the jobs that are faster than on the reference fabric. The engine slows
// down the others, so that a slow network shows as stalls and not as more useful work.
func (fitter *modelFitter) applyReference(jobs *joblist.List, spec Spec, r *stage.Report) {
	if fitter.reference == nil {
		noteOwnReference(jobs, spec.Fabric, spec.Workload.Jobs, r)
		return
	}
	oversized, modelled := 0, false
	for _, j := range jobs.Edit() {
		if j.Model == nil {
			continue
		}
		modelled = true
		plan := fitter.planner().Plan(j.Model, j.GPUsByPod())
		if plan.Oversized {
			oversized++
		}
		if ideal := plan.Times(plan.Ideal).Step; ideal < plan.Measured && j.Duration < workloads.MaxTime {
			j.Duration = int64(math.Ceil(float64(j.Duration) / float64(plan.Measured) * float64(ideal)))
		}
	}
	if oversized > 0 {
		r.Warn("jobs-exceed-reference", "%d jobs do not fit the reference cluster: their durations hold on the scenario's own fabric", oversized)
	}
	if !modelled {
		r.Warn("fabric-without-models", "no job has a model, so the fabric changes nothing: set workload.models")
	}
}

// noteOwnReference tells the author of a changed profile that well-placed jobs do not notice it.
func noteOwnReference(jobs *joblist.List, f *file.Fabric, listed []file.Job, r *stage.Report) {
	if f == nil || f.Profile == file.CustomProfile || f.NICs == 0 && f.NICGBps == 0 && f.Efficiency == 0 && f.DomainBusGBps == 0 {
		return
	}
	modelled := false
	for _, j := range jobs.All() {
		modelled = modelled || j.Model != nil
	}
	if modelled && (listed == nil || slices.ContainsFunc(listed, func(j file.Job) bool { return j.Steps == 0 })) {
		r.Caveat("own-fabric-is-reference", "durations hold on this fabric, whatever its speed; reference.fabric names another")
	}
}
