// Package queue provides scheduling queues that park whole equivalence classes. [Classes] mirrors
// the heap and the inadmissible set of a Kueue ClusterQueue. [Queue] mirrors kube-scheduler's
// active, backoff and unschedulable queues, and replays attempts that must fail in runs of pods.
package queue
