// Package queue provides the two queues in which pods wait for the kube-scheduler Binder. Both park
// whole equivalence classes. [Classes] is a priority queue for runs in which attempts and backoffs
// take no time. [Queue] mirrors kube-scheduler's active, backoff and unschedulable queues, and
// replays attempts that must fail in runs of pods. Kueue's Workloads wait in a list of their own, in
// package kueue.
package queue
