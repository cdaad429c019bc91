// Package backfill is a batch scheduler in the style of Slurm's priority/multifactor,
// sched/backfill and select/cons_tres.
//
// A pass walks the pending jobs by priority. A job starts if it has nodes for its whole requested
// time beside all reservations. Otherwise it reserves the nodes of its earliest start: only the
// first such job under EASY, and each up to a depth under conservative backfill.
//
// Reservations outlive the pass. When a job ends early they move forward one at a time, so none
// moves back. They are dropped when a job of higher priority appears, when a job runs past its
// requested time, or when a node fails.
//
// Under conservative backfill, an index of the gaps in the plan (gaps.go) tells which reservations
// can move and to which time, so only those visit nodes (gapsearch.go).
//
// Pending jobs are filed by PodSets and then by requested time, so that a pass skips those that
// cannot start.
package backfill
