package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Setup holds the facts about a run's input that decide whether a comparison with it is fair.
type Setup struct {
	Placement string   `json:"placement,omitempty"` // "packs" or "spreads"
	Ignores   []string `json:"ignores,omitempty"`   // settings of the scenario that the policy ignores
	// NeedsPacking says that the cluster is new, and that its scheduler packs pods here although it spreads them by default.
	NeedsPacking bool `json:"needs_packing,omitempty"`
	// RenamesTopology says that the policy is gang-topology, or is derived from it, and has another label.
	RenamesTopology bool `json:"renames_topology,omitempty"`
	// ResourceQuotas is nil unless the policy keeps the quotas of the queues in that way.
	ResourceQuotas *ResourceQuotas `json:"resource_quotas,omitempty"`
	// UserLimit is nil unless all users have a limit.
	UserLimit *UserLimit `json:"user_limit,omitempty"`
	// BorrowsAnyGPU says that some queue is in a cohort, and that the policy lets it take any free GPU, unlike Kueue.
	BorrowsAnyGPU bool `json:"borrows_any_gpu,omitempty"`
	// LiftsQuotas says that the policy has been told not to take the quotas for limits, which is how its queues borrow.
	LiftsQuotas bool `json:"lifts_quotas,omitempty"`
	// LacksPoolFlavors says that the policy admits jobs by a quota that spans the pools of nodes which the log shows.
	LacksPoolFlavors bool `json:"lacks_pool_flavors,omitempty"`
	// IsToday marks the scheduler that the cluster is known to run, among several policies without steps.
	IsToday bool `json:"is_today,omitempty"`
	// NamedByLabel says that the user has typed the policy's label in a comparison, so that the answer calls it by that label.
	NamedByLabel bool `json:"named_by_label,omitempty"`
	// OneNode says that the cluster has a single node, so that Placement decides nothing.
	OneNode bool `json:"one_node,omitempty"`
	// PodsFillNodes says that every pod asks for all GPUs of a node, so that Placement decides nothing either.
	PodsFillNodes bool `json:"pods_fill_nodes,omitempty"`
	// Excluded lists the effects that the scenario makes impossible.
	Excluded []Exclusion `json:"excluded_effects,omitempty"`
	// RandomFailures says that the outages of a run are one draw, which the seed or a replay changes.
	RandomFailures bool  `json:"random_failures,omitempty"`
	GPUs           *GPUs `json:"gpus,omitempty"` // nil if no GPU model has a name
	// Arrivals and Sizes are checksums of the measured jobs: of their submission times, and of their GPUs and
	// durations. They are "" if not measured.
	Arrivals string `json:"arrivals,omitempty"`
	Sizes    string `json:"sizes,omitempty"`
	// Backlog is a checksum of the jobs that are carried in or submitted before the window, or "" without any.
	Backlog string `json:"backlog,omitempty"`
	// Deliveries is a checksum of the nodes, their prices and the times at which they come and go, or "" if none does.
	Deliveries string `json:"deliveries,omitempty"`
	// Reference is a checksum of the fabric profile on which the durations hold, or "" without a fabric.
	Reference string `json:"reference,omitempty"`
	Feedback  bool   `json:"feedback,omitempty"` // users react to their waits, so the run decides when jobs arrive
	// LoggedUnder is the policy under which logged jobs take their logged times, or "" if all durations are ideal.
	LoggedUnder string `json:"logged_under,omitempty"`
	// GuessedModels says that the training models of logged jobs were drawn at random.
	GuessedModels bool `json:"guessed_models,omitempty"`
	// Oversubscription is the highest ratio of an uplink that the traffic of GuessedModels can cross, and otherwise 0.
	Oversubscription float64 `json:"oversubscription,omitempty"`
	// Flows are the hashed flows of a host, or 0 if routes are adaptive or no gang can cross an uplink. GuessedFlows says that nobody stated them.
	Flows        int  `json:"flows,omitempty"`
	GuessedFlows bool `json:"guessed_flows,omitempty"`
	// NeedsUplinks is 0 unless the policy adds topology, and wins its comparison only with the guessed uplinks. It is their ratio.
	NeedsUplinks float64 `json:"needs_uplinks,omitempty"`
	// Expected is nil unless the cluster is new.
	Expected *demand.Expected `json:"expected_work,omitempty"`
	// Drawn is the same for the jobs that the seed draws on any other cluster.
	Drawn *demand.Expected `json:"drawn_work,omitempty"`
	// Guesses is nil unless the scenario has a log.
	Guesses *Guesses `json:"guesses,omitempty"`
	// NoCheckpoints says that the jobs come from a log, and that none is stated to write checkpoints.
	NoCheckpoints bool `json:"no_checkpoints,omitempty"`
	// EndsJobsEarly says that a rule ends jobs for good at a maxDuration.
	EndsJobsEarly bool `json:"ends_jobs_early,omitempty"`
	// Preemption is "on" if a higher tier evicts a lower one, and "off" if a what-if has ended all preemption.
	Preemption string `json:"preemption,omitempty"`
	// Estimates is nil unless the policy can plan with either time limits or true run times.
	Estimates *Estimates `json:"estimates,omitempty"`
	Step      *Step      `json:"step,omitempty"` // nil unless the run is one of the steps

	// LoopRemedy is nil unless the run has a notable loop of evictions, and its comparison has no recommendation with that remedy.
	LoopRemedy *LoopRemedy `json:"loop_remedy,omitempty"`

	// Check is in the run of a comparison that stands for today, if the log has recorded waits.
	Check *LogCheck `json:"log_check,omitempty"`
	// Holds is in the run of the decided side or of the first step, if the answer has been tested.
	Holds *Holds `json:"holds,omitempty"`
	// Baseline is in the run of which the answer to a what-if speaks.
	Baseline *Baseline `json:"baseline,omitempty"`

	// GrowingQueue is nil if the cluster keeps up. Only the cells of a sweep, and the run with a Baseline, are tested for that.
	GrowingQueue *GrowingQueue `json:"growing_queue,omitempty"`

	// QuotaChange is nil unless a cluster with quotas has another size.
	QuotaChange *hardware.QuotaChange `json:"quota_change,omitempty"`
	// QuotaSurplus is nil unless stated quotas are far above their GPUs.
	QuotaSurplus *hardware.QuotaSurplus `json:"quota_surplus,omitempty"`

	// OutageNodes names those of the field outage, as "4 nodes of h100". It is "" unless the cluster has several GPU models.
	OutageNodes string `json:"outage_nodes,omitempty"`

	// WhatIf has the changes to today's cluster that the command run was given, in words.
	WhatIf []string `json:"what_if,omitempty"`
}

// ResourceQuotas holds what the delays under such quotas rest on.
type ResourceQuotas struct {
	// OperatorSeconds is the time after which a namespace's operator suspends blocked gangs, or 0 if none does.
	OperatorSeconds float64 `json:"operator_seconds"`
}

// ResourceQuotasOf describes those of a configuration.
func ResourceQuotasOf(c *sim.Config) *ResourceQuotas {
	if c.Notice.Action != sim.Suspend {
		return &ResourceQuotas{}
	}
	return &ResourceQuotas{OperatorSeconds: float64(c.Notice.After) / 1e9}
}

// Guesses holds the facts that can decide a comparison, where a log and its user left them open.
type Guesses struct {
	WholeNodePods  bool `json:"whole_node_pods"` // jobs with only a total of GPUs got pods that fill their nodes
	NVLinkHosts    int  `json:"nvlink_hosts"`    // of a domain; 0 unless they were taken from the profile
	LanguageModels bool `json:"language_models"` // the jobs' models were drawn from the mix llm

	WarmStart bool `json:"warm_start,omitempty"` // the jobs that run at the start are copies of the log's last ones

	// These are empty unless some job uses the network.
	ComputeOn     string         `json:"compute_on,omitempty"` // the GPU of the fabric, which nodes that name none have got
	UnknownGPUs   *UnknownGPUs   `json:"unknown_gpus,omitempty"`
	ForeignFabric *ForeignFabric `json:"foreign_fabric,omitempty"` // nil unless the guessed profile describes another GPU than the nodes name
}

// UnknownGPUs are those of the nodes to which no compute time can be scaled.
type UnknownGPUs struct {
	Names      []string `json:"names"`
	ComputedOn []string `json:"computed_on"` // the GPUs for which the compute times hold
}

// ForeignFabric is the default network, where nothing says that it suits the nodes.
type ForeignFabric struct {
	GPU     string  `json:"gpu"` // of the nodes
	Profile string  `json:"profile"`
	NICGBps float64 `json:"nic_gigabytes_per_second"`
}

// Estimates describes the times with which a policy plans.
type Estimates struct {
	Actual       bool    `json:"actual"`              // true run times replace the limits
	WithoutLimit float64 `json:"share_without_limit"` // of the jobs
	DefaultTime  string  `json:"default_time"`        // the policy's limit for those
}

// GPUs says on which GPU models a run's jobs ran, and whether it knew their speeds.
type GPUs struct {
	ByModel map[string]float64 `json:"by_model"` // of all nodes, also spares and those that can be rented
	Speeds  bool               `json:"speeds"`
	// MeasuredOn is the model on which the durations hold: the reference, or without speeds the cluster's only one.
	MeasuredOn    string  `json:"measured_on,omitempty"`
	MeasuredHours float64 `json:"measured_gpu_hours"` // of all jobs that end, by those durations; 0 if unknown
}

// HasSpeeds reports whether the scenario states speeds. s may be nil.
func (s *Setup) HasSpeeds() bool { return s != nil && s.GPUs != nil && s.GPUs.Speeds }

// SharesLogWith reports whether two runs found their work in the same logged run times, for the same network. Either
// may be nil.
func (s *Setup) SharesLogWith(other *Setup) bool {
	if s == nil || other == nil || s.LoggedUnder == "" || other.LoggedUnder == "" {
		return false
	}
	hasSameJobs := s.Arrivals == other.Arrivals && s.Sizes == other.Sizes
	return hasSameJobs && s.Reference == other.Reference && s.GuessedModels == other.GuessedModels
}

// GPUsOf returns nil if the cluster has no GPU model with a name, and there are no speeds.
func GPUsOf(c *sim.Config) *GPUs {
	models, speeds := c.Cluster.Models, hardware.Of(c).Speeds
	isNamed := slices.ContainsFunc(models, func(model string) bool { return model != topology.UnnamedModel })
	if !isNamed && speeds == nil {
		return nil
	}
	g := &GPUs{ByModel: map[string]float64{}, Speeds: speeds != nil}
	for model, milli := range c.Cluster.GPUsByModel() {
		g.ByModel[models[model]] = float64(milli) / topology.Milli
	}
	switch {
	case speeds != nil:
		g.MeasuredOn = speeds.Reference
	case len(models) == 1:
		g.MeasuredOn = models[0]
	}
	var work uint128.Uint128
	for j := range c.NumJobs() {
		if job := c.Job(j); job.Work() < workloads.MaxTime && !job.Carried {
			work.AddProduct(uint64(job.TotalGPUs()), uint64(job.Work()))
		}
	}
	g.MeasuredHours = Hours(work)
	return g
}

// Exclusion is a setting, usually a default, under which some effect cannot occur.
type Exclusion string

// The exclusions.
const (
	NoFabric      Exclusion = "no-fabric"      // placement cannot slow a job
	NoModels      Exclusion = "no-models"      // no job uses the fabric
	OneRack       Exclusion = "one-rack"       // no job crosses an uplink
	FullUplinks   Exclusion = "full-uplinks"   // no uplink is oversubscribed, and routes are adaptive
	InstantTiming Exclusion = "instant-timing" // the pods of two gangs cannot race
	NoEvictions   Exclusion = "no-evictions"   // there is no timeout, no outage and no job to preempt
)

// Excludes reports whether the setup, which may be nil, has an exclusion.
func (s *Setup) Excludes(e Exclusion) bool { return s != nil && slices.Contains(s.Excluded, e) }

// Exclusions returns the exclusions of a configuration; limitedUplinks says whether its fabric has an
// uplink that is slower than its hosts. No exclusion matters if every job has one pod.
func Exclusions(c *sim.Config, limitedUplinks bool) (list []Exclusion) {
	if !hasGangs(c) {
		return nil
	}
	switch {
	case c.Fabric == nil:
		list = append(list, NoFabric)
	case hasOneRack(c.Cluster):
		list = append(list, OneRack)
	case !limitedUplinks:
		list = append(list, FullUplinks)
	case !hasModels(c):
		list = append(list, NoModels)
	}
	if c.Timing.Name == sim.Instant.Name && c.Creation == sim.Burst {
		list = append(list, InstantTiming)
	}
	if !mayEvict(c) {
		list = append(list, NoEvictions)
	}
	return list
}

// mayEvict reports whether some policy could have a reason to requeue a job.
func mayEvict(c *sim.Config) bool {
	hasTimeout := c.PodsReady.Enabled || c.Notice != sim.Notice{}
	hasOutages := c.Failures != nil || len(c.Actions) > 0 || len(c.Calendar) > 0
	mayReclaim := len(c.Queues) > 1 || c.Slurm != nil
	mayPreempt := JobsDiffer(c, func(j *workloads.Job) int32 { return j.Priority })
	return hasTimeout || hasOutages || mayReclaim || mayPreempt
}

// JobsDiffer reports whether the templates of a configuration's jobs have several values of some property.
func JobsDiffer[K comparable](c *sim.Config, property func(*workloads.Job) K) bool {
	for job := range c.DistinctTemplates() {
		if property(job) != property(c.Template(0)) {
			return true
		}
	}
	return false
}

// GainsFromOneDomain reports whether some job would run faster within one domain above the host.
func GainsFromOneDomain(c *sim.Config) bool {
	return c.Fabric != nil && !hasOneRack(c.Cluster) && hasModels(c)
}

func hasGangs(c *sim.Config) bool {
	severalPods := func(s workloads.PodSet) bool { return s.Count > 1 }
	for job := range c.DistinctTemplates() {
		if len(job.PodSets) > 1 || slices.ContainsFunc(job.PodSets, severalPods) {
			return true
		}
	}
	return false
}

func hasModels(c *sim.Config) bool {
	for job := range c.DistinctTemplates() {
		if job.Model != nil {
			return true
		}
	}
	return false
}

func hasOneRack(c *topology.Cluster) bool { return hardware.GPURacks(c) <= 1 }

// LackMostLimits reports whether the policy plans with time limits, and has to assume the limits of most jobs. It is false for nil.
func (e *Estimates) LackMostLimits() bool {
	const most = 0.5
	return e != nil && !e.Actual && e.WithoutLimit > most
}

// A UserLimit is the most GPUs that each user may have at once, beside those of the cluster.
type UserLimit struct {
	GPUs        float64 `json:"gpus"`
	ClusterGPUs float64 `json:"cluster_gpus"`
}

// UserLimitOf returns nil unless all users have a limit.
func UserLimitOf(c *sim.Config) *UserLimit {
	limits := hardware.Of(c).UserLimits
	if limits == nil || limits.Common == userlimit.None {
		return nil
	}
	return &UserLimit{float64(limits.Common) / topology.Milli, float64(c.Cluster.Capacity()[topology.GPU]) / topology.Milli}
}
