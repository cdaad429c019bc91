package scenario

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// This file resolves file.IdleGPUs to the cohort that Kueue needs for it. The cohort is made here and not written into the file,
// so that it has exactly the GPUs of the cluster at every size and quota that a study tries.

// lendsIdleGPUs reports whether some queue runs on idle GPUs. The queues that stand for Slurm's rules replace those of the file.
func lendsIdleGPUs(f *file.File, c *sim.Config, queues quotas.Queues) bool {
	isMapped := c.Slurm != nil && c.Slurm.Mapping != nil
	return !isMapped && slices.ContainsFunc(queues.Queues, func(q quota.Queue) bool { return runsOnIdleGPUs(f, q.Name) })
}

func runsOnIdleGPUs(f *file.File, queue string) bool {
	return slices.ContainsFunc(f.Queues, func(q file.Queue) bool { return q.Name == queue && q.RunsOnIdleGPUs() })
}

// withIdleGPUsLent takes the result of withModelFlavors. c has the jobs.
func withIdleGPUsLent(f *file.File, c *sim.Config, cluster *clusters.Cluster, queues quotas.Queues) quotas.Queues {
	// 1. The tier borrows all that it uses, as a queue without a quota does. Kueue evicts no job that is within a nominal quota.
	unowned := queues
	unowned.Defaults = slices.Clone(queues.Defaults)
	limits := map[string][]quota.FlavorQuota{}
	for _, q := range queues.Queues {
		if runsOnIdleGPUs(f, q.Name) && !queues.HasDefault(q.Name) {
			unowned.Defaults = append(unowned.Defaults, hardware.DefaultQuota{Name: q.Name})
			limits[q.Name] = q.Resolved()[0].Flavors
		}
	}
	joined := withSharedPools(cluster, unowned)

	// 2. A quota that is stated for the tier limits what it borrows.
	for i := range joined.Queues {
		q := &joined.Queues[i]
		if limit, isStated := limits[q.Name]; isStated {
			q.Groups = groupOfGPUs(limit, func(given quota.FlavorQuota) quota.Quota {
				return quota.Quota{Borrowing: quota.Max(given.Quota[topology.GPU].Nominal)}
			})
		}
	}
	if !f.Preempts() {
		return joined
	}

	// 3. The other queues reclaim their GPUs. One that borrows too may evict only the jobs of the tier for that.
	threshold := quota.Max(highestOnIdleGPUs(f, c))
	for i := range joined.Queues {
		q := &joined.Queues[i]
		stated := statedPreemption(f, q.Name)
		if runsOnIdleGPUs(f, q.Name) || stated.ReclaimWithinCohort == "Never" {
			continue
		}
		if q.Preemption.Reclaim == quota.Never {
			q.Preemption.Reclaim = quota.LowerPriority
		}
		if stated.BorrowWithinCohort == nil && !quotas.CannotBorrow(q) {
			q.Preemption.WhileBorrow, q.Preemption.Threshold = true, threshold
		}
	}
	return joined
}

// highestOnIdleGPUs returns the highest priority among the jobs of those queues.
func highestOnIdleGPUs(f *file.File, c *sim.Config) int64 {
	queues := lists.Filter(f.Queues, func(q file.Queue) bool { return q.RunsOnIdleGPUs() })
	highest := int32(math.MinInt32)
	for j := range c.DistinctTemplates() {
		if slices.ContainsFunc(queues, func(q file.Queue) bool { return q.Name == j.Queue }) {
			highest = max(highest, j.Priority)
		}
	}
	return int64(highest)
}

// preemptsOnlyOnIdleGPUs reports whether the jobs of all other queues have one priority. No job then needs to make room within a quota.
func (s *Scenario) preemptsOnlyOnIdleGPUs() bool {
	if !hardware.Of(s.Config).LendsIdleGPUs {
		return false
	}

	priorities := map[int32]bool{}
	for j := range s.Config.DistinctTemplates() {
		if !runsOnIdleGPUs(s.file, j.Queue) {
			priorities[j.Priority] = true
		}
	}
	return len(priorities) == 1
}
