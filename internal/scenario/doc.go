// Package scenario resolves a file.File into a runnable simulation.
//
// Resolve builds the cluster, reads the trace, fills in defaults and validates fields against each
// other. The result is a Scenario, whose Config is shared by the runs of all policies. Invalid input
// yields a decode.Errors with positions.
package scenario
