// Package replay simulates a stored run again, for questions that its tables do not answer.
//
// A run directory has the scenario's text, and the checksums of the files that it names. The files
// are found by name and accepted by checksum. A replay counts only if it has the stored digest.
package replay
