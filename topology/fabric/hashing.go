package fabric

import (
	"math"
	"math/bits"
)

// The arithmetic of hashed routes counts crossings in 2^-grainBits.
const (
	grainBits = 20
	grainOne  = 1 << grainBits

	// loadBits is the scale of a load, which is a kappa times a duty cycle.
	loadBits = kappaBits + 32

	maxLinks = 1 << 20

	// hashedDutyStep is the step to which duty cycles are rounded up on a fabric with hashed routes. Nearly all jobs there slow one
	// another, so the solver would spend most of a run on digits that are far below the error of the model.
	hashedDutyStep = fullDuty >> 10
)

// grain says how coarsely a gang's flows are spread over the links of one uplink. The zero value spreads them evenly, as adaptive
// routes do.
type grain struct {
	flow  uint32 // the part of a crossing that one flow carries, in 2^-grainBits
	links uint32
}

// grainOf returns the grain of a number of flows for each crossing. It is even if there are no such flows, or if there is only one link.
func grainOf(flows int64, links uint32) grain {
	if flows == 0 || links <= 1 {
		return grain{}
	}
	return grain{flow: uint32(grainOne / flows), links: links}
}

// busiest takes the load K of an uplink, and returns the load K' that all its links would have together if each were as busy as the
// busiest is expected to be. Both are in 2^-loadBits crossings. The package's doc has the formula.
//
// A product and a square root are rounded alike on all processors, and rounding keeps the result monotone in K.
func (g grain) busiest(load uint64) uint64 {
	if g.flow == 0 {
		return load
	}
	const shift = loadBits - grainBits
	crossings, flow := int64(load>>shift), int64(g.flow)

	unsplit := int64(g.links-1) * flow
	spread := int64(math.Sqrt(float64(unsplit) * float64(max(0, crossings-flow))))
	added := unsplit + int64(bits.Len32(g.links))*spread/3
	if crossings+added >= 1<<(64-shift) {
		return math.MaxUint64
	}
	return load + uint64(added)<<shift
}

// nsPerByte returns the time for which the crossings of one gang occupy an uplink of some GB/s. kappa is in 1/kappaOne.
func (g grain) nsPerByte(kappa int32, uplink float64) float64 {
	return float64(g.busiest(uint64(kappa)*fullDuty)) / (1 << loadBits) / uplink
}

// linksOf returns the parallel links of an uplink that is built for some hosts. Each is as fast as a NIC, unless the level counts them.
func (f *Fabric) linksOf(level int32, hosts int64) uint32 {
	l := &f.levels[level]
	if l.Links > 0 {
		return uint32(min(l.Links, maxLinks))
	}
	links := math.Round(float64(hosts) * float64(f.profile.NICs) / l.Oversubscription)
	return uint32(min(max(links, 1), maxLinks))
}

// flowsOf returns the hashed flows into which one crossing of a gang is divided, or 0 if its traffic spreads evenly. An all-to-all
// does, because it has a flow for each pair of ranks. sh must have its NICs.
//
// The profile gives the flows of a whole host. A ring that leaves an NVL72 rack has those of all its hosts there, and groups
// that share a host divide its flows. A gang that uses a part of a host still opens all of them.
func (f *Fabric) flowsOf(t *Traffic, sh *shape) int64 {
	if f.profile.Flows == 0 || t.Collective == AllToAll {
		return 0
	}
	hosts := sh.nics / float64(float64(f.profile.NICs)*f.nic)
	if t.Group == 0 {
		hosts = max(1, hosts)
	}
	flows := math.Round(float64(f.profile.Flows) * hosts)
	return int64(min(max(flows, 1), grainOne))
}
