package site

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// inferFairShare gives Slurm fair share if jobs passed those of other users, since the order decides which teams bear a shortage.
// Other rules let jobs pass too, so it does not if the waits of the single jobs, or of all together, then fit clearly worse.
func inferFairShare(ctx context.Context, c *cluster) (*cluster, error) {
	if scenario.RootOf(c.knownScheduler()) != scenario.PreemptingBatch || c.given.Slurm != nil || c.hasSchedulersObjects() {
		return c, nil
	}
	s := c.asLogged()
	if s == nil || c.evaluator.Base.HasTiers() || hasSeveralQOS(s) || record.PreemptionsOf(s).AreRegular() { // the tiers explain who passed whom
		return c, nil
	}

	// Jobs also pass those that wait at a limit which the replay lacks.
	audit := record.Audit(s)
	if audit == nil || audit.Cause(metrics.CauseLimit) != nil || !audit.ShowsPrioritiesBeyondLimits() {
		return c, nil
	}

	byAge, err := c.fitOf(ctx, s)
	if err != nil {
		return nil, err
	}
	shown := c.facts.Shown
	shown.FairShare = true
	return c.try(ctx, shown, func(fair record.Fit) bool { return !byAge.DelaysTheSameJobs(fair) && !byAge.IsCloserThan(fair) })
}

// hasSeveralQOS reports whether the jobs name several QOS, which often have priorities of their own.
func hasSeveralQOS(s *scenario.Scenario) bool {
	names := map[string]bool{}
	for j := range s.Config.DistinctTemplates() {
		names[j.QOS] = true
	}
	delete(names, "")
	return len(names) > 1
}

// setFairShare gives all teams the same share, which weighs ten times as much as a job's age. It charges the jobs as the log does.
func (c *cluster) setFairShare() error {
	if !c.facts.Shown.FairShare {
		return nil
	}
	priority := "weightFairShare: 100000, weightAge: 10000"
	if c.log != nil {
		if cpu, gpu := c.log.Accounting().BillingWeights(); cpu+gpu > 0 {
			priority += fmt.Sprintf(", billingWeights: {cpu: %g, gpu: %g}", cpu, gpu)
		}
	}
	return c.set("slurm.priority", "{"+priority+"}")
}
