package quotas

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// This file finds stated quotas that admit far more jobs than the nodes can run.

// farAbove is the ratio of quota to GPUs from which an answer names it. Spread pods cause timeouts at any quota, so a small surplus
// would get the blame for those.
const farAbove = 1.25

// A grant is the GPU quota of one queue or cohort in one flavor.
type grant struct {
	quota.Quota
	set gpuSet

	isOfCohort, mayBorrow bool
}

// SurplusOf returns the quotas of the cluster, a flavor or a GPU model that exceed their GPUs by the most. It is nil unless
// some are far above them.
func SurplusOf(queues *Queues, cluster *clusters.Cluster) (largest *hardware.QuotaSurplus) {
	supply := newSupply(queues, cluster)
	grants := supply.statedGrants()
	consider := func(set gpuSet, own []grant) {
		surplus := admitted(own)
		surplus.GPUs = float64(supply.left(set)) / topology.Milli
		surplus.GPUModel = set.model
		if set.flavor != nil {
			surplus.Flavor = set.flavor.Name
		}

		isFarAbove := surplus.GPUs > 0 && surplus.QuotaGPUs >= farAbove*surplus.GPUs
		if isFarAbove && (largest == nil || surplus.Excess() > largest.Excess()) {
			largest = &surplus
		}
	}

	// Several flavors can have the same nodes, so the whole cluster counts too.
	if grants != nil {
		consider(gpuSet{}, grants)
	}
	for _, own := range lists.GroupBy(grants, func(g grant) gpuSet { return g.set }) {
		consider(own[0].set, own)
	}
	return largest
}

// statedGrants leaves out the queues that are stopped, and those that have the whole cluster for lack of a quota. It also
// leaves out flavors with a topology, in which Kueue admits only jobs that have nodes.
func (s supply) statedGrants() (grants []grant) {
	add := func(q *quota.Queue, isOfCohort bool) {
		for _, group := range q.Resolved() {
			for _, f := range group.Flavors {
				set := s.setOf(q, f.Flavor)
				hasTopology := set.flavor != nil && set.flavor.TopologyName != ""
				if group.Covers[topology.GPU] && !hasTopology {
					grants = append(grants, grant{f.Quota[topology.GPU], set, isOfCohort, q.Cohort != ""})
				}
			}
		}
	}

	for i := range s.queues.Queues {
		q := &s.queues.Queues[i]
		if !q.Stopped && !s.queues.HasDefault(q.Name) {
			add(q, false)
		}
	}
	for _, cohort := range s.queues.Cohorts {
		add(&quota.Queue{Groups: cohort.Groups}, true)
	}
	return grants
}

// admitted sums the quota that queues can use at once. Their borrowing limits may keep them from that of a cohort.
func admitted(grants []grant) hardware.QuotaSurplus {
	var ofQueues, ofCohorts, borrowable int64
	hasNoLimit := false
	for _, g := range grants {
		if g.isOfCohort {
			ofCohorts += g.Nominal
			continue
		}
		ofQueues += g.Nominal
		if g.mayBorrow {
			borrowable += g.Borrowing.N
			hasNoLimit = hasNoLimit || !g.Borrowing.Set
		}
	}

	if !hasNoLimit {
		ofCohorts = min(ofCohorts, borrowable)
	}
	return hardware.QuotaSurplus{QuotaGPUs: float64(ofQueues+ofCohorts) / topology.Milli, CohortGPUs: float64(ofCohorts) / topology.Milli}
}
