package quotagap

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario"
)

// QuotasShouldFollow reports whether a purchase for a scenario needs scale.quotas: proportional, since nobody buys nodes
// that no quota can use. A scenario that scales its cluster keeps its own choice, because the field would change
// today's quotas too. So does one whose quotas already cover its pools, unless they are flavors, whose quota the field
// leaves alone.
func QuotasShouldFollow(s *scenario.Scenario) bool {
	scale := s.Parsed().Scale
	hasChosen := scale.Quotas != "" || cmp.Or(scale.Cluster, 1) != 1 || len(scale.Nodes) > 0
	total, isLimit := scenario.TotalGPUQuota(s.Config)
	exceedsOwned := !isLimit || total > s.OwnedGPUs()
	poolsAreFlavors := len(scenario.PoolsByFlavor(s.Config)) > 0 // a node that is bought cannot use their quota
	coversPools := len(rental.PoolsOf(s.Config)) > 0 && exceedsOwned && !poolsAreFlavors
	return s.StatesLimits() && !hasChosen && !coversPools
}
