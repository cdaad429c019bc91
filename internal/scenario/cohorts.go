package scenario

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
)

// resolveSharing reads a queue's cohort, limits, weight and preemption. A queue without limits
// keeps the short form of its quota.
func (r *resolver) resolveSharing(p decode.Path, given *file.Queue, q *quota.Queue) {
	q.Cohort, q.Weight = given.Cohort, weightOf(given.FairWeight)
	if given.Cohort == "" {
		r.refuseLimits(p, "a queue without a cohort", given.BorrowingLimit, given.LendingLimit)
	}
	if given.ResourceGroups == nil && (given.BorrowingLimit != nil || given.LendingLimit != nil || file.Or(given.Quota, file.Quota{}).Resources != nil) {
		if l := given.LendingLimit; l != nil && exceeds(l, given.Quota) {
			r.fail(p.To("lendingLimit"), "the limit exceeds the quota")
		}
		q.Groups = []quota.Group{r.groupWithLimits(p, q.Nominal, q.Covers, given.BorrowingLimit, given.LendingLimit)}
		r.addExtendedQuota(p, &q.Groups[0], given.Quota, given.BorrowingLimit, given.LendingLimit)
	}
	if given.Preemption != nil {
		q.Preemption = r.resolvePreemption(p.To("preemption"), given.Preemption)
	}
}

func weightOf(given *float64) quota.Limit {
	if given == nil {
		return quota.Limit{}
	}
	return quota.Max(int64(math.Round(*given * 1000)))
}

func (r *resolver) refuseLimits(p decode.Path, owner string, borrowing, lending *file.Quota) {
	if borrowing != nil {
		r.fail(p.To("borrowingLimit"), "%s cannot borrow", owner)
	}
	if lending != nil {
		r.fail(p.To("lendingLimit"), "%s cannot lend", owner)
	}
}

// groupWithLimits builds the single resource group of a queue or cohort that has limits.
func (r *resolver) groupWithLimits(p decode.Path, nominal quota.Amounts, covers [4]bool, borrowing, lending *file.Quota) quota.Group {
	g := quota.Group{Covers: covers, Flavors: []quota.FlavorQuota{{}}}
	for i := range nominal {
		g.Flavors[0].Quota[i].Nominal = nominal[i]
	}
	set := func(field string, given *file.Quota, put func(q *quota.Quota, n int64)) {
		if given == nil {
			return
		}
		amounts, has := r.resolveQuota(p.To(field), given)
		for i := range amounts {
			switch {
			case has[i] && !covers[i]:
				r.fail(p.To(field), "the limit is on a resource that the quota does not cover")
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

func (r *resolver) resolvePreemption(p decode.Path, given *file.Preemption) (out quota.Preemption) {
	out.Within = enum(r, p.To("withinClusterQueue"), given.WithinClusterQueue,
		[]string{"Never", "LowerPriority", "LowerOrNewerEqualPriority"}, quota.Never, quota.LowerPriority, quota.LowerOrNewerEqual)
	out.Reclaim = enum(r, p.To("reclaimWithinCohort"), given.ReclaimWithinCohort,
		[]string{"Never", "LowerPriority", "Any"}, quota.Never, quota.LowerPriority, quota.Any)
	if b := given.BorrowWithinCohort; b != nil {
		at := p.To("borrowWithinCohort")
		out.WhileBorrow = enum(r, at.To("policy"), b.Policy, []string{"Never", "LowerPriority"}, false, true)
		if b.MaxPriorityThreshold != nil {
			out.Threshold = quota.Max(*b.MaxPriorityThreshold)
		}
		if out.WhileBorrow && out.Reclaim == quota.Never {
			r.fail(at, "requires reclaimWithinCohort, which is Never")
		}
	}
	return out
}

// resolveCohorts reads the cohorts and rejects cycles.
func (r *resolver) resolveCohorts() {
	parents := map[string]string{}
	for i := range r.Cohorts {
		c, p := &r.Cohorts[i], decode.At("cohorts", i)
		if slices.ContainsFunc(r.Cohorts[:i], func(o file.Cohort) bool { return o.Name == c.Name }) {
			r.fail(p.To("name"), "%s is the name of another cohort too", decode.Quote(c.Name))
		}
		parents[c.Name] = c.Parent
		r.out.Config.Cohorts = append(r.out.Config.Cohorts, r.resolveCohort(p, c))
	}
	for i := range r.Cohorts {
		at := decode.At("cohorts", i, "parent")
		name := r.Cohorts[i].Parent
		for steps := 0; name != "" && steps <= len(r.Cohorts); steps++ {
			if name == r.Cohorts[i].Name {
				r.fail(at, "cohort %s is its own ancestor", decode.Quote(name))
				return
			}
			name = parents[name]
		}
	}
}

func (r *resolver) resolveCohort(p decode.Path, given *file.Cohort) quota.Cohort {
	c := quota.Cohort{Name: given.Name, Parent: given.Parent, Weight: weightOf(given.FairWeight)}
	if given.Parent == "" {
		r.refuseLimits(p, "a cohort without a parent", given.BorrowingLimit, given.LendingLimit)
	}
	if given.ResourceGroups != nil {
		r.noShortForm(p, "resourceGroups", given.Quota, given.BorrowingLimit, given.LendingLimit)
		c.Groups = r.resolveGroups(p.To("resourceGroups"), given.ResourceGroups, quotaOwner{given.Parent == "", false})
		return c
	}
	if given.Quota == nil {
		return c
	}
	if len(r.Flavors) > 0 {
		r.fail(p.To("quota"), "expected resourceGroups: the scenario has flavors, and quota is given for each of them")
	}
	nominal, covers := r.resolveQuota(p.To("quota"), given.Quota)
	c.Groups = []quota.Group{r.groupWithLimits(p, nominal, covers, given.BorrowingLimit, given.LendingLimit)}
	r.addExtendedQuota(p, &c.Groups[0], given.Quota, given.BorrowingLimit, given.LendingLimit)
	return c
}
