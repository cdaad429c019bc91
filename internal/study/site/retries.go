package site

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// setSharedRetries keeps the queues of setLimits from stranding jobs under Kueue's topology. Kueue retries a job that found no
// nodes only after a release in its own cohort, and bare quotas do not say that the queues lack one.
func (c *cluster) setSharedRetries() error {
	queues := c.evaluator.Base.Queues
	hasTopology := scenario.RootOf(c.knownScheduler()) == "gang-topology"
	hasCohort := slices.ContainsFunc(queues, func(q file.Queue) bool { return q.Cohort != "" })
	if !hasTopology || c.limits.quotas == "" || len(queues) < 2 || hasCohort {
		return nil
	}
	return c.addFact(notice.FactSharedRetries)
}
