// Package coverage says what a log or a dump covers: the period in which it is complete, and the holes that
// are known in it, such as the jobs of other users or GPUs that were not recorded.
//
// The command that makes a log writes its Coverage above the header, so that it stays with the file:
//
//	# gangplan covers: 2026-03-02T00:00:00Z to 2026-04-01T00:00:00Z
//	# gangplan lacks other-users: the jobs of other users, which PrivateData=jobs hides
//
// JSONL, Parquet and piped CSV have the same text in the first cell of the Column.
//
// An import puts the holes that only the other files of a dump show into the scenario's workload.holes. A
// scenario measures from the start of the period, and turns each hole into a notice that fails --strict.
package coverage
