// Package admission mirrors one cycle of Kueue's scheduler, flavor assigner and preemptor,
// independent of the engine. [Scheduler.Cycle] nominates every ClusterQueue's head against the same
// state, orders the entries, and processes each against the usage of the earlier ones. Package
// kueue owns the queues and applies the outcome.
//
// A head that is tried repeatedly reuses an earlier nomination while the quota checks behind it give
// the same results, and equal heads of many queues share one.
// Admitted workloads are sorted only once a search for victims needs them.
package admission
