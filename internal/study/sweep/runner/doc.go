// Package runner makes a sweep: it runs a scenario under every combination of a study's axes, resumably and in shards.
// Package sweep has the result that it stores, and the answer.
//
// A [Plan] gives each cell, one run of one policy, an id that hashes all its inputs. Any number of
// workers and machines then run cells in any order, each into a checksummed directory that is
// published atomically. [Plan.Finish] assembles the result from those directories alone, so the result does not depend
// on how the work was divided.
//
// Some answers need runs that are no cells, such as today's cluster or the recommended changes. Finish asks a
// [sweep.Review] of the cells which of those runs the answer needs, makes them, and stores them in the index.
//
// # Files
//
// Begin with plan.go and run.go, and then read Finish in results.go.
//
//   - Planning: variant.go resolves each scenario of a study, and resolve.go a single cell. resize.go and uplinks.go
//     spell out sizes and uplinks. today.go finds today's cluster among the values, and quotas.go concerns the quotas of a
//     larger one. role.go gives each axis its role, and unused.go finds the axes that change nothing.
//   - Running: shard.go divides the cells, and cell.go seals each. merge.go joins the shards, and upgrade.go takes the
//     cells of another version.
//   - Runs beside the cells: baseline.go has today's cluster, packing.go the packed rows, recommend.go the
//     recommended changes, and estimate.go the runs by which a plan would judge a size. outage.go repeats an effect
//     in the period of its outage, and copies.go tests the copied jobs of more demand.
//   - The folder: results.go assembles the result, and folder.go replaces that of an earlier study.
package runner
