// Package kueueversion lists the Kueue versions that gangplan models and how they differ: default
// feature gates, bug fixes without a gate, and waitForPodsReady defaults. A version is one row of
// [All]. The package imports no other part of gangplan.
package kueueversion
