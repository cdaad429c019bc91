// Package audit explains the recorded waits of a log without a simulation. It rebuilds the use of GPUs from the
// recorded starts, and gives each second of each wait one cause. docs/guides/backtest.md has the rules.
package audit
