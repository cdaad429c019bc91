package scenario

import (
	"math"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// scalesQuotas reads scale.quotas.
func (r *resolver) scalesQuotas() bool {
	return enum(r, at("scale", "quotas"), r.Scale.Quotas, []string{"fixed", "proportional"}, false, true)
}

// scaleQuotas gives queues and cohorts the same share of a scaled cluster as of the declared one, if
// scale.quotas asks for that.
func (r *resolver) scaleQuotas() {
	before, after := r.jobNodes.Capacity()[topology.GPU], r.cluster.Capacity()[topology.GPU]
	if !r.scalesQuotas() || before == after || before == 0 {
		return
	}
	r.assume("quotas change in proportion to the cluster's GPUs")
	factor, c := float64(after)/float64(before), r.out.Config
	for i := range c.Queues {
		if r.Queues[i].Quota == nil && r.Queues[i].ResourceGroups == nil {
			continue // it has the whole of the scaled cluster already
		}
		for resource := range c.Queues[i].Nominal {
			scaleAmount(&c.Queues[i].Nominal[resource], resource, factor)
		}
		scaleGroups(c.Queues[i].Groups, factor)
	}
	for i := range c.Cohorts {
		scaleGroups(c.Cohorts[i].Groups, factor)
	}
}

// extendedResource stands for any resource beyond those of topology.Resource.
const extendedResource = quota.Resources

func scaleGroups(groups []quota.Group, factor float64) {
	scale := func(q *quota.Quota, resource int) {
		for _, amount := range []*int64{&q.Nominal, &q.Borrowing.N, &q.Lending.N} {
			scaleAmount(amount, resource, factor)
		}
	}
	for _, g := range groups {
		for f := range g.Flavors {
			for resource := range g.Flavors[f].Quota {
				scale(&g.Flavors[f].Quota[resource], resource)
			}
		}
		for _, extended := range g.Extended {
			for f := range extended.Quota {
				scale(&extended.Quota[f], extendedResource)
			}
		}
	}
}

// scaleAmount keeps whole GPUs whole, since no job could use the fraction.
func scaleAmount(amount *int64, resource int, factor float64) {
	unit := int64(1)
	if resource == int(topology.GPU) && *amount%topology.Milli == 0 {
		unit = topology.Milli
	}
	const most = 1 << 62 // an amount that stands for no limit must not overflow
	units := math.Round(float64(*amount/unit) * factor)
	*amount = int64(min(units, float64(most/unit))) * unit
}
