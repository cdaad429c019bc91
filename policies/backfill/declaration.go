package backfill

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/param"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

var (
	depthParam     = param.Whole("depth", 100, 1, 1e6, "most jobs with a reservation under conservative backfill")
	defaultTime    = param.Duration("defaultTime", "1d", "requested time of a job that has none")
	ageWeight      = param.Whole("ageWeight", 1000, 0, 1<<32-1, "weight of the time waited (PriorityWeightAge)")
	maxAge         = param.Duration("maxAge", "7d", "wait that earns the full age weight (PriorityMaxAge)")
	fairShareParam = param.Whole("fairShareWeight", 0, 0, 1<<32-1, "weight of the tenant's fair share (PriorityWeightFairshare); 0, as in Slurm, gives first come, first served")
	halfLife       = param.Duration("halfLife", "7d", "half-life of a tenant's usage (PriorityDecayHalfLife)")
)

// Declaration returns the policy backfill, for policies.Register.
func Declaration() policies.Declaration {
	return policies.Declaration{
		Name: "backfill",
		Doc:  "Slurm-style: waiting jobs reserve nodes by requested times, and later jobs start only if they delay no reservation",
		Params: []policies.Param{
			{Name: "reservations", Values: []string{"easy", "conservative"}, Default: "easy",
				Doc: "easy reserves for the first waiting job, conservative for each"},
			depthParam.Param,
			{Name: "estimates", Values: []string{"requested", "actual"}, Default: "requested",
				Doc: "times to plan with; actual reads true run times, which no real scheduler knows"},
			defaultTime.Param,
			{Name: "topology", Values: []string{"off", "on"}, Default: "off",
				Doc: "on places every job in the smallest domain that holds it, as topology/tree does; off only those that ask"},
			ageWeight.Param, maxAge.Param, fairShareParam.Param, halfLife.Param,
			{Name: "fairShareBy", Values: []string{"tenant", "user"}, Default: "tenant", Doc: "who has an equal share"},
			param.QuotaLimits("GrpTRES"),
		},
		Build:   build,
		Assumes: assumptions,
		Pack:    func(policies.Settings) map[string]string { return nil }, // it always packs
		Unmapped: func(_ policies.Settings, cfg *sim.Config) []string {
			return unmapped.Find(cfg, unmapped.Flavors, unmapped.StrictFIFO, unmapped.Preemption, unmapped.Weights,
				unmapped.UsageBased, unmapped.PodsReady, unmapped.PodTerms, unmapped.Slices, unmapped.MinCounts)
		},
	}
}

// options holds the parameters, with times in ns.
type options struct {
	depth            int
	actual, topology bool
	defaultTime      int64
	weights          weights
	unlimited        bool // quotas limit no queue
	withoutGaps      bool // every search visits the nodes; tests compare with this
}

func build(s policies.Settings) sim.Policy {
	o := options{depth: 1, actual: s.Get("estimates") == "actual", topology: s.Get("topology") == "on",
		defaultTime: defaultTime.Get(s), unlimited: !param.HasQuotaLimits(s),
		weights: weights{age: ageWeight.Get(s), maxAge: maxAge.Get(s), fairShare: fairShareParam.Get(s), halfLife: halfLife.Get(s),
			isByUser: s.Get("fairShareBy") == "user"}}
	if s.Get("reservations") == "conservative" {
		o.depth = int(depthParam.Get(s))
	}
	return sim.Policy{Admitter: &admitter{options: o}, Binder: slurmcore.NewBinder(), Batch: true}
}

// length returns how long the plan expects a job to keep its nodes, on the slowest GPUs that it may get.
func (o *options) length(v sim.View, j int32) int64 {
	pace, gpus, spec := hardware.PaceOf(v), hardware.InService(v).GPUs(), v.Template(j)
	if o.actual {
		return slurmcore.Capped(v, j, max(1, pace.Longest(spec, gpus, v.Job(j).Work())))
	}
	return slurmcore.Capped(v, j, cmp.Or(pace.Longest(spec, gpus, slurmcore.Requested(spec)), o.defaultTime))
}

func assumptions(s policies.Settings, cfg *sim.Config) []string {
	if s.Get("estimates") == "actual" {
		return []string{"the scheduler plans with true run times, which no real scheduler knows"}
	}
	return slurmcore.AssumedTimes(cfg, s.Get(defaultTime.Name), func(*workloads.Job) bool { return false })
}
