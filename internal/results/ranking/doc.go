// Package ranking decides which of several ways to run the same jobs is best, and says so in
// sentences. The summary of a run, compare, sweeps and the report all use it.
//
// The ranking rests on three measures: job delay, work delay and undone work. Idle GPU-hours cannot
// rank, because a policy lowers them by slowing jobs down, by discarding their progress or by
// refusing them. [Compare] applies the rules to two candidates, and [Rank] to any number.
// standing.go gives each row its [Standing], a [Contest] joins those of a sweep's points, and a [Headline] states them.
// [ByJobs] decides which candidates can be compared at all, and [Basis] what a result rests on.
// [Steps] are the rows that add one change at a time to today's scheduler, and an [Effect] sets a what-if against today.
// docs/concepts/ranking.md gives the rules and the evidence for their thresholds.
//
// Whether two runs had the same jobs follows from the checksums in their Setup, and from the scenario, load
// and policy that study.OriginOf finds for a stored run. A run may lack those checksums, so
// any two of their input files count as different.
//
// # Files
//
// Begin with candidate.go and compare.go, and go on to rank.go and standing.go.
//
//   - Judging: margins.go says whether a difference is worth acting on, and bill.go compares costs. jobs.go decides
//     which candidates had the same jobs, and unranked.go says why others have no order. losses.go finds the groups
//     that a winner serves worse, and tally.go joins the findings of several settings.
//   - Equal terms: fairness.go reads how a policy places pods, and packing.go adds the packed rows. quotas.go finds
//     the rows that ignore quotas, and models.go those with GPUs of unknown speed.
//   - The headline of a comparison: contest.go and contest_sweep.go join the standings at all points. headline.go
//     chooses what to say, and the headline_*.go files have its figures, words and notes. points.go has the price of a
//     change, and unchanged.go finds the cause of waiting that no row changes.
//   - The steps: steps.go has the rows, stepheadline.go their headline, steptable.go their table and stepnotes.go
//     their notes. recommended.go finds the recommended row, recommendation.go words it, and
//     morenodes.go sets more nodes against it, and nativegangs.go Kubernetes' own gangs.
//   - What could change that advice: turningpoint.go has the uplinks from which topology pays, and topology.go has them for a sweep.
//     otherschedulers.go has the schedulers that the site does not run, and unfinished.go says
//     when their runs may stop early.
//   - The effect of a what-if: effect.go measures it, effectwords.go words it, and effectscope.go words that of an
//     outage. addedjobs.go has the wait of added jobs. teams.go finds the teams that gain and lose, by the rule of chance.go, and
//     teamwords.go names them. fit.go finds the work that no longer fits, fitlimits.go
//     applies Slurm's limits to it, and fitwords.go words it.
//   - Tables: brieftable.go has that of a brief, legend.go its legend, and numbers.go the same figures for JSON and
//     CSV, whose order is in columns.go. figures.go defines the side effects, faults.go the words that replace a
//     delay, and means.go the legend on means. drawn.go chooses the rows and the figures of charts.
//   - The answer: answer.go builds it, review.go adds what its slides need, brief.go assembles its opening, base.go chooses the row against which the others are set,
//     and needless.go says what the screen leaves out. subject.go, basis.go,
//     waiting.go, gpumodels.go and tiers.go each fill some of its lines. schedulers.go names the policies, and
//     labels.go the rows with changes.
//   - Explanations: sentences.go says who loses and why, with badput.go for the lost GPU time, verdicts.go for
//     deadlocks and the like, and gangs.go for gang scheduling that does not win.
//   - Caveats: notes.go collects them. runnotes.go, preemptionfailures.go, loops.go, hold.go, operator.go and load.go warn of what a run did.
//     network.go, guessedmodels.go and unlogged.go warn of guesses, and quotachange.go and quotasurplus.go of quotas.
package ranking
