package quotagap

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// queueLayers returns the quotas of the scenario's queues. Kueue lends only what the other quotas of a cohort leave unused, whereas
// the other schedulers let a queue that borrows take any free GPU.
func queueLayers(s *scenario.Scenario, isKueue bool) []layer {
	c := s.Config
	var limits []*limit
	for i := range s.Parsed().Queues {
		given := &s.Parsed().Queues[i]
		resolved := lists.Find(c.Queues, func(q *quota.Queue) bool { return q.Name == given.Name })
		if resolved == nil { // Slurm's rules have replaced the queues
			return nil
		}

		own := quotasOf(s, Place{Kind: OfQueue, Owner: given.Name, Path: fmt.Sprintf("queues[%d]", i)}, given.Quota, given.ResourceGroups)
		if given.GPUModel != "" && given.Quota != nil && own != nil {
			own[0].flavor.Models = []string{given.GPUModel}
		}
		isBarred := isKueue && c.Check.BlockUndeclared && given.ResourceGroups != nil
		takesAnyGPU := given.Unlimited || given.RunsOnIdleGPUs() || !isKueue && !quotas.CannotBorrow(resolved)
		if takesAnyGPU || own == nil && !isBarred {
			own = []*limit{{flavor: new(topology.Flavor)}}
		}

		for _, l := range own {
			l.holds = func(j *workloads.Job) bool { return &c.Queues[record.QueueOf(c, j)] == resolved }
			l.isFixed = resolved.Stopped
		}
		limits = append(limits, own...)
	}
	if isKueue {
		limits = withCohorts(s, limits)
	}
	return []layer{{limits: limits, holdsEvery: true}}
}

// quotasOf returns a limit for each flavor in which a queue or a cohort has GPUs, without its jobs. Each has the amounts of the
// resource groups without GPUs too.
func quotasOf(s *scenario.Scenario, owner Place, plain *file.Quota, groups []file.ResourceGroup) (limits []*limit) {
	if plain != nil && plain.GPU != nil {
		return []*limit{{name: owner.Owner, amounts: amountsOf(plain, owner, ".quota"), flavor: new(topology.Flavor)}}
	}

	var beside []amount
	for g, group := range groups {
		for f, given := range group.Flavors {
			place := owner
			place.Flavor, place.Path = given.Name, fmt.Sprintf("%s.resourceGroups[%d].flavors[%d]", owner.Path, g, f)
			amounts := amountsOf(given.Quota, place, ".quota")
			if given.Quota.GPU == nil {
				for _, a := range amounts {
					a.group, a.isPartial = flavorNamed(s, given.Name), len(group.Flavors) > 1
					beside = append(beside, a)
				}
				continue
			}

			l := &limit{name: owner.Owner, amounts: amounts, flavor: flavorNamed(s, given.Name)}
			if len(group.Flavors) > 1 {
				l.name += "/" + given.Name
			}
			limits = append(limits, l)
		}
	}
	for _, l := range limits {
		l.amounts = append(l.amounts, beside...)
	}
	return limits
}

func amountsOf(q *file.Quota, place Place, field string) (amounts []amount) {
	place.Path += field
	amounts = appendAmount(amounts, place, GPU, ".gpu", q.GPU)
	amounts = appendAmount(amounts, place, CPU, ".cpu", q.CPU)
	amounts = appendAmount(amounts, place, Memory, ".memory", q.Memory)
	amounts = appendAmount(amounts, place, Pods, ".pods", q.Pods)
	for _, name := range slices.Sorted(maps.Keys(q.Resources)) {
		amounts = appendAmount(amounts, place, name, ".resources"+file.Entry(name), new(q.Resources[name]))
	}
	return amounts
}

// withCohorts adds the quotas that cohorts have of their own to those of the queues. Such a quota rises only if none of its queues
// has GPUs itself. Those queues then stand below it, with their other resources, and with their borrowing limits for the GPUs.
func withCohorts(s *scenario.Scenario, ofQueues []*limit) []*limit {
	f, topmost := s.Parsed(), slices.Clone(ofQueues)
	for i, cohort := range f.Cohorts {
		for _, shared := range quotasOf(s, Place{Kind: OfCohort, Owner: cohort.Name, Path: fmt.Sprintf("cohorts[%d]", i)}, cohort.Quota, cohort.ResourceGroups) {
			flavor := shared.stated(GPU).Flavor
			members := lists.Filter(topmost, func(l *limit) bool {
				gpus := l.stated(GPU)
				return gpus != nil && gpus.Kind == OfQueue && gpus.Flavor == flavor && isInCohort(f, gpus.Owner, cohort.Name)
			})
			hasOwnGPUs := func(l *limit) bool { return l.stated(GPU).n+heldAt(f, l.stated(GPU).Place) > 0 }
			shared.isFixed = members == nil || slices.ContainsFunc(members, hasOwnGPUs)
			shared.holds = func(j *workloads.Job) bool {
				return slices.ContainsFunc(shared.children, func(l *limit) bool { return l.holds(j) })
			}
			if !shared.isFixed {
				shared.children = lists.Map(members, func(l *limit) *limit { return asBorrower(f, l) })
			}
			topmost = slices.DeleteFunc(topmost, func(l *limit) bool { return !shared.isFixed && slices.Contains(members, l) })
			topmost = append(topmost, shared)
		}
	}
	return topmost
}

// isInCohort also looks at the cohorts above that of the queue. The scenario has no cycle of them.
func isInCohort(f *file.File, queue, cohort string) bool {
	name := lists.Find(f.Queues, func(q *file.Queue) bool { return q.Name == queue }).Cohort
	for name != "" && name != cohort {
		name = file.Or(lists.Find(f.Cohorts, func(c *file.Cohort) bool { return c.Name == name }), file.Cohort{}).Parent
	}
	return name == cohort
}

// asBorrower returns the limit of a queue that has no quota of its own for some resources, and so borrows them.
func asBorrower(f *file.File, l *limit) *limit {
	gpus := l.stated(GPU).Place
	queue := lists.Find(f.Queues, func(q *file.Queue) bool { return q.Name == gpus.Owner })
	borrowing := queue.BorrowingLimit
	for _, group := range queue.ResourceGroups {
		if flavor := lists.Find(group.Flavors, func(q *file.FlavorQuota) bool { return q.Name == gpus.Flavor }); flavor != nil {
			borrowing = flavor.BorrowingLimit
		}
	}

	borrower := *l
	borrower.amounts = lists.Filter(l.amounts, func(a amount) bool { return a.n > 0 })
	gpus.Borrows, gpus.Path = true, strings.TrimSuffix(gpus.Path, ".quota.gpu")
	for _, a := range amountsOf(cmp.Or(borrowing, &file.Quota{}), gpus, ".borrowingLimit") {
		if borrower.stated(a.Resource) == nil {
			borrower.amounts = append(borrower.amounts, a)
		}
	}
	return &borrower
}

// flavorNamed returns one with all nodes if the scenario does not list the flavor.
func flavorNamed(s *scenario.Scenario, name string) *topology.Flavor {
	if listed := lists.Find(s.Config.Flavors, func(f *topology.Flavor) bool { return f.Name == name }); listed != nil {
		return listed
	}
	return new(topology.Flavor)
}
