// Package quota is the tree of ClusterQueues and cohorts with their quota and usage. It mirrors the
// resource nodes of Kueue's scheduler cache, with the same names and arithmetic: usage above a
// node's local quota also counts at its parent. Mark and Undo simulate preemption.
package quota
