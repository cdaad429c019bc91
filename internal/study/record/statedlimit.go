package record

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds the one limit on all jobs that a site has stated. In the log it looks like a smaller cluster.

// A statedLimit is that limit. Its zero value stands for none.
type statedLimit struct {
	queue string // as an audit names its holder
	milli int64  // of GPUs
}

// statedLimitOf returns the limit below the milli-GPU of the cluster that holds all jobs with GPUs together.
func statedLimitOf(s *scenario.Scenario, cluster int64) statedLimit {
	jobs := lists.Filter(slices.Collect(s.Config.DistinctTemplates()), func(j *workloads.Job) bool { return j.TotalGPUs() > 0 })
	if !HasRealLimits(s) || jobs == nil {
		return statedLimit{}
	}

	for _, limit := range []statedLimit{limitOfQueues(s, jobs), typedLimitOf(s.Parsed().Slurm, jobs)} {
		if limit.milli > 0 && limit.milli < cluster {
			return limit
		}
	}
	return statedLimit{}
}

// limitOfQueues returns what the queues of some jobs can use together, unless one of them has a lower limit of its own. The limits
// of Slurm, Volcano and YuniKorn are queues of the scenario too.
func limitOfQueues(s *scenario.Scenario, jobs []*workloads.Job) statedLimit {
	if len(s.Parsed().Flavors) > 1 {
		return statedLimit{}
	}
	c := s.Config
	tree := quota.NewTree(c.Queues, c.Cohorts)
	used := lists.Distinct(lists.Map(jobs, func(j *workloads.Job) int32 { return QueueOf(c, j) }))

	// Find the lowest queue or cohort that has all of them.
	holder := used[0]
	for _, queue := range used {
		for holder != quota.None && !isAtOrBelow(tree, queue, holder) {
			holder = tree.Parent(holder)
		}
	}
	if holder == quota.None {
		return statedLimit{}
	}

	limit := statedLimit{AllJobs, mostGPUsOf(tree, holder)}
	if slices.ContainsFunc(used, func(queue int32) bool { return mostGPUsOf(tree, queue) < limit.milli }) {
		return statedLimit{}
	}
	if len(used) == 1 {
		limit.queue = tree.Name(holder)
	}
	return limit
}

// mostGPUsOf returns the milli-GPU that a queue or cohort can use with all that it may borrow.
func mostGPUsOf(tree *quota.Tree, node int32) (milli int64) {
	for flavor := range int32(tree.Flavors()) {
		milli += tree.Potential(node, quota.Of(flavor, int(topology.GPU)))
	}
	return milli
}

// QueueOf returns the position of a job's queue, also if the job names a LocalQueue.
func QueueOf(c *sim.Config, job *workloads.Job) int32 {
	name := ownersIn(c)(job)
	return int32(max(0, slices.IndexFunc(c.Queues, func(q quota.Queue) bool { return q.Name == name })))
}

// ownersIn returns a function that names the queue whose quota a job uses. A job of real Kueue objects names only a LocalQueue.
func ownersIn(c *sim.Config) func(*workloads.Job) string {
	known := map[string]string{} // a log has far more jobs than queues
	return func(job *workloads.Job) string {
		if owner, isKnown := known[job.Queue]; isKnown {
			return owner
		}
		owner := job.Queue
		if local := lists.Find(c.Locals, func(l *quota.LocalQueue) bool { return l.Name == job.Queue }); local != nil {
			owner = local.ClusterQueue
		}
		known[job.Queue] = owner
		return owner
	}
}

func isAtOrBelow(tree *quota.Tree, node, ancestor int32) bool {
	for node != quota.None && node != ancestor {
		node = tree.Parent(node)
	}
	return node == ancestor
}

// typedLimitOf returns the lowest limit of a Slurm account on a GPU type that holds all of some jobs. No queue stands for such a
// limit. site may be nil.
func typedLimitOf(site *file.Slurm, jobs []*workloads.Job) (lowest statedLimit) {
	accounts := file.Or(site, file.Slurm{}).Accounts
	parents := AccountParents(accounts)
	for _, account := range accounts {
		for _, gpuType := range slices.Sorted(maps.Keys(account.GrpTRES.GPUTypes)) {
			escapes := func(j *workloads.Job) bool {
				above := j.Tenant
				for above != "" && above != account.Name {
					above = parents[above]
				}
				return above == "" || !NamesGPUType(j, gpuType)
			}
			milli := int64(account.GrpTRES.GPUTypes[gpuType])
			if !slices.ContainsFunc(jobs, escapes) && (lowest.milli == 0 || milli < lowest.milli) {
				lowest = statedLimit{"account-" + account.Name, milli}
			}
		}
	}
	return lowest
}

// AccountParents maps each account of Slurm but the root to its parent.
func AccountParents(accounts []file.SlurmAccount) map[string]string {
	parents := map[string]string{}
	for _, account := range accounts {
		if account.Name != slurmsite.RootAccount {
			parents[account.Name] = cmp.Or(account.Parent, slurmsite.RootAccount)
		}
	}
	return parents
}

// NamesGPUType reports whether Slurm checks a job against the limits on a type, such as gres/gpu:h100.
func NamesGPUType(j *workloads.Job, gpuType string) bool {
	return strings.EqualFold(cmp.Or(j.Slurm.GPUType, needs.NamedModel(j)), gpuType)
}
