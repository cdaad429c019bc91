package policies

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// unmapped names the settings of a scenario that the built-in controllers ignore with these options.
func (o *Options) unmapped(cfg *sim.Config) []string {
	var features []unmapped.Feature
	if o.Kueue.PassThrough {
		features = append(slices.Clone(unmapped.Queues), unmapped.WorkloadPriorities, unmapped.WholeGroups)
	} else {
		features = append(features, budgetsUnderKueue)
		if !o.Kueue.FairSharing {
			features = append(features, unmapped.Feature{Name: "queue weights (fairSharing is off)", Used: unmapped.Weights.Used})
		}
	}
	version, _ := kueueversion.Lookup(o.Kueue.Version)
	if o.Kueue.Topology == nil {
		features = append(features, unmapped.RequiredTopology, unmapped.PreferredTopology, unmapped.Slices)
	} else if !version.Has(kueueversion.NodeAffinity) {
		features = append(features, affinityInAssignments)
	}
	partialAdmission, set := o.Kueue.Gates["PartialAdmission"]
	if o.Kueue.PassThrough || set && !partialAdmission {
		features = append(features, unmapped.MinCounts)
	}
	return unmapped.Find(cfg, append(features, unmapped.NotPreemptable)...)
}

// Only kube-scheduler consults disruption budgets. Kueue chooses its victims without them.
var budgetsUnderKueue = unmapped.Feature{Name: "disruption budgets in queue preemption", Used: func(c *sim.Config) bool {
	return unmapped.Budgets.Used(c) && unmapped.Preemption.Used(c)
}}

var affinityInAssignments = unmapped.OfPodSet("node affinity in topology assignments (as this version of Kueue does)",
	func(s *workloads.PodSet) bool { return len(s.NodeAffinity.Required) > 0 })
