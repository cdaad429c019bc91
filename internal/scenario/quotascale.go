package scenario

import (
	"math"
	"regexp"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// scalesQuotas reads scale.quotas.
func (r *resolver) scalesQuotas() bool {
	return enum(r, decode.At("scale", "quotas"), r.Scale.Quotas, []string{"fixed", "proportional"}, false, true)
}

// quotaFactor returns the factor by which scale.quotas changes every quota. Spares bring no quota, as they
// only replace other nodes.
func (r *resolver) quotaFactor() float64 {
	before, after := r.jobNodes.Capacity()[topology.GPU], r.cluster.Capacity()[topology.GPU]
	for _, pool := range r.out.Config.Spares {
		for _, spare := range pool.Spares {
			after -= r.cluster.Nodes[spare].Allocatable[topology.GPU]
		}
	}
	if !r.Scale.GrowsQuotas() || before == 0 {
		return 1
	}
	return float64(after) / float64(before)
}

const quotasFollow = "quotas change in proportion to the cluster's GPUs"

// scaleQuotas gives queues and cohorts the same share of a scaled cluster as of the declared one, if
// scale.quotas asks for that.
func (r *resolver) scaleQuotas() {
	factor, c := r.quotaFactor(), r.out.Config
	if !r.scalesQuotas() || factor == 1 {
		return
	}
	r.assume("quotas-follow-cluster", quotasFollow)
	for _, p := range r.out.Policies {
		if statesAmount.MatchString(p.Params["queues"]) {
			r.warn("policy-quotas-fixed", "scale.quotas does not change the amounts in the parameter queues of %s: set them for the new size", p.Label)
		}
	}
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

// statesAmount finds the keys by which a queue of Volcano or YuniKorn gets an amount of its own.
var statesAmount = regexp.MustCompile(`\b(capability|deserved|guarantee|guaranteed|max)\b`)

// scaledLimits returns the limits of a Slurm account, user or QOS, in which GrpTRES is the quota.
func (r *resolver) scaledLimits(given *file.SlurmLimits) slurmsite.Limits {
	limits, factor := limitsOf(given), r.quotaFactor()
	if factor == 1 || given.GrpTRES == (file.SlurmTRES{}) {
		return limits
	}
	r.assume("quotas-follow-cluster", quotasFollow)
	group := &limits[slurmsite.Group]
	scale := func(amount *int64, resource int) {
		if *amount != slurmsite.Unlimited {
			scaleAmount(amount, resource, factor)
		}
	}
	scale(&group[slurmsite.GPU], int(topology.GPU))
	scale(&group[slurmsite.CPU], int(topology.CPU))
	scale(&group[slurmsite.Memory], int(topology.Memory))
	scale(&group[slurmsite.Nodes], extendedResource)
	return limits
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
