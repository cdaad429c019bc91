// Package record owns what a site's own log and figures say: the recorded waits, how well a simulation
// matches them, the limits that the log suggests, and whether its load can be the site's at all.
//
// backtest, advise and size all ask this package, so that a guess of one does not become a fact of the next.
package record
