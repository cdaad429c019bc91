// Package run completes the runs of a scenario, so that the command and the library give the same result.
// It stands above package record, which itself needs package study.
package run
