// Package workload is the stage that makes the jobs of a scenario. Resolve, in workload.go, tells the
// steps: it reads or draws each source, completes and checks its jobs, and assembles the run from them.
//
// # Files
//
// After workload.go, read sources.go and jobcheck.go.
//
//   - Sources: sources.go has the list of jobs that each gives, and draws a synthetic mix. trace.go reads a log, and
//     jobs.go expands the listed jobs. additions.go adds further sources to the first, dates.go reads their dates, limits.go bounds their size,
//     accounts.go gives added jobs their Slurm accounts, and expected.go describes a workload without a log.
//   - Caches: tracecache.go reads each file once, and shared.go lets the scenarios of a search share their jobs.
//   - The fields of a listed job: arrivals.go, jobconditions.go, roles.go, checkpoints.go, filter.go, terms.go and
//     topology.go read its submissions, dependencies, PodSets, checkpoints, node constraints, pod affinity and
//     topology request. services.go finds the jobs that are services.
//   - Which jobs of a log run: coverage.go begins where the log is complete, and attempts.go handles the jobs that
//     ran several times. othernodes.go leaves out those of other nodes, by the names of hosts.go. period.go cuts out a period.
//   - What really ran: use.go has the recorded use, and ranon.go the GPU models of an attempt. plausible.go checks
//     both against the cluster.
//   - Pods: pods.go divides a total of GPUs. recordedpods.go tests that guess against the log, refit.go fits it to
//     smaller nodes, and allocations.go shapes the pods for the kinds of node. slices.go gives single jobs their parts
//     of GPUs, for a command without a scenario.
//   - Requests: totals.go divides a job's CPUs and memory, known.go keeps guessed ones from delaying a job, and
//     quotarequests.go keeps them within the quotas. requests.go derives what a pod takes of a node and of quota.
//   - Queues: routes.go applies workload.queues. findqueue.go and imported.go find a job's queue in an imported
//     cluster, and modelqueues.go its team's queue for one GPU model.
//   - Priorities: classes.go checks the classes, clusterclasses.go applies those of a cluster, and ranks.go all
//     others. priorities.go keeps bare numbers from evicting.
//   - Rules and GPU models: rules.go changes the jobs that a rule selects. ofmodel.go finds those of a GPU model, and
//     moves.go moves them to another. runtimes.go scales and cuts their run times. modelnames.go spells the models as
//     the nodes do, and speeds.go marks the one on which a job was measured.
//   - Training models: model.go and layout.go resolve one, and models.go draws them for the jobs.
//   - More or other jobs: demand.go adds copies by the factors of demandfactors.go, and redraw.go corrects their
//     work. maintenance.go finds the benchmarks that get no copies, and moved.go moves the jobs that have one.
//     resample.go draws other days, and warmstart.go adds the jobs that are there at the start.
package workload
