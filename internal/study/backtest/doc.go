// Package backtest measures how well simulated waits predict those that a job log has recorded.
//
// The log is cut at 60 % of its span of submissions. The first part gives quotas, and a correction for each
// size class and statistic, and only the second part is scored. No prediction reads a recorded start
// that lies after the cut.
package backtest
