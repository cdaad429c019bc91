// Package record owns what a site's own log and figures say: the recorded waits, how well a simulation
// matches them, the limits that the log suggests, and whether its load can be the site's at all.
//
// backtest, advise and size all ask this package, so that a guess of one does not become a fact of the next.
//
// # Files
//
// Begin with record.go, and go on to match.go and estimate.go.
//
//   - What a site states: stated.go applies --recorded and --quotas, and today.go selects its scheduler. quotatable.go
//     reads the quotas, quotarows.go says which is in force, quotanames.go has those of users and of all other teams, and
//     quotadates.go tests their dates. difference.go
//     says how a scenario differs from the logged cluster.
//   - What the recorded starts show: use.go has the use of the GPUs, history.go the figures by week, and
//     preemption.go the preempted attempts. audit.go asks why jobs waited, with the nodes of statednodes.go.
//   - The match: waits.go says which jobs and statistics count, and check.go grades a run. toptier.go and neverrun.go
//     find two reasons for a poor match. comparison.go keeps the figures for later, and mismatch.go checks runs
//     without a backtest. missed.go and replaycause.go explain the waiting, and sentences.go words the result.
//   - Corrected waits: means.go keeps both sides of an estimate on equal replays, and feedback.go finds the users who
//     wait for their results. overstated.go gives changes no credit for a replay that waits too long.
//   - Quotas: evidence.go collects what a log shows of one group's limit, from which quotas.go and peaks.go derive
//     the quotas. lowered.go finds one that has fallen. modelquotas.go names those of single GPU models, otherquotas.go joins stated and inferred ones, and
//     beyondquotas.go finds a tier that runs beyond them. sharedlimit.go offers one limit on all jobs, and
//     statedlimit.go finds one that the site has stated. workerror.go has the test by which inferred quotas stay, and userquotas.go the limits for users.
//   - Nodes: hosts.go reads them from a log, pools.go divides them into pools, and poolnodes.go puts those on a
//     scenario. hardware.go finds the partitions that are named for GPU models.
//   - What qualifies an answer: notes.go doubts the load, premises.go finds what advice takes for granted, and
//     purchase.go has the notes before a purchase. inplace.go finds the changes that a site has made already.
//   - A cluster that changed during its log: lasting.go lists the changes, judged.go finds the times before which the jobs say
//     little about today, and past.go replays the cluster as it was.
//   - Further runs: otherstart.go finds the other start of a log, and lastweeks.go its last weeks. userlimit.go tries a higher limit for users, and cap.go
//     the cluster without its cap on run times. period.go finds the weeks after a rise, and the days of an outage.
//     addedjobs.go moves added jobs into those periods. lookback.go sums the log for a review.
package record
