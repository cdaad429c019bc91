// Package stats provides quantiles, confidence intervals and rank tests.
//
// The p-percent quantile of N values is the one of rank ceil(p N / 100), without interpolation.
// A missing value, such as the wait of a job that never started, counts as +infinity.
package stats
