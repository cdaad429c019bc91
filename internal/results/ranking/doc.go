// Package ranking decides which of several ways to run the same jobs is best, and says so in
// sentences. The summary of a run, compare, sweeps and the report all use it.
//
// The ranking rests on three measures: job delay, work delay and undone work. Idle GPU-hours cannot
// rank, because a policy lowers them by slowing jobs down, by discarding their progress or by
// refusing them. [Compare] applies the rules to two candidates, and [Rank] to any number.
// [ByJobs] decides which candidates can be compared at all, and [Basis] what a result rests on.
// docs/concepts/ranking.md gives the rules and the evidence for their thresholds.
package ranking
