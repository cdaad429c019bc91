// Package kueueversion lists the Kueue versions that gangplan models and how they differ: default
// feature gates, bug fixes without a gate, and waitForPodsReady defaults. rules.go says from which patch
// each rule applies. Package upstream lists all feature gates with the releases that have them.
package kueueversion
