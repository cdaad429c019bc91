package policies

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/policies/internal/podgroup"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// unmapped names the settings of a scenario that a policy of these parts ignores.
func (p parts) unmapped(cfg *sim.Config) []string {
	features := ofKueueAlone
	if p.kueue != nil {
		features = ignoredUnder(p.kueue)
	}
	if p.kueue != nil && p.scheduler != nil {
		features = p.besideGroups(features)
	}
	passesThrough := p.kueue != nil && p.kueue.PassThrough
	if !p.readiness && !passesThrough {
		features = slices.Concat(features, []unmapped.Feature{unmapped.PodsReady, unmapped.ExecutionLimit})
	}
	if p.namespaced && unmapped.ResourceQuotasSuffice(cfg) {
		features = lists.Filter(features, func(f unmapped.Feature) bool { return f.Name != unmapped.Quota.Name })
		features = append(features, unmapped.Cohorts)
	}
	return unmapped.Find(cfg, features...)
}

// groups returns the rules for the jobs that have a PodGroup. Both controllers must be the built-in ones.
func (p parts) groups() podgroup.Options {
	return Options{Kueue: *p.kueue, Scheduler: *p.scheduler, Gangs: p.gangs}.groups()
}

// besideGroups corrects the features that the built-in controllers lack, for the jobs that have a PodGroup.
func (p parts) besideGroups(lacked []unmapped.Feature) (features []unmapped.Feature) {
	rules := p.groups()
	evictsGroups := rules.Victims != podgroup.PodByPod
	for _, f := range lacked {
		switch f.Name {
		case unmapped.RequiredTopology.Name:
			f = unmapped.OfJob(f.Name, func(j *workloads.Job) bool {
				isRequired := func(s workloads.PodSet) bool { return s.Topology.Mode == workloads.TopologyRequired }
				return slices.ContainsFunc(j.PodSets, isRequired) && !rules.KeepsTopology(j)
			})
		case unmapped.WholeGroups.Name:
			f = unmapped.OfJob(f.Name, func(j *workloads.Job) bool {
				isWhole := cmp.Or(podsets.GroupLabel(j, podsets.DisruptionModeLabel), rules.DisruptionMode) == "PodGroup"
				return isWhole && !(evictsGroups && rules.IsGroup(j))
			})
		case unmapped.MinCounts.Name:
			if p.gangs.IsEveryJob { // the count is the minimum of the gang
				continue
			}
		}
		features = append(features, f)
	}

	if p.gangs.RequiredLevel != "" && !rules.Topology {
		features = append(features, unmapped.Feature{Name: "requiredLevel", Used: func(*sim.Config) bool { return true }})
	}
	if p.gangs.IsEveryJob && rules.Victims == podgroup.Replanning {
		features = append(features, unmapped.Budgets)
	}
	return features
}

// ofKueueAlone holds what a user's Admitter is taken to ignore. Only a run shows whether it keeps the quotas.
var ofKueueAlone = []unmapped.Feature{
	unmapped.Flavors, unmapped.StrictFIFO, unmapped.Preemption, unmapped.Weights, unmapped.UsageBased, unmapped.Stopped,
	unmapped.RequiredTopology, unmapped.PreferredTopology, unmapped.Slices, unmapped.MinCounts, unmapped.NotPreemptable,
}

// ignoredUnder returns the features that the built-in controllers lack with these options.
func ignoredUnder(o *kueue.Options) (features []unmapped.Feature) {
	if o.PassThrough {
		features = append(slices.Clone(unmapped.Queues), unmapped.WorkloadPriorities, unmapped.WholeGroups)
	} else {
		features = append(features, budgetsUnderKueue)
		if !o.FairSharing {
			features = append(features, unmapped.Feature{Name: "queue weights (fairSharing is off)", Used: unmapped.Weights.Used})
		}
	}
	version, _ := kueueversion.Lookup(o.Version)
	if o.Topology == nil {
		features = append(features, unmapped.RequiredTopology, unmapped.PreferredTopology, unmapped.Slices)
	} else {
		features = append(features, unmapped.SharedDomain)
	}
	if o.Topology != nil && !version.Has(kueueversion.NodeAffinity) {
		features = append(features, affinityInAssignments)
	}
	partialAdmission, set := o.Gates["PartialAdmission"]
	if o.PassThrough || set && !partialAdmission {
		features = append(features, unmapped.MinCounts)
	}
	return append(features, unmapped.NotPreemptable)
}

// Only kube-scheduler consults disruption budgets. Kueue chooses its victims without them.
var budgetsUnderKueue = unmapped.Feature{Name: "disruption budgets in queue preemption", Used: func(c *sim.Config) bool {
	return unmapped.Budgets.Used(c) && unmapped.Preemption.Used(c)
}}

var affinityInAssignments = unmapped.OfPodSet("node affinity in topology assignments (as this version of Kueue does)",
	func(s *workloads.PodSet) bool { return len(s.NodeAffinity.Required) > 0 })
