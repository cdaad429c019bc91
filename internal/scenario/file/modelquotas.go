package file

import (
	"slices"
)

// This file says how the quotas of a cluster with several GPU models grow and borrow.

// HasModelQuotas returns modelQuotas or its default.
func (f *File) HasModelQuotas() bool { return Or(f.ModelQuotas, HasModelQueues(f.Queues)) }

// HasModelQueues reports whether some team has a queue for one GPU model.
func HasModelQueues(queues []Queue) bool {
	return slices.ContainsFunc(queues, func(q Queue) bool { return q.GPUModel != "" })
}

// NeedsNoCohort reports whether one of some queues stays as it is when the others begin to borrow. Beside the quotas of
// single GPU models, a queue without a quota has no GPUs of its own to lend, and a cohort would begin to limit it.
// Nor has a queue on IdleGPUs.
func NeedsNoCohort(q *Queue, all []Queue) bool {
	return q.RunsOnIdleGPUs() || q.Unlimited && q.Quota == nil && q.Cohort == "" && HasModelQueues(all)
}

// CohortsWithNew returns the cohorts after gangplan has added one, in which the queues are to borrow. It returns nil if that
// cohort needs no entry.
func (f *File) CohortsWithNew(name string) []Cohort {
	isListed := slices.ContainsFunc(f.Cohorts, func(c Cohort) bool { return c.Name == name })
	if isListed || !f.HasModelQuotas() {
		return nil
	}
	return append(slices.Clone(f.Cohorts), Cohort{Name: name, ByModel: true})
}
