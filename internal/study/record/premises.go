package record

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds what a purchase, or advice to borrow, takes for granted about a site.

// SitePremises returns the clauses on which a purchase holds if only the log shows its nodes or quotas, and otherwise nil.
func SitePremises(f *file.File) []string {
	inferred := f.Facts.Inferred()
	switch {
	case inferred.Hosts == "" && inferred.EvidentQuotas() == "":
		return nil
	case inferred.Hosts == "":
		return []string{inferred.QuotaPremise()}
	case inferred.EvidentQuotas() == "":
		return []string{"your nodes are those found in the log"}
	}
	return []string{"your nodes and quotas are those found in the log"}
}

// BorrowedNodesOf says what a log shows about the nodes that its queues would borrow. A full partition with its own nodes looks
// like a quota, but its jobs may be unable to run anywhere else.
func BorrowedNodesOf(s *scenario.Scenario) metrics.BorrowedNodes {
	f := s.Parsed()
	statesAccess := f.DescribesSlurm() || f.Cluster.Imported || len(f.Flavors) > 1
	if s.TraceFormat == "" || statesAccess {
		return ""
	}

	pools, invalid := PoolsOf(s.Placements())
	lacksHosts := !HasHosts(s) || invalid != nil
	switch {
	case pools != nil && pools.differBetweenQueues(s):
		return metrics.OtherNodes
	case lacksHosts && (f.Facts.Inferred().EvidentQuotas() != "" || mayChangeModel(s)):
		return metrics.UnknownNodes
	}
	return ""
}

// mayChangeModel reports whether the cluster has several GPU models, and the replay lets some job take any.
func mayChangeModel(s *scenario.Scenario) bool {
	finder := s.QuotaFinder()
	for j := range s.Config.DistinctTemplates() {
		if finder.OnlyModel(j) == "" && mayBorrowAnyModel(s, j) {
			return len(s.Config.Cluster.Models) > 1
		}
	}
	return false
}

// mayBorrowAnyModel reports whether a job takes any GPU model, and has a queue that would join a cohort.
func mayBorrowAnyModel(s *scenario.Scenario, j *workloads.Job) bool {
	isBound := slices.ContainsFunc(j.PodSets, func(set workloads.PodSet) bool { return len(set.Models) > 0 })
	if j.TotalGPUs() == 0 || isBound {
		return false
	}

	queues := s.Parsed().Queues
	own := slices.IndexFunc(queues, func(q file.Queue) bool { return q.Name == j.Queue })
	return own < 0 || !file.NeedsNoCohort(&queues[own], queues)
}

// differBetweenQueues reports whether some queue never ran in one of the pools, although the replay lets its jobs run there.
func (p *Pools) differBetweenQueues(s *scenario.Scenario) bool {
	ofClass := map[slurm.Class]map[int]bool{}
	for _, class := range p.classes {
		ofClass[class.Class] = p.usedBy(class)
	}

	constraints := s.Placements().Constraints
	ofQueue := map[string]map[int]bool{}
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		used := ofClass[slurm.Class{Partition: j.Partition, Constraints: constraints[j.Row], GPUType: j.Slurm.GPUType}]
		if used == nil || j.Carried || !mayBorrowAnyModel(s, &j) {
			continue
		}
		if ofQueue[j.Queue] == nil {
			ofQueue[j.Queue] = map[int]bool{}
		}
		maps.Copy(ofQueue[j.Queue], used)
	}

	for _, used := range ofQueue {
		if len(used) < p.count {
			return true
		}
	}
	return false
}
