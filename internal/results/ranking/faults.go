package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// FaultLegend explains the words of Faults.
const FaultLegend = "Deadlock, undone: some jobs never finish, so a delay would look too good."

// Faults returns for each candidate the word that stands in place of its delays, or "". Jobs that none of those with the same
// jobs can finish favour nobody, and are no fault.
func Faults(all []*Candidate) []string {
	fewest := map[float64]float64{} // undone jobs, by the number of jobs
	for _, same := range lists.GroupBy(all, func(c *Candidate) float64 { return c.Amount("work.jobs") }) {
		fewest[same[0].Amount("work.jobs")] = slices.MinFunc(same, byAmount(metrics.UndoneJobs)).Amount(metrics.UndoneJobs)
	}

	return lists.Map(all, func(c *Candidate) string {
		undone := c.Amount(metrics.UndoneJobs)
		switch {
		case undone == 0:
			return ""
		case c.verdict(deadlock) != nil:
			return deadlock
		case undone > fewest[c.Amount("work.jobs")] || !c.finishesAJob():
			return "undone"
		}
		return ""
	})
}

// FaultClause says why a candidate with a fault has no delays.
func (c *Candidate) FaultClause() string {
	if c.IsStopped {
		return "nearly no gang is ready in time"
	}
	return "some jobs never finish"
}
