// Package outages reads the log of node failures that a scenario replays. Read lays the outages over
// the cluster before the workload is known, and Align then places them in the time of the run.
package outages
