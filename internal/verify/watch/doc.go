// Package watch compares a real cluster with a simulation, as seen through the API server.
//
// A [Record] holds the admissions, evictions, pod bindings and completions of a set of jobs.
// [Watch] builds one from the output of kubectl get --watch, and [FromRun] from a simulation.
// [Watched.Replay] simulates the recorded submissions, and [Watched.Compare] lists the differences.
package watch
