// Package run turns the runs of a scenario into a document, for the command and for the library. Only the
// command chooses a number of replays, and sets a what-if against today.
// It stands above package record, which itself needs package study.
package run
