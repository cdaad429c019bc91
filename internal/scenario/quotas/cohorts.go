package quotas

import (
	"math"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim/quota"
)

// resolveSharing reads a queue's cohort, limits, weight and preemption. A queue without limits
// keeps the short form of its quota.
func resolveSharing(p decode.Path, given *file.Queue, q *quota.Queue, gpuResource string, r *stage.Report) {
	q.Cohort, q.Weight = given.SharingCohort(), WeightOf(given.FairWeight)
	if given.Cohort == "" {
		refuseLimits(p, "a queue without a cohort", given.BorrowingLimit, given.LendingLimit, r)
	}
	if given.RunsOnIdleGPUs() && (given.BorrowingLimit != nil || given.LendingLimit != nil || given.ResourceGroups != nil) {
		r.Fail(p.To("cohort"), "%s: expected a queue with at most a plain quota, which is its limit", decode.Quote(given.Cohort))
	}
	if given.ResourceGroups == nil && (given.BorrowingLimit != nil || given.LendingLimit != nil || file.Or(given.Quota, file.Quota{}).Resources != nil) {
		if l := given.LendingLimit; l != nil && exceeds(l, given.Quota) {
			r.Fail(p.To("lendingLimit"), "the limit exceeds the quota")
		}
		q.Groups = []quota.Group{groupWithLimits(p, q.Nominal, q.Covers, given.BorrowingLimit, given.LendingLimit, r)}
		addExtendedQuota(p, &q.Groups[0], given.Quota, given.BorrowingLimit, given.LendingLimit, gpuResource, r)
	}
	if given.Preemption != nil {
		q.Preemption = resolvePreemption(p.To("preemption"), given.Preemption, r)
	}
}

// WeightOf converts a fair-sharing weight, which may be absent, to thousandths.
func WeightOf(given *float64) quota.Limit {
	if given == nil {
		return quota.Limit{}
	}
	return quota.Max(int64(math.Round(*given * 1000)))
}

func refuseLimits(p decode.Path, owner string, borrowing, lending *file.Quota, r *stage.Report) {
	if borrowing != nil {
		r.Fail(p.To("borrowingLimit"), "%s cannot borrow", owner)
	}
	if lending != nil {
		r.Fail(p.To("lendingLimit"), "%s cannot lend", owner)
	}
}

// groupWithLimits builds the single resource group of a queue or cohort that has limits.
func groupWithLimits(p decode.Path, nominal quota.Amounts, covers [4]bool, borrowing, lending *file.Quota, r *stage.Report) quota.Group {
	g := quota.Group{Covers: covers, Flavors: []quota.FlavorQuota{{}}}
	for i := range nominal {
		g.Flavors[0].Quota[i].Nominal = nominal[i]
	}
	set := func(field string, given *file.Quota, put func(q *quota.Quota, n int64)) {
		if given == nil {
			return
		}
		amounts, has := ResolveQuota(p.To(field), given, r)
		for i := range amounts {
			switch {
			case has[i] && !covers[i]:
				r.Fail(p.To(field), "the limit is on a resource that the quota does not cover")
			case has[i]:
				put(&g.Flavors[0].Quota[i], amounts[i])
			}
		}
	}
	set("borrowingLimit", borrowing, func(q *quota.Quota, n int64) { q.Borrowing = quota.Max(n) })
	set("lendingLimit", lending, func(q *quota.Quota, n int64) { q.Lending = quota.Max(n) })
	return g
}

// exceeds reports whether a limit is above a quota of the same resource.
func exceeds(limit, of *file.Quota) bool {
	if of == nil {
		return false
	}
	for name, n := range limit.Resources {
		if most, ok := of.Resources[name]; ok && n > most {
			return true
		}
	}
	over := func(a, b *int64) bool { return a != nil && b != nil && *a > *b }
	return over((*int64)(limit.GPU), (*int64)(of.GPU)) || over((*int64)(limit.CPU), (*int64)(of.CPU)) ||
		over((*int64)(limit.Memory), (*int64)(of.Memory)) || over(limit.Pods, of.Pods)
}

func resolvePreemption(p decode.Path, given *file.Preemption, r *stage.Report) (out quota.Preemption) {
	out.Within = stage.Enum(r, p.To("withinClusterQueue"), given.WithinClusterQueue,
		[]string{"Never", "LowerPriority", "LowerOrNewerEqualPriority"}, quota.Never, quota.LowerPriority, quota.LowerOrNewerEqual)
	out.Reclaim = stage.Enum(r, p.To("reclaimWithinCohort"), given.ReclaimWithinCohort,
		[]string{"Never", "LowerPriority", "Any"}, quota.Never, quota.LowerPriority, quota.Any)
	if b := given.BorrowWithinCohort; b != nil {
		at := p.To("borrowWithinCohort")
		out.WhileBorrow = stage.Enum(r, at.To("policy"), b.Policy, []string{"Never", "LowerPriority"}, false, true)
		if b.MaxPriorityThreshold != nil {
			out.Threshold = quota.Max(*b.MaxPriorityThreshold)
		}
		if out.WhileBorrow && out.Reclaim == quota.Never {
			r.Fail(at, "requires reclaimWithinCohort, which is Never")
		}
	}
	return out
}

// resolveCohorts reads the cohorts and rejects cycles.
func resolveCohorts(given []file.Cohort, flavors []file.Flavor, gpuResource string, r *stage.Report) (cohorts []quota.Cohort) {
	parents := map[string]string{}
	seen := map[string]bool{}
	for i := range given {
		c, p := &given[i], decode.At("cohorts", i)
		r.CheckUnique(p, "cohort", c.Name, seen)
		parents[c.Name] = c.Parent
		cohorts = append(cohorts, resolveCohort(p, c, flavors, gpuResource, r))
	}
	for i := range given {
		at := decode.At("cohorts", i, "parent")
		name := given[i].Parent
		for steps := 0; name != "" && steps <= len(given); steps++ {
			if name == given[i].Name {
				r.Fail(at, "cohort %s is its own ancestor", decode.Quote(name))
				return cohorts
			}
			name = parents[name]
		}
	}
	return cohorts
}

func resolveCohort(p decode.Path, given *file.Cohort, flavors []file.Flavor, gpuResource string, r *stage.Report) quota.Cohort {
	c := quota.Cohort{Name: given.Name, Parent: given.Parent, Weight: WeightOf(given.FairWeight)}
	if given.Parent == "" {
		refuseLimits(p, "a cohort without a parent", given.BorrowingLimit, given.LendingLimit, r)
	}
	if given.ResourceGroups != nil {
		noShortForm(p, given.Quota, given.BorrowingLimit, given.LendingLimit, r)
		c.Groups = resolveGroups(p.To("resourceGroups"), given.ResourceGroups, quotaOwner{given.Parent == "", false}, flavors, gpuResource, r)
		return c
	}
	if given.Quota == nil {
		return c
	}
	if len(flavors) > 0 {
		r.Fail(p.To("quota"), "expected resourceGroups: the scenario has flavors, and quota is given for each of them")
	}
	nominal, covers := ResolveQuota(p.To("quota"), given.Quota, r)
	c.Groups = []quota.Group{groupWithLimits(p, nominal, covers, given.BorrowingLimit, given.LendingLimit, r)}
	addExtendedQuota(p, &c.Groups[0], given.Quota, given.BorrowingLimit, given.LendingLimit, gpuResource, r)
	return c
}
