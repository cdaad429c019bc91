package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

// SpelledOut returns all parameters of a policy. A default that leaves the choice to the queues, the jobs, the
// cluster or a version becomes the value that it stands for in this scenario, if that is a single one.
func (s *Scenario) SpelledOut(c PolicyChoice) map[string]string {
	params := c.Declaration.Complete(c.Params)
	spell := func(name, deferring, value string, applies bool) {
		if given, has := params[name]; has && given == deferring && applies {
			params[name] = value
		}
	}
	// For each parameter, the first line that applies decides.
	spell("strategy", "queue", "BestEffortFIFO", !s.hasStrategy(quota.StrictFIFO))
	spell("strategy", "queue", "StrictFIFO", !s.hasStrategy(quota.BestEffortFIFO))
	spell("backoff", "version", "late", params["kubernetes"] == "1.32")
	spell("backoff", "version", "early", true)
	spell("balance", "version", "change", params["kubernetes"] >= "1.36")
	spell("balance", "version", "outcome", true)
	if !c.HasTopology() {
		return params
	}

	version, _ := kueueversion.Lookup(params["version"])
	cluster := s.Config.Cluster
	spell("mode", "preferred-for-gangs", "preferred", !s.hasLonePod())
	spell("placement", "kueue", "BestFit", slices.Contains([]string{"preferred", "required"}, params["mode"]) && !s.hasUnconstrainedJob())
	spell("replacement", "default", "fail-fast", version.Has(kueueversion.NodeReplacement))
	spell("replacement", "default", "none", true)
	spell("leaf", "", cluster.Levels[cluster.HostLevel()], true)
	spell("level", "", cluster.Levels[max(0, cluster.Level(params["leaf"])-1)], true)
	return params
}

func (s *Scenario) hasStrategy(strategy quota.Strategy) bool {
	return slices.ContainsFunc(s.Config.Queues, func(q quota.Queue) bool { return q.Strategy == strategy })
}

func (s *Scenario) hasUnconstrainedJob() bool {
	isUnconstrained := func(set workloads.PodSet) bool { return set.Topology.Mode == workloads.TopologyUnconstrained }
	for job := range s.Config.DistinctTemplates() {
		if slices.ContainsFunc(job.PodSets, isUnconstrained) {
			return true
		}
	}
	return false
}

// hasLonePod reports whether some job has one pod, and no topology request of its own.
func (s *Scenario) hasLonePod() bool {
	for job := range s.Config.DistinctTemplates() {
		if sets := job.PodSets; len(sets) == 1 && sets[0].Count == 1 && sets[0].Topology.Mode == workloads.TopologyNone {
			return true
		}
	}
	return false
}

// withoutDefaultWeights returns a copy of some queues or cohorts in which a weight of 1 is unset.
func withoutDefaultWeights[T any](list []T, weight func(*T) *quota.Limit) []T {
	list = slices.Clone(list)
	for i := range list {
		if w := weight(&list[i]); *w == quotas.WeightOf(new(1.0)) {
			*w = quota.Limit{}
		}
	}
	return list
}
