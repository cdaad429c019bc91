package podsets

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

const tierPrefix = "topology.volcano.sh/tier-"

// TierLabel returns the topology key that stands for a tier of Volcano's HyperNodes.
func TierLabel(tier int32) string { return tierPrefix + strconv.Itoa(int(tier)) }

// TierOf returns the tier that a TierLabel stands for, and whether the label is one.
func TierOf(label string) (int, bool) {
	number, found := strings.CutPrefix(label, tierPrefix)
	if !found {
		return 0, false
	}
	tier, err := strconv.Atoi(number)
	return tier, err == nil && tier >= 0
}

// NameTier replaces a TierLabel in a request with the highest level within that tier. levels end
// with the host, and labels maps topology keys to them. If no key is a TierLabel, the level above
// the host is tier 1. A tier above all levels allows the whole cluster.
func NameTier(t *workloads.TopologyRequest, levels []string, labels map[string]string) {
	allowed, ok := TierOf(t.Level)
	if !ok || len(levels) == 0 {
		return
	}
	tiers := make([]int, len(levels))
	for i := range tiers {
		tiers[i] = len(levels) - 1 - i
	}
	for _, label := range slices.Sorted(maps.Keys(labels)) {
		if tier, ok := TierOf(label); ok && slices.Contains(levels[:len(levels)-1], labels[label]) {
			tiers[slices.Index(levels, labels[label])] = tier
		}
	}
	t.Level = levels[slices.IndexFunc(tiers, func(tier int) bool { return tier <= allowed })]
	if allowed > tiers[0] {
		t.Mode = workloads.TopologyPreferred
	}
}
