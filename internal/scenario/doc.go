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
package scenario
