package scenario

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// resolveReference compiles the fabric on which durations hold.
func (r *resolver) resolveReference() {
	base, _ := r.Base()
	switch {
	case r.Fabric == nil:
		if r.Reference != nil {
			r.remark("unused-reference", "reference has no effect without fabric")
		}
	case r.Reference != nil:
		r.compileReference(r.OfReference(), r.Reference.Cluster)
		r.assume("reference-fabric", "durations hold on the reference fabric, %s", r.Reference.Fabric.Profile)
	case base == nil:
	case base.Fabric == nil:
		r.warn("base-without-fabric", "the base scenario has no fabric, so a well-placed job takes its duration on any: "+
			"set fabric or reference.fabric there to compare networks")
	default:
		r.compileReference(new(*base), nil)
		r.assume("reference-fabric", "durations hold on the base scenario's fabric, %s", base.Fabric.Profile)
	}
}

// compileReference resolves the fabric of f on a cluster, which is by default the base scenario's.
func (r *resolver) compileReference(f *file.File, cluster *file.Cluster) {
	sub := &resolver{File: f, open: r.open, cluster: r.cluster, out: Scenario{Config: &sim.Config{}}}
	base, ownCluster := r.Base()
	if cluster == nil && ownCluster {
		cluster = &base.Cluster
	}
	if cluster != nil {
		f.Cluster = *cluster
	}
	if cluster == nil || sub.resolveCluster() {
		sub.resolveFabric()
	}
	r.errs.AddAll("", sub.errs.Err(f.Origin()))
	compiled := sub.out.Config.Fabric
	if compiled == nil {
		return
	}
	r.out.Config.Reference, r.reference = compiled, &identity{}
	sub.identifyFabric(r.reference)
	if cluster != nil {
		r.reference.Levels, r.reference.Nodes = sub.cluster.Levels, sub.cluster.Nodes
		r.out.Inputs = append(r.out.Inputs, sub.out.Inputs...)
	} else if p := compiled.Profile(); r.Reference != nil && p.Name != customProfile && compiled.Joined() != (p.DomainHosts > 1) {
		r.warn("reference-nvlink-domains", "the reference fabric %s has other NVLink domains than the cluster: set reference.cluster", p.Name)
	}
}

// planner returns the planner of the scenario's fabric, which must exist.
func (r *resolver) planner() *training.Planner {
	if r.plans == nil {
		r.plans = training.NewPlanner(r.out.Config.Fabric, r.out.Config.Reference)
	}
	return r.plans
}

// applyReference shortens the jobs that are faster than on the reference fabric. The engine slows
// down the others, so that a slow network shows as stalls and not as more useful work.
func (r *resolver) applyReference(jobs *joblist.List) {
	if r.out.Config.Reference == nil {
		r.noteOwnReference(jobs)
		return
	}
	oversized, modelled := 0, false
	for _, j := range jobs.Edit() {
		if j.Model == nil {
			continue
		}
		modelled = true
		plan := r.planner().Plan(j.Model, j.GPUsByPod())
		if plan.Oversized {
			oversized++
		}
		if ideal := plan.Times(plan.Ideal).Step; ideal < plan.Measured && j.Duration < workloads.MaxTime {
			j.Duration = int64(math.Ceil(float64(j.Duration) / float64(plan.Measured) * float64(ideal)))
		}
	}
	if oversized > 0 {
		r.warn("jobs-exceed-reference", "%d jobs do not fit the reference cluster: their durations hold on the scenario's own fabric", oversized)
	}
	if !modelled {
		r.warn("fabric-without-models", "no job has a model, so the fabric changes nothing: set workload.models")
	}
}

// noteOwnReference tells the author of a changed profile that well-placed jobs do not notice it.
func (r *resolver) noteOwnReference(jobs *joblist.List) {
	f, listed := r.Fabric, r.File.Workload.Jobs
	if f == nil || f.Profile == customProfile || f.NICs == 0 && f.NICGBps == 0 && f.Efficiency == 0 && f.DomainBusGBps == 0 {
		return
	}
	modelled := false
	for _, j := range jobs.All() {
		modelled = modelled || j.Model != nil
	}
	if modelled && (listed == nil || slices.ContainsFunc(listed, func(j file.Job) bool { return j.Steps == 0 })) {
		r.caveat("own-fabric-is-reference", "durations hold on this fabric, whatever its speed; reference.fabric names another")
	}
}
