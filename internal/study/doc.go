// Package study runs several policies on one scenario concurrently, extends their ledgers to a
// common end and builds the report. Runs share only a read-only configuration, so results do not
// depend on parallelism. The subpackages implement check, compare, size and sweep.
package study
