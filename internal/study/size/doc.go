// Package size finds the first value of a scenario field at which all targets are met. search.go tells which values it tries, and
// buy.go how a search for the fewest nodes becomes a purchase.
//
// Every value runs under the same seeds (common random numbers). The next values depend only on
// earlier results, so the answer is the same on any number of processors.
//
// If the scenario has recorded waits, gangplan takes them to be those of the cluster with or without its
// pools, whichever matches them better. More of today's nodes cost what prices says, unless an offer has the
// same GPUs. A cluster without nodes can own those of its first pool.
//
// # Files
//
// Begin with question.go and search.go, and go on to buy.go.
//
//   - The question: target.go parses the targets, and todaytarget.go gives a target of today its figure. absent.go leaves
//     out of a side run the targets that have no jobs there. vary.go parses the
//     field to search, and range.go chooses its default range. policies.go chooses the policies, and support.go decides whether a log can support a purchase.
//   - The search: search.go feeds decide.Least, and seeds.go saves
//     seeds. evaluate.go runs a value within the bounds of runs.go, probe.go stops a run that has missed, and
//     point.go sums up the seeds.
//   - Whether a size meets the targets: verdict.go gathers the evidence for package decide. judge.go measures a
//     run for the targets, and corrected.go corrects its waits, with overstated.go after changes. confirm.go and replays.go repeat a size, tiers.go serves a target on a tier,
//     modeltarget.go one on a GPU model, and today.go judges today's nodes.
//   - Sizes that do not count: load.go and partload.go find an overloaded cluster or part of one, floor.go a size
//     below the recorded use, and fit.go the jobs that never fit. failures.go counts only the usable GPUs.
//     preemptionfailures.go finds a size that meets a target only because preemptions end jobs.
//   - The purchase: purchase.go sets the size against today's, busier.go adds its headroom (for a plan, deferred.go does so last), odds.go the chances of both, options.go adds the sizes to choose from, and
//     outlook.go sums them up for a plan. queues.go chooses the quotas to raise. backlog.go shortens the backlog of a
//     larger cluster, and newcluster.go and services.go size a new one.
//   - Owned GPUs without a quota: raise.go puts them before a purchase, and raiseneed.go finds how many the targets need.
//     userlimit.go does the same for a higher limit for each user.
//   - Which hardware: hardware.go begins that search. catalogue.go, supply.go and kinds.go say what can be bought,
//     and choose.go searches the candidates of candidate.go in the ranges of box.go. offers.go compares the offers,
//     with the speeds of published.go, and headroom.go adds a margin to them. mix.go and poolflavors.go weigh
//     owning against renting.
//   - What qualifies a size: notes.go collects it, and loops.go names a loop of evictions. groups.go and mostwork.go find the jobs that still miss the
//     target, burst.go the hours that decide a purchase, and lateload.go a rising load. scarce.go, quotacap.go and
//     deadlock.go find a lack of CPUs, of quota or of gang scheduling.
//     holds.go tests the chosen cluster against what gangplan has guessed.
//   - Further questions: alternative.go finds the size under one of the premises of premises.go. project.go sets added jobs against
//     the log alone, growth.go finds the month in which a target breaks, and cap.go the cost of a cap on run times.
//   - Time: periods.go repeats a search for the hard periods of a log. rates.go has the stated growth, and schedule.go
//     sizes each of its months.
//   - For other studies: estimator.go judges the sizes of a sweep, resized.go a choice under other assumptions, and
//     growing.go the load of a what-if.
//   - Words: headline.go, premise.go and summary.go state the answer, with the busy share of models.go. buywords.go,
//     todaywords.go, offerwords.go and mixwords.go word the results of buy.go, today.go, offers.go and mix.go.
//   - Output: answer.go has the result, review.go what its slides need, ruling.go its decision, and stored.go saves it. render.go, brief.go and brieftable.go print it, and
//     drawn.go serves its charts.
package size
