// Package rundir stores a run as a directory of a manifest, a summary and Parquet tables. [Write]
// stages the files and moves them into place, [Open] verifies that they belong to one run, and
// [Diff] finds where two runs diverge. docs/reference/results.md describes the format.
package rundir
