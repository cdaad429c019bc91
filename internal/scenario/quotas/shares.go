package quotas

import (
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// GPUsOf returns the nominal quota of a queue over all flavors, in milli-GPU.
func GPUsOf(q *quota.Queue) (milli int64) {
	for _, g := range q.Resolved() {
		for _, f := range g.Flavors {
			milli += f.Quota[topology.GPU].Nominal
		}
	}
	return milli
}

// checkShares reports whether scale.quotaShares is valid.
func checkShares(queues *Queues, shares map[string]float64, r *stage.Report) bool {
	p, before := decode.At("scale", "quotaShares"), r.Errors.Len()
	if len(queues.Queues) < 2 || len(queues.Flavors) > 1 {
		r.Fail(p, "expected several queues, and at most one flavor")
	}
	for _, name := range slices.Sorted(maps.Keys(shares)) {
		at := slices.Index(queues.Names(), name)
		switch {
		case at < 0:
			r.Fail(p.To(name), "no such queue: expected one of %s", text.ListAndHint(name, queues.Names()))
		case GPUsOf(&queues.Queues[at]) == 0:
			r.Fail(p.To(name), "the queue has no GPU quota to raise: give it one")
		case !(shares[name] > 0 && shares[name] <= 1e9):
			r.Fail(p.To(name), "%v: expected a weight above 0, up to 1e9", shares[name])
		}
	}
	return r.Errors.Len() == before
}

// withoutSurplus rounds some gains, in milli-GPUs, down to whole GPUs if the nearest ones would add up to more than the gains do.
// The quotas would otherwise exceed the cluster.
func withoutSurplus(gains []float64) {
	roundedUpBy := func(gain float64) float64 { return float64(math.Round(gain/topology.Milli)*topology.Milli) - gain }
	surplus := lists.Sum(lists.Map(gains, roundedUpBy))
	for ; surplus > topology.Milli/2; surplus -= topology.Milli {
		excesses := lists.Map(gains, roundedUpBy)
		most := slices.Index(excesses, slices.Max(excesses))
		gains[most] += excesses[most] - topology.Milli
	}
}

// divideGain gives the queues as much more quota in all as proportional growth would, but divided by some weights. Their
// other resources follow their GPUs. A queue with the default quota has the whole of the scaled cluster already.
func divideGain(queues *Queues, shares map[string]float64, r *stage.Report) {
	var gaining []*quota.Queue
	var all, weights float64
	for i := range queues.Queues {
		q := &queues.Queues[i]
		if queues.HasDefault(q.Name) || queues.isFixed(q.Name) {
			continue
		}
		if slices.Contains(queues.onIdleGPUs, i) { // its limit grows in proportion, and takes nothing from the others
			hardware.ScaleAmount(&q.Nominal[topology.GPU], int(topology.GPU), queues.Factor)
			continue
		}
		all += float64(GPUsOf(q))
		weights += shares[q.Name]
		if shares[q.Name] > 0 {
			gaining = append(gaining, q)
		}
	}

	gains := lists.Map(gaining, func(q *quota.Queue) float64 { return all * (queues.Factor - 1) * shares[q.Name] / weights })
	withoutSurplus(gains)
	for i, q := range gaining {
		factor := 1 + gains[i]/float64(max(1, GPUsOf(q)))
		for resource := range q.Nominal {
			hardware.ScaleAmount(&q.Nominal[resource], resource, factor)
		}
		scaleGroups(q.Groups, func(int32) float64 { return factor })
	}
	r.Assume(notice.QuotasFollowCluster, "the added GPUs raise the quota of %s", text.Few(slices.Sorted(maps.Keys(shares)), 5))
}
