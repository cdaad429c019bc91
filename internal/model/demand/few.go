package demand

import "slices"

// The fewest jobs from which each kind of conclusion is drawn.
const (
	// JobsForRate show a rate of demand and a p95. Fewer are a burst, and their p95 is their maximum.
	JobsForRate = 20
	// JobsPerPart must lie on each side of a cut, so that no single job both chooses and validates a change.
	JobsPerPart = 30
	// JobsForMatch leave ten above the p90, from which a match and a correction are computed.
	JobsForMatch = 100
	// JobsToValidate are the later jobs that a change needs. Jobs wait in busy periods, of which fewer jobs
	// see only one or two.
	JobsToValidate = 200
)

// Split cuts some jobs for a validation. It returns false if either part has under JobsPerPart, or they are one batch.
func Split(jobs []Job) (Parts, bool) {
	p := Cut(jobs, JobsPerPart)
	work := WorkOf(slices.Values(jobs), Arrivals{First: p.From, Last: p.To}, 0)
	return p, min(p.First, p.HeldOut) >= JobsPerPart && p.Cut != p.To && !work.IsBatch()
}
