// Package verify holds the conformance suites. They compare gangplan with recordings of Kueue,
// kube-scheduler, SimGrid and ASTRA-sim, with published measurements, and with model-derived
// scenarios.
//
// A [Suite] reads cases from JSON Lines, runs each through the code that simulations use, and
// returns one [Outcome] per case. A case that needs an unmodelled feature is skipped with a reason.
package verify
