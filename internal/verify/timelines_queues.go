package verify

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// convertKueue converts ClusterQueues, cohorts and flavors. Without Kueue the default queue
// applies.
func (s *timelineScenario) convertKueue(f *file.File) error {
	if s.Kueue == nil {
		return nil
	}
	f.Kueue = "v0.17.0"
	for _, flavor := range s.Kueue.Flavors {
		f.Flavors = append(f.Flavors, file.Flavor{Name: flavor.Name, NodeLabels: flavor.NodeLabels})
	}
	if len(f.Flavors) == 1 && f.Flavors[0].NodeLabels == nil {
		f.Flavors = nil // the flavor matches every node
	}
	for i := range s.Kueue.Queues {
		q, err := s.Kueue.Queues[i].convert(f.Flavors)
		if err != nil {
			return err
		}
		f.Queues = append(f.Queues, *q)
	}
	for i := range s.Kueue.Cohorts {
		c := &s.Kueue.Cohorts[i]
		nominal, borrowing, lending := c.quotas()
		f.Cohorts = append(f.Cohorts, file.Cohort{Name: c.Name, Parent: c.Parent, Quota: nominal,
			BorrowingLimit: borrowing, LendingLimit: lending, FairWeight: weightOf(c.FairWeight, c.FairSharing)})
	}
	return nil
}

func weightOf(weight *float64, sharing *timelineWeight) *float64 {
	if weight == nil && sharing != nil {
		return sharing.Weight
	}
	return weight
}

func (q *timelineQueue) convert(flavors []file.Flavor) (*file.Queue, error) {
	out := &file.Queue{Name: q.Name, Strategy: cmp.Or(q.Strategy, q.QueueingName), Cohort: q.Cohort, FairWeight: weightOf(q.FairWeight, q.FairSharing)}
	if len(q.Quota) != max(1, len(flavors)) {
		return nil, cannot("queue %s: flavors with quota: got %d, expected %d", q.Name, len(q.Quota), max(1, len(flavors)))
	}
	if flavors == nil {
		for _, quota := range q.Quota {
			out.Quota, out.BorrowingLimit, out.LendingLimit = quota.quotas(q.Borrowing, q.Lending)
		}
	} else {
		group := file.ResourceGroup{}
		for _, flavor := range flavors {
			quota := q.Quota[flavor.Name]
			nominal, borrowing, lending := quota.quotas(q.Borrowing, q.Lending)
			group.Flavors = append(group.Flavors, file.FlavorQuota{Name: flavor.Name, Quota: nominal, BorrowingLimit: borrowing, LendingLimit: lending})
		}
		out.ResourceGroups = []file.ResourceGroup{group}
	}
	out.FlavorFungibility = q.Fungibility
	if p := q.Preemption; p != nil {
		out.Preemption = &file.Preemption{WithinClusterQueue: p.Within, ReclaimWithinCohort: p.Reclaim}
		if p.Borrow != nil {
			out.Preemption.BorrowWithinCohort = &file.BorrowWithinCohort{Policy: p.Borrow.Policy, MaxPriorityThreshold: p.Borrow.Threshold}
		}
	}
	return out, nil
}

// quotas returns the cohort's own quota, if any.
func (c *timelineCohort) quotas() (nominal, borrowing, lending *file.Quota) {
	for _, name := range slices.Sorted(maps.Keys(c.Quota)) {
		quota := c.Quota[name]
		return quota.quotas(nil, nil)
	}
	return nil, nil, nil
}

// quotas returns the nominal GPU quota and its limits. The innermost limit wins.
func (r *timelineQuota) quotas(borrowing, lending *timelineLimit) (*file.Quota, *file.Quota, *file.Quota) {
	var nominal, borrow, lend *float64
	if r.GPU != nil {
		nominal, borrow, lend = r.GPU.nominal, r.GPU.borrowing, r.GPU.lending
	}
	return gpuQuota(nominal), gpuQuota(borrow, r.Borrowing, borrowing), gpuQuota(lend, r.Lending, lending)
}

// gpuQuota is the first number that is given.
func gpuQuota(n *float64, elsewhere ...*timelineLimit) *file.Quota {
	for _, l := range elsewhere {
		if n == nil && l != nil {
			n = l.nominal
		}
	}
	if n == nil {
		return nil
	}
	return &file.Quota{GPU: milli(*n)}
}
