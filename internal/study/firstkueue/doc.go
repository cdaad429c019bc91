// Package firstkueue writes the manifests that give Kueue to a site which runs kube-scheduler alone.
//
// The first Kueue has one rule: a job starts when all its pods have a node. So it has one Topology of hosts, one flavor for all
// nodes, and one ClusterQueue whose quota never binds. A namespace with a ResourceQuota gets a ClusterQueue with the same limits.
// docs/guides/hangs.md gives the reason for each part.
//
// # Files
//
// design.go makes the [Design] of a scenario, levels.go adds its racks, and refusals.go says when a first Kueue could do harm. files.go writes the objects,
// readme.go the steps and their undo, and replay.go gives a scenario those objects through the reader of manifests.
package firstkueue
