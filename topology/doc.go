// Package topology describes a cluster as a tree of named levels (zone, rack, host) over a list of
// nodes. It mirrors Kueue's Topology and ResourceFlavor, and Kubernetes' taint and affinity rules.
//
// [Build] orders the nodes so that every domain is an interval of node indices, which the engine
// and the policies rely on. [Synthetic] and [Multiply] generate node lists.
//
// A [Cluster] is immutable and safe for concurrent use. Allocation and node health belong to
// package sim, and the network to package fabric.
package topology
