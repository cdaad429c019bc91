// Package size finds the first value of a scenario field at which all targets are met. It scans the
// range, bisects, and checks the neighbours of the answer. buy.go tells how a search for the fewest nodes
// becomes a purchase.
//
// Every value runs under the same seeds (common random numbers). The next values depend only on
// earlier results, so the answer is the same on any number of processors.
package size
