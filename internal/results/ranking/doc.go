// Package ranking decides which of several ways to run the same jobs is best, and says so in
// sentences. The summary of a run, compare, sweeps and the report all use it.
//
// The ranking rests on three measures: job delay, work delay and undone work. Idle GPU-hours cannot
// rank, because a policy lowers them by slowing jobs down, by discarding their progress or by
// refusing them. [Compare] applies the rules to two candidates, and [Rank] to any number.
// standing.go gives each row its [Standing], a [Contest] joins those of a sweep's points, and a [Headline] states them.
// [ByJobs] decides which candidates can be compared at all, and [Basis] what a result rests on.
// [Steps] are the rows that add one change at a time to today's scheduler, and an [Effect] sets a what-if against today.
// In spite of its name, whatifs.go is about the rows of other schedulers.
// docs/concepts/ranking.md gives the rules and the evidence for their thresholds.
//
// Whether two runs had the same jobs follows from the checksums in their Setup, and from the scenario, load
// and policy that study.OriginOf finds for a stored run. Runs of releases 0.1 to 0.4 lack those checksums, so
// any two of their input files count as different.
package ranking
