package levers

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A queue with no quota of a resource and a borrowing limit of 0 may use none of it. That is a ban, and no share,
// so borrowing keeps it.

func banOf[T comparable](quota, limit *T) *T {
	var zero T
	if limit != nil && *limit == zero && file.Or(quota, zero) == zero {
		return limit
	}
	return nil
}

// bansIn returns the borrowing limits that are bans, or nil.
func bansIn(quota, limits *file.Quota) *file.Quota {
	if quota == nil || limits == nil {
		return nil
	}
	bans := &file.Quota{GPU: banOf(quota.GPU, limits.GPU), CPU: banOf(quota.CPU, limits.CPU),
		Memory: banOf(quota.Memory, limits.Memory), Pods: banOf(quota.Pods, limits.Pods), Resources: map[string]file.Amount{}}
	for name, limit := range limits.Resources {
		if limit == 0 && quota.Resources[name] == 0 {
			bans.Resources[name] = 0
		}
	}
	if len(bans.Resources) == 0 {
		bans.Resources = nil
	}
	if resourcesIn(bans, "gpu") == nil {
		return nil
	}
	return bans
}

// resourcesIn returns the names of the resources that a quota sets, in no order. It accepts nil.
func resourcesIn(quota *file.Quota, gpu string) (names []string) {
	q := file.Or(quota, file.Quota{})
	for name, isSet := range map[string]bool{gpu: q.GPU != nil, "cpu": q.CPU != nil, "memory": q.Memory != nil, "pods": q.Pods != nil} {
		if isSet {
			names = append(names, name)
		}
	}
	for name := range q.Resources {
		names = append(names, name)
	}
	return names
}

func flavorQuotas(q *file.Queue) (flavors []file.FlavorQuota) {
	for _, g := range q.ResourceGroups {
		flavors = append(flavors, g.Flavors...)
	}
	return flavors
}

func (s *Setup) isBanned(queue, flavor, resource string) bool {
	q := lists.Find(s.File.Queues, func(q *file.Queue) bool { return q.Name == queue })
	return q != nil && slices.ContainsFunc(flavorQuotas(q), func(f file.FlavorQuota) bool {
		return f.Name == flavor && slices.Contains(resourcesIn(bansIn(f.Quota, f.BorrowingLimit), s.gpuResource()), resource)
	})
}

// banSentences name the bans that stay. Outside a cohort a quota of 0 is enough for a ban, and that one ends.
func banSentences(f *file.File) (sentences []string) {
	var kept, ended []string
	for i := range f.Queues {
		q := &f.Queues[i]
		for _, flavor := range append(flavorQuotas(q), file.FlavorQuota{Quota: q.Quota, BorrowingLimit: q.BorrowingLimit}) {
			name := "queue " + q.Name
			if flavor.Name != "" {
				name += " in flavor " + flavor.Name
			}
			hasNoGPUs := flavor.Quota != nil && file.Or(flavor.Quota.GPU, 1) == 0
			if bansIn(flavor.Quota, flavor.BorrowingLimit) != nil {
				kept = append(kept, name)
			} else if hasNoGPUs && q.Cohort == "" {
				ended = append(ended, name)
			}
		}
	}
	if ended != nil {
		sentences = append(sentences, "A quota of 0 then no longer keeps jobs off the GPUs ("+text.Few(ended, MostNamesListed)+"), unless you add a borrowingLimit of 0.")
	}
	if kept != nil {
		sentences = append(sentences, "A borrowing limit of 0 without quota is a ban, and stays ("+text.Few(kept, MostNamesListed)+").")
	}
	return sentences
}
