// Package scenario resolves a file.File into a runnable simulation.
//
// Start with the function resolve in resolve.go, which lists the stages with what each takes and gives.
// The larger stages are the packages clusters, quotas, outages, workload and slurm. Those of the
// settings, policies, fabric, failures, events, window and prices are files of this package. A stage
// only reads the file, and adds its errors and notes to a stage.Report.
//
// GuessNetwork in guessednetwork.go is no stage. It completes the file of a log before that is resolved.
//
// The result is a Scenario, whose Config is shared by the runs of all policies. Invalid input yields a
// decode.Errors with positions.
//
// Only slurm.Map changes an earlier result: it labels the nodes and gives the jobs their queues.
//
// The scenarios of one search share their resolved jobs (workload/shared.go). All that the workload's stage
// reads must therefore be in keyOf, and a later stage calls Unshare before it edits jobs. Workloads with
// different keys still share their equal templates.
//
// The text and the order of the assumptions enter the key of a sweep's cell, as the hash in hash.go does. A
// test requires that each field of sim.Config is hashed or listed as exempt.
//
// GuessNetwork serves --set and --vary alike, and Scenario.Racks has the ratio that is simulated.
//
// # Files
//
// Begin with resolve.go and scenario.go.
//
//   - Identity: hash.go lists the inputs of a run, and canonical.go encodes them. upgrade.go knows earlier hashes.
//     outline.go tells a what-if from today's cluster.
//   - Notes: facts.go words what the file says is inferred, guessed or not modelled. formerdefaults.go tells an
//     upgraded scenario what it lacks.
//   - Policies: policies.go resolves them, and today.go chooses the one that the cluster runs. ownpolicy.go serves
//     those that users derive, and spelledout.go states all parameters. packing.go, preemption.go and ties.go keep
//     the policies on equal terms.
//   - Settings: settings.go has the timing and the readiness timeout, and startup.go the share of gangs that meet it.
//     window.go has the measurement window, and priorities.go the tiers.
//   - The network: fabric.go compiles it, reference.go compiles the one on which durations hold, and logged.go has
//     the cluster on which a log's were measured. guessednetwork.go guesses one for a log, uplinks.go resolves that
//     short name, profile.go chooses the usual profile and its ratio, and racks.go describes the result.
//   - GPU models: needs.go and nodepools.go say which nodes the jobs can use. modelnames.go gives each model one
//     name, speeds.go has their speeds, and modelflavors.go gives each a flavor.
//   - Quotas: flavornodes.go and flavorlevels.go complete the flavors. modelquotas.go keeps a quota to its model,
//     poolscohort.go and idlegpus.go make cohorts, and resourcequotas.go gives kube-scheduler the same limits.
//     policyquotas.go says what another size does to those of Volcano and YuniKorn. userlimits.go resolves the limits for users.
//   - Capacity over time: events.go resolves the events, eventnodes.go finds their nodes, and calendar.go has those
//     that the engine plans. service.go lets default quotas follow the nodes, failures.go reads the failures, and
//     pastevents.go tests events against a log. earlierquotas.go replays the quotas from before today's.
//     astoday.go tells the cluster as it is today from the cluster as it was.
//   - What-ifs: whatifs.go resolves their short names, with outage.go and maxtime.go for two of them. sizer.go makes
//     a cluster larger or smaller.
//   - Money: prices.go prices the owned nodes, and rented.go completes the rented pools. poolquotas.go gives both
//     sides of a choice about a pool the same quotas.
//   - For the studies: stated.go tells what a site has stated from what is guessed.
package scenario
