// Package workload is the stage that makes the jobs of a scenario. Resolve, in workload.go, tells the
// steps: it reads or draws each source, completes and checks its jobs, and assembles the run from them.
package workload
