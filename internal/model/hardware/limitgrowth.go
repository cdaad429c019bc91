package hardware

import (
	"math"

	"github.com/gangplan/gangplan/topology"
)

// LimitGrowth says how the amounts in the queues of Volcano and YuniKorn follow a cluster of another size. Those amounts are
// parameters of the policy, and stay there as the site has stated them.
type LimitGrowth struct {
	Factor  float64            // of the cluster's GPUs
	ByQueue map[string]float64 // in place of Factor, for the queues of the scenario that follow one GPU model
}

// FactorsOf returns the factors of a queue's shares, such as its guarantee, and of its hard limit. g may be nil.
func (g *LimitGrowth) FactorsOf(queue string) (ofShares, ofLimit float64) {
	if g == nil {
		return 1, 1
	}
	factor, hasOwn := g.ByQueue[queue]
	if !hasOwn {
		factor = g.Factor
	}
	return factor, max(1, factor) // a lower capability or max could strand jobs that fit the nodes
}

// ScaleAmount keeps whole GPUs whole, since no job could use the fraction.
func ScaleAmount(amount *int64, resource int, factor float64) {
	unit := int64(1)
	if resource == int(topology.GPU) && *amount%topology.Milli == 0 {
		unit = topology.Milli
	}
	const most = 1 << 62 // an amount that stands for no limit must not overflow
	units := math.Round(float64(*amount/unit) * factor)
	*amount = int64(min(units, float64(most/unit))) * unit
}
