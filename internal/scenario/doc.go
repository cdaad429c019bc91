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
package scenario
