// Package podsets holds the operations on a job's PodSets that scenarios, traces and reports share:
// the roles of MPI and Spark, the levels of inter-pod constraints, and the GPU time of a job.
package podsets
