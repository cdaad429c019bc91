package study

import (
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash"
	"hash/fnv"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// borrowsAnyGPU is metrics.Setup.BorrowsAnyGPU for a policy that derives from root.
func borrowsAnyGPU(c *sim.Config, root string) bool {
	return root != "gang" && root != "gang-topology" && slices.ContainsFunc(c.Queues, func(q quota.Queue) bool { return q.Cohort != "" })
}

// setupOf returns the part of a run's setup that all policies of a scenario share.
func setupOf(s *scenario.Scenario) metrics.Setup {
	c := s.Config
	setup := metrics.Setup{
		Excluded:       metrics.Exclusions(c, s.LimitedUplinks),
		RandomFailures: c.Failures.IsRandom(),
		GPUs:           metrics.GPUsOf(c),
		UserLimit:      metrics.UserLimitOf(c),
		OneNode:        len(c.Cluster.Nodes) == 1,
		PodsFillNodes:  PodsFillNodes(c),
		Feedback:       c.Feedback,
		Expected:       s.Expected,
		Drawn:          s.Drawn,
		NoCheckpoints:  s.Parsed().Workload.Trace != nil && !hasCheckpoints(c),
		EndsJobsEarly:  slices.ContainsFunc(s.Parsed().Workload.Rules, func(r file.Rule) bool { return r.Set.MaxDuration != 0 }),
		Preemption:     preemptionOf(s),
		QuotaChange:    s.QuotaChange,
		QuotaSurplus:   s.QuotaSurplus(),
		OutageNodes:    s.OutageNodes(),
		Flows:          s.Flows,
		GuessedFlows:   s.Racks.HasGuessedFlows,
	}
	if hardware.Of(c).Logged != nil {
		w := &s.Parsed().Workload
		setup.LoggedUnder = file.PolicyName(w.Logged.Scheduler().Name)
		setup.GuessedModels = w.GuessesModels() && leavesChoice(w.Models)
	}
	if setup.GuessedModels {
		setup.Oversubscription = s.Oversubscription
	}
	if s.Parsed().Workload.Trace != nil {
		setup.Guesses = guessesOf(s)
	}
	setup.Arrivals, setup.Sizes, setup.Backlog = checksumsOf(c)
	if reference := cmp.Or(c.Reference, c.Fabric); reference != nil {
		setup.Reference = staging.Checksum([]byte(tableprint.MustMarshal(reference.Profile())))[:16]
	}
	if scenario.DeliversOrRetires(c) {
		setup.Deliveries = deliveriesOf(c)
	}
	return setup
}

// leavesChoice reports whether a job's model is drawn. A user who gives each size of job one model has stated them.
func leavesChoice(m *file.Models) bool {
	return m.Mix != "" || slices.ContainsFunc(m.ByGPUs, func(sizes file.ModelChoice) bool { return len(sizes.Of) > 1 })
}

// guessesOf takes a scenario with a log.
func guessesOf(s *scenario.Scenario) *metrics.Guesses {
	w := &s.Parsed().Workload
	statesPods := file.Or(w.Gang, file.Gang{}).GPUsPerPod != 0
	splitsByNode := s.Assumptions.Has(notice.SplitByNodeSize) || s.Assumptions.Has(notice.ShapesFromTotals) && !statesPods
	guesses := &metrics.Guesses{
		WholeNodePods:  splitsByNode && hasPodOfSeveralGPUs(s.Config),
		NVLinkHosts:    scenario.GuessedDomainHosts(s.Parsed()),
		LanguageModels: w.GuessesModels() && w.Models.Mix == "llm",
		WarmStart:      s.Assumptions.Has(notice.WarmStartFromCycles) && hasCarriedJob(s.Config),
	}

	computedOn := gpusOfTrainingModels(s.Config)
	if computedOn == nil || s.Config.Fabric == nil {
		return guesses
	}
	if s.Parsed().Guesses(file.ComputeField) {
		guesses.ComputeOn = w.ComputeOn
	}
	if s.Assumptions.Has(workload.UnknownGPU) {
		guesses.UnknownGPUs = &metrics.UnknownGPUs{Names: lists.Filter(s.Config.Cluster.Models, isUnknownGPU), ComputedOn: computedOn}
	}
	if gpu := s.GPUWithoutFabric(); gpu != "" {
		profile := s.Config.Fabric.Profile()
		guesses.ForeignFabric = &metrics.ForeignFabric{GPU: gpu, Profile: profile.Name, NICGBps: profile.NICGBps}
	}
	return guesses
}

func isUnknownGPU(name string) bool {
	return name != topology.UnnamedModel && !workloads.KnowsGPU(name)
}

// gpusOfTrainingModels returns the GPUs for which the compute times of the jobs hold, sorted.
func gpusOfTrainingModels(c *sim.Config) (gpus []string) {
	for job := range c.DistinctTemplates() {
		if job.Model != nil && job.Model.GPU != "" {
			gpus = lists.AppendNew(gpus, job.Model.GPU)
		}
	}
	slices.Sort(gpus)
	return gpus
}

func hasCarriedJob(c *sim.Config) bool {
	for job := range c.DistinctTemplates() {
		if job.Carried {
			return true
		}
	}
	return false
}

func hasPodOfSeveralGPUs(c *sim.Config) bool {
	hasSeveral := func(set workloads.PodSet) bool { return set.Request[topology.GPU] > topology.Milli }
	for job := range c.DistinctTemplates() {
		if slices.ContainsFunc(job.PodSets, hasSeveral) {
			return true
		}
	}
	return false
}

func hasCheckpoints(c *sim.Config) bool {
	for job := range c.DistinctTemplates() {
		if job.CheckpointInterval != 0 {
			return true
		}
	}
	return false
}

// estimatesOf takes the complete parameters of a policy.
func estimatesOf(c *sim.Config, params map[string]string) *metrics.Estimates {
	if params["estimates"] == "" {
		return nil
	}
	without := 0
	for job := range c.Templates() {
		if cmp.Or(job.RequestedTime, job.TimeLimit, job.AdmittedLimit) == 0 {
			without++
		}
	}
	return &metrics.Estimates{
		Actual:       params["estimates"] == "actual",
		WithoutLimit: float64(without) / float64(max(1, c.NumJobs())),
		DefaultTime:  params["defaultTime"],
	}
}

func deliveriesOf(c *sim.Config) string {
	sum := fnv.New64a()
	for i := range rental.OwnedNodes(c.Cluster, rental.PoolsOf(c)) {
		fmt.Fprintln(sum, c.Cluster.Nodes[i].Allocatable, metrics.GPUHour(c, i))
	}
	for _, a := range c.Actions {
		if a.Do == sim.DoAdd || a.Do == sim.DoRetire {
			fmt.Fprintln(sum, a.Do, a.Time, a.Node)
		}
	}
	for _, e := range c.Calendar {
		if e.Do == sim.DoAdd || e.Do == sim.DoRetire {
			fmt.Fprintln(sum, e.Do, e.At, e.For, e.Every, e.Times, e.Nodes)
		}
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// checksumsOf returns the checksums of the jobs in the Config of a scenario. Times count from the first job of
// their kind and are rounded to seconds, so that a log keeps its checksums in another format and with another time 0.
func checksumsOf(c *sim.Config) (arrivals, sizes, backlog string) {
	var buffer []byte
	add := func(sum hash.Hash, n int64) {
		buffer = binary.AppendVarint(buffer[:0], n)
		sum.Write(buffer)
	}
	rounded := func(ns int64) int64 { return int64(time.Duration(ns).Round(time.Second)) }

	ofArrivals, ofSizes, ofBacklog := fnv.New64a(), fnv.New64a(), fnv.New64a()
	firstMeasured, firstEarlier := int64(-1), int64(-1)
	for i := range c.NumJobs() {
		template := c.Template(i)
		submit, duration := c.Source.Times(i)
		precedesWindow := c.Window.Kind == sim.WindowFixed && submit < c.Window.From
		switch {
		case template.Carried || precedesWindow:
			if firstEarlier < 0 {
				firstEarlier = submit
			}
			add(ofBacklog, rounded(submit-firstEarlier))
			add(ofBacklog, rounded(duration))
			add(ofBacklog, template.TotalGPUs())
		case scenario.IsMeasured(c, submit):
			if firstMeasured < 0 {
				firstMeasured = submit
			}
			add(ofArrivals, rounded(submit-firstMeasured))
			add(ofSizes, rounded(duration))
			add(ofSizes, template.TotalGPUs())
		}
	}
	if firstEarlier >= 0 {
		add(ofBacklog, rounded(firstMeasured-firstEarlier))
		backlog = hex.EncodeToString(ofBacklog.Sum(nil))
	}
	return hex.EncodeToString(ofArrivals.Sum(nil)), hex.EncodeToString(ofSizes.Sum(nil)), backlog
}

// PodsFillNodes reports whether every pod asks for all GPUs of the largest node.
func PodsFillNodes(c *sim.Config) bool {
	var largest int64
	for i := range c.Cluster.Nodes {
		largest = max(largest, c.Cluster.Nodes[i].Allocatable[topology.GPU])
	}

	leavesRoom := func(set workloads.PodSet) bool { return set.Request[topology.GPU] < largest }
	for job := range c.DistinctTemplates() {
		if slices.ContainsFunc(job.PodSets, leavesRoom) {
			return false
		}
	}
	return largest > 0
}

// preemptionOf returns metrics.Setup.Preemption.
func preemptionOf(s *scenario.Scenario) string {
	switch {
	case !file.Or(s.Parsed().Preemption, true):
		return "off"
	case s.PreemptsByPriority():
		return "on"
	}
	return ""
}
