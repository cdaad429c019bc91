package unmapped

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// Feature is a setting that only some schedulers honour.
type Feature struct {
	Name string // completes "policy P ignores ..."
	Used func(*sim.Config) bool
}

// Find returns the names of the features that a configuration uses.
func Find(cfg *sim.Config, features ...Feature) (names []string) {
	for _, f := range features {
		if f.Used(cfg) {
			names = append(names, f.Name)
		}
	}
	return names
}

// The features that several schedulers lack.
var (
	Quota      = Feature{"queue quotas", quotaBinds}
	Flavors    = Feature{"resource flavors", func(c *sim.Config) bool { return len(c.Flavors) > 0 }}
	PodsReady  = Feature{"waitForPodsReady", func(c *sim.Config) bool { return c.PodsReady.Enabled }}
	Budgets    = Feature{"disruption budgets", func(c *sim.Config) bool { return len(c.Budgets) > 0 }}
	StrictFIFO = OfQueue("StrictFIFO", func(q *quota.Queue) bool { return q.Strategy == quota.StrictFIFO })
	Preemption = OfQueue("queue preemption", func(q *quota.Queue) bool { return q.Preemption != quota.Preemption{} })
	Weights    = OfQueue("queue weights", func(q *quota.Queue) bool { return q.Weight.Set })
	UsageBased = OfQueue("admission fair sharing", func(q *quota.Queue) bool { return q.UsageBased })

	ExecutionLimit   = OfJob("maximum execution times", func(j *workloads.Job) bool { return j.AdmittedLimit > 0 })
	PodTerms         = OfJob("pod affinity and spread", hasOwnTerms)
	RequiredTopology = OfPodSet(notice.RequiredTopology, func(s *workloads.PodSet) bool {
		return s.Topology.Mode == workloads.TopologyRequired
	})
	PreferredTopology = OfPodSet("preferred topology", func(s *workloads.PodSet) bool {
		return s.Topology.Mode == workloads.TopologyPreferred
	})
	MinCounts = OfPodSet("minimum pod counts", func(s *workloads.PodSet) bool {
		return s.MinCount > 0 && s.MinCount < s.Count
	})
	WorkloadPriorities = OfJob("Workload priorities (pod priorities apply)", func(j *workloads.Job) bool {
		return j.PriorityOfPods() != j.Priority
	})
	Slices = OfPodSet("topology slices and groups", func(s *workloads.PodSet) bool {
		return s.Topology.Slices[0].Size > 0 || s.Topology.Group != ""
	})
)

// WholeGroups is a setting of Kubernetes' own PodGroup, which only its scheduler reads.
var WholeGroups = OfJob("disruptionMode PodGroup", func(j *workloads.Job) bool {
	return podsets.GroupLabel(j, podsets.DisruptionModeLabel) == "PodGroup"
})

// SharedDomain is Volcano's mode hard on a job with several PodSets. Kueue finds a domain for each PodSet alone.
var SharedDomain = OfJob(notice.SharedDomain, func(j *workloads.Job) bool {
	isGrouped := func(s *workloads.PodSet) bool { return s.Topology.Group != "" }
	return podsets.GroupLabel(j, podsets.SharedDomainLabel) == "on" && !some(j.PodSets, isGrouped)
})

// NotPreemptable is Volcano's protection of pods, which the other schedulers do not read.
var NotPreemptable = OfPodSet("preemptable: false", func(s *workloads.PodSet) bool { return s.NotPreemptable })

// Stopped is the stopPolicy of a ClusterQueue or LocalQueue.
var Stopped = Feature{"stopped queues", func(c *sim.Config) bool {
	return some(c.Queues, func(q *quota.Queue) bool { return q.Stopped }) ||
		some(c.Locals, func(q *quota.LocalQueue) bool { return q.Stopped })
}}

// Queues holds the features that a scheduler without queues lacks.
var Queues = []Feature{Quota, Flavors, StrictFIFO, Preemption, Weights, UsageBased, Stopped, PodsReady, ExecutionLimit}

// hasOwnTerms leaves out the anti-affinity that a scenario derives from OnePodPerNode. A policy without
// terms obeys that field through the engine's counts.
func hasOwnTerms(j *workloads.Job) bool {
	if !j.OnePodPerNode || !j.HasTerms() {
		return j.HasTerms()
	}
	isOwn := func(s *workloads.PodSet) bool {
		return s.Terms != nil && (len(s.Terms.AntiAffinity) != 1 || s.Terms.Affinity != nil || s.Terms.Spread != nil)
	}
	return len(j.Affinity)+len(j.AntiAffinity)+len(j.Spread) > 0 || some(j.PodSets, isOwn)
}

// OfQueue returns a feature that is used if any queue uses it.
func OfQueue(name string, uses func(*quota.Queue) bool) Feature {
	return Feature{name, func(c *sim.Config) bool { return some(c.Queues, uses) }}
}

// OfJob returns a feature that is used if any job uses it.
func OfJob(name string, uses func(*workloads.Job) bool) Feature {
	return Feature{name, func(c *sim.Config) bool { return someJob(c, uses) }}
}

// OfPodSet returns a feature that is used if any PodSet uses it.
func OfPodSet(name string, uses func(*workloads.PodSet) bool) Feature {
	return OfJob(name, func(j *workloads.Job) bool { return some(j.PodSets, uses) })
}

func someJob(c *sim.Config, f func(template *workloads.Job) bool) bool {
	for j := range c.DistinctTemplates() {
		if f(j) {
			return true
		}
	}
	return false
}

func some[T any](list []T, f func(*T) bool) bool { return lists.Find(list, f) != nil }

// Cohorts is what ResourceQuotas lack: each lets its queue use all that it could borrow, whatever the others use.
var Cohorts = OfQueue("the shares of queues in a cohort", func(q *quota.Queue) bool { return q.Cohort != "" })

// ResourceQuotasSuffice reports whether the engine's ResourceQuotas stand for the queues' quotas. They limit no extended resource.
func ResourceQuotasSuffice(c *sim.Config) bool {
	limitsExtended := func(q *quota.Queue) bool {
		return some(q.Resolved(), func(g *quota.Group) bool { return len(g.Extended) > 0 })
	}
	return len(c.ResourceQuotas) > 0 && !some(c.Queues, limitsExtended)
}

// quotaBinds reports whether a queue has less than the cluster. The default queue has all of it.
func quotaBinds(c *sim.Config) bool {
	capacity := hardware.NewService(c.Cluster, c.Spares).Total()
	return some(c.Queues, func(q *quota.Queue) bool {
		return slices.ContainsFunc(q.Resolved(), func(g quota.Group) bool {
			for r, covered := range g.Covers {
				var nominal int64
				for _, f := range g.Flavors {
					nominal += f.Quota[r].Nominal
				}
				if covered && nominal < capacity[r] {
					return true
				}
			}
			return len(g.Extended) > 0
		})
	})
}
