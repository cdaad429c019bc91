// Package extension records what a run learns about the code of a user's policy, and keeps that out of the public API:
// which hooks were called, which shipped controllers take part, and where the user's code was when the run failed.
package extension
