// Package plan composes a backtest, an advice and two searches for the fewest nodes into one decision.
//
// Find runs the steps, decide draws the decision from their results, and sentences.go words it. The
// package simulates nothing itself, so each figure is that of the separate command on the written scenario.
package plan
