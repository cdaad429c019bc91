package advise

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A candidate is a change that an administrator can make to some schedulers.
type candidate struct {
	name     string
	policies []string
	needs    []string // candidates that are made with it, unless they are in place already

	// edit returns nil if the change is in place, or can have no effect.
	edit func(s *setup) *edit
}

var (
	kueue         = []string{"gang", "gang-topology"}
	kubeScheduler = []string{"per-pod", "gang", "gang-topology", "coscheduling", "native-gang"}
	mayGetKueue   = []string{"per-pod", "gang", "gang-topology"}
	nativeGang    = []string{"native-gang"}
	volcano       = []string{"volcano"}
	yunikorn      = []string{"yunikorn"}
	backfill      = []string{"backfill"}
	slurm         = []string{"slurm"}
)

// The levers that the choice treats in a way of their own.
const (
	packingLever  = "packing"
	gangLever     = "gang-admission"
	topologyLever = "topology"
	localityLever = "locality"
)

// candidates is in the order that breaks ties: a change that asks less of a site comes first.
var candidates = []candidate{
	{"packing", kubeScheduler, nil, packWithKubeScheduler},
	{"packing", volcano, nil, packWithVolcano},
	{"packing", yunikorn, nil, packWithYuniKorn},

	{"gang-admission", mayGetKueue, nil, admitWithKueue},
	{"gang-admission", volcano, nil, addVolcanoGangs},
	{"gang-admission", yunikorn, nil, addTaskGroups},

	{"topology", mayGetKueue, []string{"gang-admission"}, enableTAS},
	{"topology", nativeGang, nil, requireDomain},
	{"topology", backfill, nil, useTopologyTree},
	{"topology", slurm, nil, useSiteTopology},

	{"locality", mayGetKueue, []string{"gang-admission", "topology"}, preferTopology},
	{"locality", volcano, nil, preferHyperNodes},

	{"strategy", kueue, nil, switchQueueingStrategy},
	{"strategy", volcano, nil, useCapacityPlugin},
	{"strategy", yunikorn, nil, switchReservations},
	{"strategy", slurm, nil, useSiteBackfill},

	{"backfill-window", slurm, nil, widenBackfill},

	{"fair-share", backfill, nil, switchFairShare},
	{"fair-share", slurm, nil, switchSiteFairShare},

	{"borrowing", mayGetKueue, []string{"gang-admission"}, borrowWithKueue},
	{"borrowing", volcano, nil, borrowWithVolcano},
	{"borrowing", yunikorn, nil, borrowWithYuniKorn},
	{"borrowing", backfill, nil, shareQueueLimits},
	{"borrowing", slurm, nil, removeGroupLimits},

	{metrics.QuotasChange, slices.Concat(mayGetKueue, volcano, yunikorn, backfill, slurm), nil, raiseQuotas},

	{"user-limits", slurm, nil, doubleUserLimits},

	{"reclaim", mayGetKueue, []string{"gang-admission", "borrowing"}, reclaimWithKueue},
	{"reclaim", volcano, []string{"borrowing"}, reclaimWithVolcano},
	{"reclaim", yunikorn, []string{"borrowing"}, reclaimWithYuniKorn},

	{"timeout", kueue, nil, shortenReadinessTimeout},
	{"timeout", yunikorn, nil, shortenPlaceholderTimeout},

	{"longer-timeout", kueue, nil, lengthenReadinessTimeout},
}

// Names returns the names of the candidates, in the order that breaks ties.
func Names() []string {
	names := lists.Map(candidates, func(c candidate) string { return c.name })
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

// lookUp returns the candidate of a name for a policy, or nil.
func lookUp(name, policy string) *candidate {
	return lists.Find(candidates, func(c *candidate) bool { return c.name == name && slices.Contains(c.policies, policy) })
}
