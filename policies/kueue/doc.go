// Package kueue is the Admitter that mirrors Kueue's queue manager and Workload controllers. Each
// cycle passes one head per ClusterQueue to package admission and commits the outcome. With a
// topology, package tas assigns the pods to domains before admission.
//
// A BestEffortFIFO queue groups jobs into equivalence classes and parks inadmissible ones until
// their cohort tree releases quota. StrictFIFO has one class that is never parked. Only cohort
// trees that changed get a cycle, because the others would repeat their decisions. Queues
// with equal heads are retried as a group.
//
// A user's hooks are called in hooks.go. queueorder.go, holds.go and confine.go apply their answers.
//
// In this package j is the index of a job, and w that of its workload, which exists only while the
// job is live. Other jobs take eight bytes each, or twelve under admission fair sharing.
package kueue
