package compare

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// tenants compares the jobs of each tenant, by name. It leaves out a tenant whose jobs are those of one queue, since the
// queue is judged already.
func (f *fates) tenants() (all []gate.Tenant) {
	names, groups := lists.Keyed(f.outsideGainingQueues(), func(m fate) string { return f.before.Configs[m.seed].Template(m.job).Tenant })
	if len(names) < 2 {
		return nil
	}
	slices.Sort(names)

	jobsInQueue := map[string]int{}
	for _, m := range f.ofJob {
		jobsInQueue[m.queue]++
	}

	for _, name := range names {
		members := groups[name]
		queue := members[0].queue
		isWholeQueue := len(members) == jobsInQueue[queue] && !slices.ContainsFunc(members, func(m fate) bool { return m.queue != queue })
		if name != "" && !isWholeQueue {
			all = append(all, f.tenant(name, members, len(names)))
		}
	}
	return all
}

// tenant judges one of a number of tenants, by the rule of a what-if's table of teams.
func (f *fates) tenant(name string, members []fate, tenants int) gate.Tenant {
	a, b := f.before.candidateOf(members), f.after.candidateOf(members)
	delay := measure(metrics.JobDelay, a, b, ranking.LowerDelayOfTeam(a, b, tenants))
	return gate.Tenant{
		Name:   name,
		Wait:   gate.Measure{Before: f.before.meanWait(members), After: f.after.meanWait(members)},
		Delay:  delay,
		Harmed: isHarmful(delay),
	}
}
