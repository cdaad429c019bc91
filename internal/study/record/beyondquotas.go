package record

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds a preemptible tier that runs beyond the quotas of the teams.

// A TierBeyondQuotas is the victims of a log that count towards no team's quota.
type TierBeyondQuotas struct {
	Victims string // in words, as in "partition scavenge"

	ownQueues []string   // that hold nothing else
	inTeams   *LowerTier // nil unless the victims must leave the queues of their teams
}

// TierBeyondQuotasOf takes the logged cluster with its tiers and today's quotas. It returns nil if those limit the victims too.
func TierBeyondQuotasOf(s *scenario.Scenario) *TierBeyondQuotas {
	if s.Tiers() == nil || !PreemptionsOf(s).AreRegular() {
		return nil
	}

	// 1. Under Slurm, the victims have the accounts of the teams, and a partition or QOS that the limits do not cover.
	own := queuesOfVictims(s)
	if lower := LowerTierOf(s); lower.canBeSelected() && aloneExceedsQuotas(lower, own, s) {
		return &TierBeyondQuotas{Victims: lower.Column.Title + " " + text.List(lower.Names), inTeams: lower}
	}

	// 2. Under Kueue, they have a queue of their own. Only the jobs of other queues can have evicted them.
	if own == nil {
		return nil
	}
	return &TierBeyondQuotas{Victims: text.Plural(len(own), "queue", "queues") + " " + text.List(own), ownQueues: own}
}

// queuesOfVictims returns the queues with preempted jobs that have no job of the highest tier, nor of one that is never preempted.
func queuesOfVictims(s *scenario.Scenario) (names []string) {
	firm := append(SparedTiers(s), s.Tiers()[0])
	hasFirmJobs := map[string]bool{}
	for j := range s.Config.DistinctTemplates() {
		if slices.ContainsFunc(firm, func(t tier.Tier) bool { return t.Priority == j.Priority }) {
			hasFirmJobs[j.Queue] = true
		}
	}

	for j, attempt := range s.Attempts() {
		if attempt.IsPreempted && !hasFirmJobs[j.Queue] {
			names = lists.AppendNew(names, j.Queue)
		}
	}
	slices.Sort(names)
	return names
}

// aloneExceedsQuotas reports whether the jobs of a tier took the teams above their quotas, and the others did not. It skips some queues.
func aloneExceedsQuotas(lower *LowerTier, skipped []string, s *scenario.Scenario) bool {
	isOfTeam := func(j *workloads.Job) bool { return !slices.Contains(skipped, j.Queue) }
	with := quotaUseOf(s, isOfTeam)
	without := quotaUseOf(s, func(j *workloads.Job) bool { return isOfTeam(j) && !lower.has(j) })

	ofTier := quotaUse{all: with.all - without.all, above: with.above - without.above}
	return ofTier.exceedsQuotas() && !without.exceedsQuotas()
}

// tierSelectors has the selector of each field of a log by which a rule can take jobs out of their queues.
var tierSelectors = map[string]func(name string) file.JobSelector{
	"partition": func(name string) file.JobSelector { return file.JobSelector{Partition: name} },
	"qos":       func(name string) file.JobSelector { return file.JobSelector{QOS: name} },
}

// canBeSelected accepts nil.
func (t *LowerTier) canBeSelected() bool { return t != nil && tierSelectors[t.Column.Field] != nil }

// AddTo returns the file of that cluster with the tier on file.IdleGPUs.
func (t *TierBeyondQuotas) AddTo(f *file.File) (*file.File, error) {
	queues := slices.Clone(f.Queues)
	for i := range queues {
		q := &queues[i]
		if !slices.Contains(t.ownQueues, q.Name) {
			continue
		}
		q.Cohort = file.IdleGPUs

		// Its jobs ran, so 0 is the nominal quota that Kueue shows for such a queue, and no limit.
		if q.Quota != nil && file.Or(q.Quota.GPU, 0) == 0 {
			q.Quota, q.Unlimited = nil, true
		}
	}
	if t.inTeams == nil {
		return With(f, "queues", file.Block(queues))
	}

	name := t.inTeams.Names[0]
	for slices.ContainsFunc(queues, func(q file.Queue) bool { return q.Name == name }) {
		name += "-tier"
	}
	queues = append(queues, file.Queue{Name: name, Unlimited: true, Cohort: file.IdleGPUs})

	rules := slices.Clone(f.Workload.Rules)
	for _, when := range lists.Map(t.inTeams.Names, tierSelectors[t.inTeams.Column.Field]) {
		rules = append(rules, file.Rule{When: when, Set: file.JobChanges{Queue: name}, Generated: true})
	}
	return With(f, "queues", file.Block(queues), "workload.rules", file.Block(rules))
}

// without returns a grouping that leaves the jobs of a tier in no group.
func (g grouping) without(lower *LowerTier) grouping {
	ofTeam := g.of
	g.of = func(j *workloads.Job) string {
		if lower.has(j) {
			return ""
		}
		return ofTeam(j)
	}
	return g
}
