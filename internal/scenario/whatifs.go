package scenario

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// This file resolves file.WhatIfFields.

// What a short name assumes unless the scenario states it. Both are round guesses, which the answer names.
const (
	assumedRepair         = file.Duration(24 * time.Hour)
	assumedCheckpointCost = file.Duration(time.Minute)
)

// spellOutWhatIfs returns a copy of a file in which mtbf, mttr, checkpoint and borrowing have changed the fields that they stand for.
func spellOutWhatIfs(stated *file.File, cluster *clusters.Cluster, r *stage.Report) *file.File {
	f := new(*stated)
	setFailureRate(f, r)
	setCheckpoints(f, r)
	checkMoves(f, cluster, r)

	switch {
	case f.Borrowing == nil:
	case len(f.Queues) < 2 && f.DescribesSlurm():
		r.Fail(decode.At("borrowing"), "it does not change the limits of a Slurm site: `gangplan advise --require borrowing --out DIR` tries them, and writes that scenario")
	case len(f.Queues) < 2:
		r.Fail(decode.At("borrowing"), "there are no queues that could borrow from each other: give the quotas of a log with --quotas")
	case *f.Borrowing:
		joinCohorts(f, cluster, r)
	default:
		leaveCohorts(f)
	}
	return f
}

// setFailureRate ignores an mttr without a rate, as in the cell mtbf=none of a sweep.
func setFailureRate(f *file.File, r *stage.Report) {
	stated := file.Or(f.Failures, file.Failures{})
	rate := stated.FailureRate
	rate.MeanUptime = cmp.Or(f.MTBF, rate.MeanUptime)
	rate.MeanRepair = cmp.Or(f.MTTR, rate.MeanRepair)

	isAsked := f.MTBF != 0 || f.MTTR != nil
	if !isAsked || rate.MeanUptime == 0 {
		return
	}
	if f.MTBF != 0 && f.MTBF < file.ShortestCycle {
		r.Fail(decode.At("mtbf"), "%s: expected at least %s; a number without a unit is seconds", f.MTBF, file.ShortestCycle)
		return
	}

	if rate.MeanRepair == nil {
		rate.MeanRepair = new(assumedRepair)
		r.Assumptions.Add(notice.Warning(notice.WhatIfTerms, "a failed node is back after %s on average", assumedRepair).
			WithRemedy(". ", "State your repair time with --set mttr=TIME"))
	}
	f.Failures = &file.Failures{FailureRate: rate, Levels: stated.Levels} // the rate replaces a log of outages
}

// setCheckpoints adds a last rule for all jobs, with the cost of an earlier such rule if there is one.
func setCheckpoints(f *file.File, r *stage.Report) {
	if f.Checkpoint == 0 {
		return
	}
	if f.Checkpoint == file.Optimal && f.Failures == nil {
		r.Fail(decode.At("checkpoint"), "optimal: expected mtbf or failures beside it, from whose rate the interval follows")
		return
	}

	var cost *file.Duration
	for _, rule := range f.Workload.Rules {
		isForAll := rule.When == file.JobSelector{}
		if isForAll && rule.Set.Checkpoint != nil {
			cost = &rule.Set.Checkpoint.Cost
		}
	}
	if cost == nil {
		cost = new(assumedCheckpointCost)
		r.Assumptions.Add(notice.Warning(notice.WhatIfTerms, "a checkpoint stops its job for %s", assumedCheckpointCost).
			WithRemedy(". ", "State another time with --set workload.rules"))
	}

	rule := file.Rule{Set: file.JobChanges{Checkpoint: &file.Checkpoint{Interval: f.Checkpoint, Cost: *cost}}}
	f.Workload.Rules = append(slices.Clone(f.Workload.Rules), rule)
}

// checkMoves refuses a rule that moves the jobs of one GPU model to a model that is neither in the cluster nor on offer.
func checkMoves(f *file.File, cluster *clusters.Cluster, r *stage.Report) {
	for i, rule := range f.Workload.Rules {
		if rule.When.GPUModel == "" {
			continue
		}

		known := cluster.KnownModels()
		for _, offer := range f.Offers {
			known = lists.AppendNew(known, clusters.ModelOf(&offer, cluster.Cluster))
		}
		for k, name := range rule.Set.GPUModels {
			if hardware.SameModels(name, known) == nil {
				r.Fail(decode.At("workload", "rules", i, "set", "gpuModels", k), "%s: expected one of the GPU models %s", decode.Quote(name), text.ListAndHint(name, known))
			}
		}
	}
}

// joinCohorts puts each queue without a cohort into that of the first queue that has one, or else into a new one.
func joinCohorts(f *file.File, cluster *clusters.Cluster, r *stage.Report) {
	cohorts := lists.Map(f.Queues, func(q file.Queue) string { return q.SharingCohort() })
	shared := cmp.Or(append(cohorts, "shared")...)
	hasChoice := slices.ContainsFunc(cohorts, func(name string) bool { return name != "" && name != shared })
	rest := unassignedGPUs(f, cluster.Declared.Capacity()[topology.GPU])

	if listed := f.CohortsWithNew(shared); listed != nil && !slices.Contains(cohorts, shared) {
		f.Cohorts = listed
	}

	f.Queues = slices.Clone(f.Queues)
	for i := range f.Queues {
		q := &f.Queues[i]
		if q.Cohort != "" || file.NeedsNoCohort(q, f.Queues) {
			continue
		}
		q.Cohort = shared
		if hasChoice {
			r.Assumptions.Add(notice.Warning(notice.WhatIfTerms, "the queues without a cohort join the first one, %s", shared).
				WithRemedy(". ", "Choose another with --set 'queues[NAME].cohort=COHORT'"))
		}

		// With the whole cluster as its quota, a queue would lend GPUs that do not exist.
		if q.Unlimited && q.Quota == nil && q.ResourceGroups == nil {
			q.Quota = &file.Quota{GPU: new(file.Milli(rest))}
			rest = 0
		}
	}
}

// leaveCohorts leaves each queue its own quota, and removes the settings that Kueue refuses without a cohort.
func leaveCohorts(f *file.File) {
	f.Cohorts = nil
	f.Queues = slices.Clone(f.Queues)
	for i := range f.Queues {
		q := &f.Queues[i]
		if q.RunsOnIdleGPUs() { // the what-if concerns the teams, and the tier has no quota to stay within
			continue
		}
		if q.Unlimited && q.Cohort != "" { // its quota only bounded what it lent
			q.Quota = nil
		}
		q.Cohort = ""
		q.BorrowingLimit, q.LendingLimit = nil, nil
		q.ResourceGroups = withoutSharingLimits(q.ResourceGroups)
	}
}

func withoutSharingLimits(groups []file.ResourceGroup) []file.ResourceGroup {
	groups = slices.Clone(groups)
	for g := range groups {
		flavors := slices.Clone(groups[g].Flavors)
		for k := range flavors {
			flavors[k].BorrowingLimit, flavors[k].LendingLimit = nil, nil
		}
		groups[g].Flavors = flavors
	}
	return groups
}
