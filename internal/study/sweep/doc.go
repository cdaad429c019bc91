// Package sweep runs a scenario under every combination of a study's axes, resumably and in shards.
//
// A [Plan] gives each cell, one run of one policy, an id that hashes all its inputs. Any number of
// workers and machines then run cells in any order, each into a checksummed directory that is
// published atomically. Results are assembled from those directories alone, so they do not depend
// on how the work was divided.
package sweep
