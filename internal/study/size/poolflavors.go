package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// closingFlavors returns the paths and values that take the GPU quota from the flavors whose pools are all given up.
// Kueue would admit jobs to them, which never get a node.
func (c *catalogue) closingFlavors(choice *Choice) (pairs []string) {
	kept := slices.Clone(choice.Pools)
	for _, p := range c.pools { // bought nodes of a model that is only rented today may be of its flavor
		isOfModel := func(l Lot) bool { return l.GPUModel == p.model }
		if !slices.Contains(c.models, p.model) && slices.ContainsFunc(choice.Owned.Bought(), isOfModel) {
			kept = append(kept, p.Name)
		}
	}
	isKept := func(pool string) bool { return slices.Contains(kept, pool) }
	closeIn := func(owner string, groups []file.ResourceGroup) {
		for g, group := range groups {
			for k, flavor := range group.Flavors {
				pools := c.flavorPools[flavor.Name]
				if pools == nil || flavor.Quota.GPU == nil || slices.ContainsFunc(pools, isKept) {
					continue
				}
				path := fmt.Sprintf("%s.resourceGroups[%d].flavors[%d]", owner, g, k)
				pairs = append(pairs, path+".quota.gpu", "0", path+".lendingLimit", "null")
			}
		}
	}
	for i, q := range c.file.Queues {
		closeIn(fmt.Sprintf("queues[%d]", i), q.ResourceGroups)
	}
	for i, cohort := range c.file.Cohorts {
		closeIn(fmt.Sprintf("cohorts[%d]", i), cohort.ResourceGroups)
	}
	return pairs
}
