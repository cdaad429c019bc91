// Package lookback sums what each team used, waited and cost in each month or week of a log, from the log's own times. It
// simulates nothing.
//
// A [Collector] takes the jobs in any order, and asks a recorded.Log what held GPUs. covered.go finds the time that the log covers,
// periods.go divides that time, rows.go makes the rows, table.go writes them, and stored.go has those that a result keeps.
package lookback
