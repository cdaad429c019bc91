// Package backtest measures how well simulated waits predict those that a job log has recorded.
//
// The log is cut at 60 % of its span of submissions. The first part shows the site, and gives a correction for each
// size class and statistic. Only the second part is scored, and nothing is fitted to its jobs.
//
// start.go chooses the start of a log under backfill, so that every policy has the same jobs. An empty start
// is in doubt if a tenth of the work lies after the last submission. A warm one is if its jobs add a quarter
// to the work, and no recorded waits support it. The answers then try the other start too.
package backtest
