package volcano

import (
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/batch"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const defaultTiers = "priority, gang, conformance; " +
	"overcommit, drf, predicates, proportion, nodeorder, network-topology-aware(onlyIfRequested=true)"

// Declaration returns the policy volcano, for policies.Register.
func Declaration() policies.Declaration {
	return policies.Declaration{
		Name: "volcano",
		Doc:  "Volcano 1.15.1: a gang is bound only if all of it fits; queues share the cluster by weight",
		Params: []policies.Param{
			{Name: "actions", Default: "enqueue, allocate, backfill", Syntax: "ACTION, ...",
				Packing:  clauses.Packing{Form: clauses.Names},
				Validate: batch.Validator(parseActions), Doc: "the actions of a session; also preempt and reclaim"},
			{Name: "tiers", Syntax: "PLUGIN(KEY=VALUE ...), ...; ...", Packing: clauses.Packing{Form: clauses.Tiers, Empty: defaultTiers},
				Validate: batch.Validator(parseTiers),
				Doc: "plugins, with a semicolon between tiers; by default Volcano's, " +
					"and network-topology-aware if a job requests a topology"},
			{Name: "queues", Syntax: "QUEUE(KEY=VALUE ...), ...", Packing: clauses.Packing{Form: clauses.Queues},
				Validate: batch.Validator(parseQueues),
				Doc:      "Volcano's settings of queues, instead of those derived from their quota"},
			{Name: "mode", Values: []string{"none", "soft", "hard"}, Default: "none",
				Doc: "network topology mode of jobs that request none"},
			{Name: "level", Level: true, Doc: "highest level of mode hard; by default the one above the host"},
			{Name: "period", Syntax: "DURATION", Validate: batch.Validator(parsePeriod),
				Doc: "time between sessions; by default 1s, or 0s if scheduling cycles take no time"},
		},
		Build: func(s policies.Settings) sim.Policy {
			sched := &scheduler{settings: s}
			return sim.Policy{Admitter: admitter{sched}, Binder: binder{sched}, NoGangs: !newConfig(s).gang}
		},
		Unmapped: unmappedSettings,
		Assumes:  assumptions,
		Pack:     pack,
	}
}

func unmappedSettings(s policies.Settings, cfg *sim.Config) []string {
	c := newConfig(s)
	features := slices.Clone(batch.Unmapped)
	if c.sharing == "" {
		features = append(features, unmapped.Quota)
	}
	if !c.network.enabled {
		features = append(features, unmapped.RequiredTopology, unmapped.PreferredTopology,
			unmapped.Feature{Name: "its parameter mode (tiers lacks network-topology-aware)",
				Used: func(*sim.Config) bool { return s.Get("mode") != "none" }})
	}
	names := unmapped.Find(cfg, features...)
	if unmapped.Preemption.Used(cfg) {
		names = append(names, "queue preemption (its parameter actions decides)")
	}
	tree, capacity := quota.NewTree(cfg.Queues, cfg.Cohorts), cfg.Cluster.Capacity()
	for n := range int32(tree.Nodes()) {
		limits := batch.QuotaOf(tree, n).Max
		if int(n) >= tree.Len() && batch.Exceeds(&topology.Resources{}, &capacity, &limits) {
			names = append(names, "the combined limit of a cohort")
		} else if l := limits[topology.Pods]; l.Set && l.N < capacity[topology.Pods] {
			names = append(names, "pod quotas")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.queueSpecs)) {
		if !slices.ContainsFunc(cfg.Queues, func(q quota.Queue) bool { return q.Name == name }) {
			names = append(names, fmt.Sprintf("the settings of %q (no such queue)", name))
		}
	}
	return slices.Compact(names)
}

func assumptions(_ policies.Settings, cfg *sim.Config) []string {
	for j := range cfg.Templates() {
		if len(j.PodSets) > 1 && slices.ContainsFunc(j.PodSets, requestsTopology) {
			return []string{"the topology request of a PodSet applies to its whole job"}
		}
	}
	return nil
}

func requestsTopology(s workloads.PodSet) bool {
	return s.Topology.Mode == workloads.TopologyRequired ||
		s.Topology.Mode == workloads.TopologyPreferred
}
