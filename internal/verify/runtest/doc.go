// Package runtest has only tests and benchmarks of whole runs. Each takes a scenario through the loader,
// the engine, the policies and the metrics, and so belongs to none of those packages.
package runtest
