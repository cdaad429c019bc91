// Package metrics declares and computes every metric of a simulation run. [Measure] aggregates a
// result in one pass over its jobs, then evaluates the registry in metrics.go. A [Summary] adds the
// exact ledger totals, so that a stored run can be extended to the end of a longer one.
package metrics
