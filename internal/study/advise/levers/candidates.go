package levers

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Candidate is a change that an administrator can make to some schedulers.
type Candidate struct {
	name     string
	policies []string // the schedulers that have it
	Needs    []string // candidates that are made with it, unless they are in place already

	// Edit returns the change for one setup. It returns nil if the change is in place, or can have no effect.
	Edit func(s *Setup) *Edit
}

var (
	// KueuePolicies are the policies that model Kueue.
	KueuePolicies = []string{"gang", "gang-topology"}
	kubeScheduler = []string{"per-pod", "gang", "gang-topology", "coscheduling", "native-gang"}
	mayGetKueue   = []string{"per-pod", "gang", "gang-topology"}
	perPod        = []string{"per-pod"}
	nativeGang    = []string{"native-gang"}
	volcano       = []string{"volcano"}
	yunikorn      = []string{"yunikorn"}
	backfill      = []string{"backfill"}
	slurm         = []string{"slurm"}
)

// The names of the levers that the choice treats in a way of their own.
const (
	Packing       = "packing"
	NativeGangs   = metrics.NativeGangsChange
	GangAdmission = "gang-admission"
	Topology      = "topology"
	Locality      = "locality"
)

// candidates is in the order that breaks ties: a change that asks less of a site comes first.
var candidates = []Candidate{
	{"packing", kubeScheduler, nil, packWithKubeScheduler},
	{"packing", volcano, nil, packWithVolcano},
	{"packing", yunikorn, nil, packWithYuniKorn},

	{NativeGangs, perPod, nil, useNativeGangs},

	{"gang-admission", mayGetKueue, nil, installKueue},
	{"gang-admission", volcano, nil, addVolcanoGangs},
	{"gang-admission", yunikorn, nil, addTaskGroups},

	{"topology", mayGetKueue, []string{"gang-admission"}, enableTAS},
	{"topology", nativeGang, nil, requireDomain},
	{"topology", backfill, nil, useTopologyTree},
	{"topology", slurm, nil, useSiteTopology},

	{"locality", mayGetKueue, []string{"gang-admission", "topology"}, preferTopology},
	{"locality", volcano, nil, preferHyperNodes},

	{"strategy", KueuePolicies, nil, switchQueueingStrategy},
	{"strategy", volcano, nil, useCapacityPlugin},
	{"strategy", yunikorn, nil, switchReservations},
	{"strategy", slurm, nil, useSiteBackfill},

	{"backfill-window", slurm, nil, widenBackfill},

	{"fair-share", backfill, nil, switchFairShare},
	{"fair-share", slurm, nil, switchSiteFairShare},

	{"borrowing", mayGetKueue, []string{"gang-admission"}, borrowWithKueue},
	{"borrowing", nativeGang, nil, borrowBesideNativeGangs},
	{"borrowing", volcano, nil, borrowWithVolcano},
	{"borrowing", yunikorn, nil, borrowWithYuniKorn},
	{"borrowing", backfill, nil, shareQueueLimits},
	{"borrowing", slurm, nil, removeGroupLimits},

	{metrics.QuotasChange, slices.Concat(mayGetKueue, nativeGang, volcano, yunikorn, backfill, slurm), nil, raiseQuotas},

	{metrics.UserLimitsChange, slices.Concat(kubeScheduler, volcano, yunikorn, backfill, slurm), nil, raiseUserLimits},

	{"reclaim", mayGetKueue, []string{"gang-admission", "borrowing"}, reclaimWithKueue},
	{"reclaim", volcano, []string{"borrowing"}, reclaimWithVolcano},
	{"reclaim", yunikorn, []string{"borrowing"}, reclaimWithYuniKorn},

	{"timeout", KueuePolicies, nil, shortenReadinessTimeout},
	{"timeout", yunikorn, nil, shortenPlaceholderTimeout},

	{"longer-timeout", KueuePolicies, nil, lengthenReadinessTimeout},
}

// Names returns the names of the candidates, in the order that breaks ties.
func Names() []string {
	names := lists.Map(candidates, func(c Candidate) string { return c.name })
	return slices.Compact(names)
}

// CheckNames fails on a value of some flag that names no candidate.
func CheckNames(flag string, given []string) error {
	for _, name := range given {
		if names := Names(); !slices.Contains(names, name) {
			return fmt.Errorf("%s %q: expected some of %s", flag, name, text.ListAndHint(name, names))
		}
	}
	return nil
}

// LookUp returns the candidate of a name for a policy, or nil.
func LookUp(name, policy string) *Candidate {
	return lists.Find(candidates, func(c *Candidate) bool { return c.name == name && slices.Contains(c.policies, policy) })
}
