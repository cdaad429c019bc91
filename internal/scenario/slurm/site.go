package slurm

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
)

// siteResolver turns the field slurm into a slurmsite.Site.
type siteResolver struct {
	report      *stage.Report
	cluster     *clusters.Cluster
	given       *file.Slurm
	site        *slurmsite.Site
	hosts       clusters.HostIndex
	shift       int64 // the time in the log that is time 0 of the scenario
	quotaFactor func(name string) float64
}

// Resolve returns the site, or nil if given is, and the actions of its drains in order. shift is the time
// of the log, in ns, that is time 0 of the scenario, and quotaFactor multiplies the GrpTRES of an account, user or QOS.
func Resolve(given *file.Slurm, shift int64, quotaFactor func(name string) float64, cluster *clusters.Cluster, r *stage.Report) (*slurmsite.Site, []sim.Action) {
	if given == nil {
		return nil, nil
	}
	s := &siteResolver{report: r, cluster: cluster, given: given, site: slurmsite.Default(), hosts: cluster.Hosts(),
		shift: shift, quotaFactor: quotaFactor}
	s.scheduler()
	s.priority()
	s.preemption()
	s.topology()
	s.qosList()
	s.partitions()
	s.associations()
	s.reservations()
	drains := s.drains()
	s.nodeWeights()
	s.noteUnknownTypes()
	return s.site, drains
}

func (s *siteResolver) scheduler() {
	given, to := &s.given.Scheduler, &s.site.Scheduler
	to.Backfill = stage.Enum(s.report, decode.At("slurm", "scheduler", "type"), given.Type, []string{"backfill", "builtin"}, true, false)
	to.Interval = cmp.Or(int64(given.SchedInterval), to.Interval)
	to.BatchDelay = int64(file.Or(given.BatchSchedDelay, file.Duration(to.BatchDelay)))
	to.QueueDepth = cmp.Or(given.DefaultQueueDepth, to.QueueDepth)
	to.Defer = given.Defer
	to.BackfillInterval = cmp.Or(int64(given.BfInterval), to.BackfillInterval)
	to.Window = cmp.Or(int64(given.BfWindow), to.Window)
	to.Resolution = cmp.Or(int64(given.BfResolution), to.Resolution)
	to.MaxJobTest = cmp.Or(given.BfMaxJobTest, to.MaxJobTest)
	to.MaxJobUser = given.BfMaxJobUser
	to.MaxJobPartition = given.BfMaxJobPart
	to.MaxJobStart = given.BfMaxJobStart
	to.MaxSwitchWait = int64(file.Or(given.MaxSwitchWait, file.Duration(to.MaxSwitchWait)))
	to.TakesFullest = stage.Enum(s.report, decode.At("slurm", "scheduler", "nodeChoice"), given.NodeChoice, []string{"first", "fullest"}, false, true)
}

func (s *siteResolver) priority() {
	given, to := &s.given.Priority, &s.site.Priority
	to.Age = int64(given.WeightAge)
	to.Assoc = int64(given.WeightAssoc)
	to.FairShare = int64(given.WeightFairShare)
	to.JobSize = int64(given.WeightJobSize)
	to.Partition = int64(given.WeightPartition)
	to.QOS = int64(given.WeightQOS)
	to.TRES, to.GPUTypes = weightsOf(&given.WeightTRES)
	to.Billing, to.TypedBilling = s.billing(decode.At("slurm", "priority"), &given.BillingWeights)
	to.FavorSmall = given.FavorSmall
	to.MaxTRES = given.MaxTRES
	to.MaxAge = cmp.Or(int64(given.MaxAge), to.MaxAge)
	to.HalfLife = int64(file.Or(given.DecayHalfLife, file.Duration(to.HalfLife)))
	to.Period = cmp.Or(int64(given.CalcPeriod), to.Period)
	if to.Period < 1e9 {
		s.report.Fail(decode.At("slurm", "priority", "calcPeriod"), "%s: expected at least 1s", given.CalcPeriod)
	}
	to.Offset = ((int64(given.CalcOffset)-s.shift)%to.Period + to.Period) % to.Period
}

func (s *siteResolver) preemption() {
	p, given, to := decode.At("slurm", "preemption"), &s.given.Preemption, &s.site.Preemption
	to.Type = stage.Enum(s.report, p.To("type"), given.Type, []string{"none", "qos", "partition_prio"},
		slurmsite.PreemptNone, slurmsite.PreemptByQOS, slurmsite.PreemptByPartition)
	to.Mode = stage.Enum(s.report, p.To("mode"), given.Mode, []string{"requeue", "cancel", "off"},
		slurmsite.ModeRequeue, slurmsite.ModeCancel, slurmsite.ModeOff)
	to.ExemptTime = int64(given.ExemptTime)
	to.RequeueDelay = int64(file.Or(given.RequeueDelay, file.Duration(to.RequeueDelay)))
	to.JobRequeue = file.Or(given.JobRequeue, to.JobRequeue)
	to.YoungestFirst = file.Or(given.YoungestFirst, false)
}

// preemptMode resolves the mode of a partition or QOS, which is by default the cluster's.
func (s *siteResolver) preemptMode(p decode.Path, given string) slurmsite.PreemptMode {
	return stage.Enum(s.report, p.To("preemptMode"), given, []string{"cluster", "requeue", "cancel", "off"},
		s.site.Preemption.Mode, slurmsite.ModeRequeue, slurmsite.ModeCancel, slurmsite.ModeOff)
}

func (s *siteResolver) topology() {
	p, given, to := decode.At("slurm", "topology"), &s.given.Topology, &s.site.Topology
	to.Plugin = stage.Enum(s.report, p.To("plugin"), given.Plugin, []string{"none", "tree", "block"},
		slurmsite.Flat, slurmsite.Tree, slurmsite.Block)
	if to.Plugin != slurmsite.Flat && s.cluster.HostLevel() == 0 {
		s.report.Fail(p.To("plugin"), "%s: the cluster has no level above the host: add switches or blocks to it, or use none", given.Plugin)
	}
	for i, size := range given.BlockSizes {
		if size < 1 || i > 0 && size <= given.BlockSizes[i-1] {
			s.report.Fail(p.To("blockSizes", i), "%d: expected ascending numbers of nodes", size)
		}
	}
	if to.Plugin == slurmsite.Block {
		to.BlockSizes = given.BlockSizes
	}
	if given.Within == "" {
		return
	}
	s.cluster.CheckLevel(p.To("within"), given.Within, s.report)
	if to.Plugin != slurmsite.Flat {
		to.Within = s.cluster.Level(given.Within)
	}
}

func (s *siteResolver) partitions() {
	covered := make([]bool, len(s.cluster.Nodes))
	names := map[string]bool{}
	hasDefault := false
	for i := range s.given.Partitions {
		p, given := decode.At("slurm", "partitions", i), &s.given.Partitions[i]
		s.report.CheckUnique(p, "partition", given.Name, names)
		if given.Default && hasDefault {
			s.report.Fail(p.To("default"), "an earlier partition is the default: expected only one")
		}
		hasDefault = hasDefault || given.Default
		partition := s.partition(p, given)
		for _, node := range partition.Nodes {
			covered[node] = true
		}
		s.site.Partitions = append(s.site.Partitions, partition)
	}
	if len(s.site.Partitions) == 0 {
		return
	}
	if !hasDefault {
		s.site.Partitions[0].Default = true
	}
	var unused []string
	for node := range covered {
		if !covered[node] {
			unused = append(unused, s.cluster.Nodes[node].Name)
		}
	}
	if unused != nil {
		s.report.Warn("nodes-in-no-partition", "the policy slurm leaves nodes idle that are in no partition: %s", text.Few(unused, 5))
	}
}

func (s *siteResolver) partition(p decode.Path, given *file.SlurmPartition) slurmsite.Partition {
	if strings.Contains(given.Name, ",") {
		s.report.Fail(p.To("name"), "%s: expected a name without a comma", decode.Quote(given.Name))
	}
	partition := slurmsite.Partition{
		Name:    given.Name,
		Nodes:   s.nodes(p, given.Nodes, withCopies),
		Default: given.Default,
		Down:    given.Down,

		Tier:      int64(file.Or(given.PriorityTier, 1)),
		JobFactor: int64(file.Or(given.PriorityJobFactor, 1)),
		QOS:       s.qosIndex(p.To("qos"), given.QOS),

		DefaultTime: int64(cmp.Or(given.DefaultTime, given.MaxTime)),
		MaxTime:     int64(given.MaxTime),
		MinNodes:    given.MinNodes,
		MaxNodes:    given.MaxNodes,

		AllowAccounts: given.AllowAccounts,
		DenyAccounts:  given.DenyAccounts,
		AllowQOS:      given.AllowQOS,
		DenyQOS:       given.DenyQOS,

		PreemptMode: s.preemptMode(p, given.PreemptMode),
		GraceTime:   int64(given.GraceTime),
		Unbilled:    given.Unbilled,
	}
	if partition.QOS != slurmsite.None {
		partition.ExemptTime = (*int64)(s.given.QOS[partition.QOS].PreemptExemptTime)
	}
	partition.Billing, partition.TypedBilling = s.billing(p, &given.BillingWeights)
	return partition
}

// billing resolves the billingWeights of what is at a path.
func (s *siteResolver) billing(p decode.Path, given *file.SlurmWeights) (slurmsite.Weights, []slurmsite.TypeWeight) {
	w, byType := weightsOf(given)
	if min(w.CPU, w.Memory, w.Node, w.GPU) < 0 || slices.ContainsFunc(byType, func(t slurmsite.TypeWeight) bool { return t.Weight < 0 }) {
		s.report.Fail(p.To("billingWeights"), "expected no negative weight")
	}
	return w, byType
}

func weightsOf(given *file.SlurmWeights) (w slurmsite.Weights, byType []slurmsite.TypeWeight) {
	for _, name := range slices.Sorted(maps.Keys(given.GPUTypes)) {
		byType = append(byType, slurmsite.TypeWeight{GPUType: name, Weight: given.GPUTypes[name]})
	}
	return slurmsite.Weights{CPU: given.CPU, Memory: given.Memory, Node: given.Node, GPU: given.GPU}, byType
}

func (s *siteResolver) reservations() {
	for i, given := range s.given.Reservations {
		p := decode.At("slurm", "reservations", i)
		s.checkPeriod(p, given.Start, given.End)
		r := slurmsite.Reservation{Name: given.Name, Nodes: s.nodes(p, given.Nodes, withoutCopies)}
		r.Start = max(0, int64(given.Start)-s.shift)
		r.End = max(0, int64(given.End)-s.shift)
		s.site.Reservations = append(s.site.Reservations, r)
	}
	slices.SortStableFunc(s.site.Reservations, func(a, b slurmsite.Reservation) int { return cmp.Compare(a.Start, b.Start) })
}

func (s *siteResolver) checkPeriod(p decode.Path, start, end file.Duration) {
	if end != 0 && end <= start {
		s.report.Fail(p.To("end"), "%s: expected a time after start, %s", end, start)
	}
}

func (s *siteResolver) nodeWeights() {
	if len(s.given.NodeWeights) == 0 {
		return
	}
	s.site.NodeWeights = slices.Repeat([]int64{1}, len(s.cluster.Nodes))
	for i, given := range s.given.NodeWeights {
		for _, node := range s.nodes(decode.At("slurm", "nodeWeights", i), given.Nodes, withCopies) {
			s.site.NodeWeights[node] = int64(given.Weight)
		}
	}
}

// noteUnknownTypes warns of limits that never bind, as after a mistake in the name of a type.
func (s *siteResolver) noteUnknownTypes() {
	var limits []slurmsite.Limit
	for i := range s.site.QOS {
		limits = append(limits, s.site.QOS[i].Further...)
	}
	for i := range s.site.Associations {
		limits = append(limits, s.site.Associations[i].Further...)
	}
	unknown := map[string]bool{}
	for _, l := range limits {
		if l.GPUType != "" && hardware.SameModels(l.GPUType, s.cluster.Models) == nil {
			unknown[decode.Printable(l.GPUType)] = true
		}
	}
	if len(unknown) > 0 {
		s.report.Warn("limit-on-unknown-type", "Slurm's limits name GPU types that no node has as its gpuModel: %s",
			text.Few(slices.Sorted(maps.Keys(unknown)), stage.MaxListed))
	}
}
