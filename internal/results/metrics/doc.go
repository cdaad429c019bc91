// Package metrics declares and computes every metric of a simulation run. [Measure] aggregates a
// result in one pass over its jobs, then evaluates the registry in metrics.go. A [Summary] adds the
// exact ledger totals, so that a stored run can be extended to the end of a longer one.
//
// # Files
//
// Begin with the registry in metrics.go, and go on to measure.go and run.go.
//
//   - Measuring: measure.go sums over the jobs, and measurement.go keeps the result for further questions. unpack.go makes its rows cheap to read. run.go has
//     the Run that all reports read, verdict.go its verdicts, and replays.go its further replays. summary.go extends
//     a stored run.
//   - Names: named.go resolves the metrics that the registry lacks, brieffigures.go has those of a brief's columns,
//     and titles.go words them all.
//   - Times of jobs: delay.go has the delays that rank runs, waiting.go the causes of waiting, and undone.go the work
//     that never finishes. preemptionfailures.go counts the jobs that preemptions end. cutoff.go bounds the times that the end of a run cuts off.
//   - Which jobs count: window.go has the measurement window. gpujobs.go leaves out the jobs without GPUs,
//     services.go the services, and dilution.go keeps added jobs from improving a figure. added.go measures those apart.
//   - Groups: groups.go divides the jobs. sizes.go, teams.go, tiers.go and models.go measure them by size, team,
//     priority and GPU model, and users.go by user if all share one account. teamrule.go says which jobs form a team.
//   - GPU time: ledger.go has its accounts, and idlecauses.go groups the idle ones.
//     bottlenecks.go splits the network's stalls, failures.go measures outages,
//     capped.go a cap on run times, hold.go a gang that holds idle GPUs, loop.go a loop of evictions, and fragmentation.go the scattered free
//     ones.
//   - Money: cost.go prices the GPU-hours, bill.go the nodes, and rented.go the rented ones.
//   - Load: overload.go finds a queue that keeps growing, floor.go sets the recorded use against the capacity, and
//     wholequota.go says whether no quota limits anything. room.go has the GPUs that each team uses and may use,
//     and slurmroom.go the limits of Slurm among them.
//   - Facts about a log, which the studies fill in: log.go names it, logcheck.go sets the replay against its waits,
//     missedteams.go finds the teams that it misses,
//     and neverrun.go has the jobs that the replay cannot run. cause.go, recordedcause.go and causedetail.go say why
//     its jobs waited. logend.go cuts the replay's waits where a log with waiting jobs ends.
//   - Facts about a comparison: setup.go has those that decide whether it is fair, steps.go the rows of the steps,
//     baseline.go today's cluster, and recommendation.go the chosen changes. means.go names the figures of a row.
//     nativegangs.go has what Kubernetes' own gangs give, and holds.go the tests of a decision.
package metrics
