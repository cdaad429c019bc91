// Package workloads describes the jobs of a simulation: their requests, durations and training
// models. A Job mirrors Kueue's Workload: one gang, made of PodSets that must run together.
//
// A trace becomes a workload through Validate, Window, ScaleLoad, Shape and Sort. Synthetic
// generates a workload from a seed instead, and LookupModel returns the compute and communication
// profile of a published model.
//
// Times are int64 nanoseconds and quantities are int64. The package is deterministic: it iterates
// over no map, reads no clock and keeps no state between calls.
package workloads
