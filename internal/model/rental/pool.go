package rental

import (
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/topology"
)

// Pool is a set of equal nodes that exist only while they are rented. Its times are ns.
type Pool struct {
	Name     string
	Nodes    []int32 // in the cluster: as many as the pool can ever have at once, which may be none
	NodeHour float64 // the price of one node for one hour

	After  int64 // the wait of a job before nodes are launched for it
	Boot   int64 // from launch until a node takes pods
	Idle   int64 // for which an empty node stays
	Atomic bool  // all the nodes that a job lacks are launched, or none

	Stock  []Stock // by time. Before the first entry all nodes can be had
	Notice int64   // from a fall of the stock until nodes are taken away
}

// Stock is how many nodes of a pool can exist at once from a time on, in ns.
type Stock struct {
	At    int64
	Nodes int
}

// Use is what a node does between its launch and its removal.
type Use uint8

// The uses.
const (
	Booting     Use = iota
	Idle            // it is empty
	PartialGang     // it only serves jobs that wait for further nodes
	InUse
	NumUses
)

// Time is the time for which the nodes of a pool are billed, in milli-GPU x ns.
type Time struct {
	InWindow [NumUses]uint128.Uint128 // the measurement window, by use
	Outside  uint128.Uint128          // before and after the window
	Held     int                      // the nodes that partial gangs still hold when the run ends
}

// OwnedNodes counts the nodes that are in no pool. They are the first of the cluster.
func OwnedNodes(c *topology.Cluster, pools []Pool) int {
	nodes := len(c.Nodes)
	for i := range pools {
		nodes -= len(pools[i].Nodes)
	}
	return nodes
}

// OwnedGPUs returns the milli-GPU of each model on the nodes that are in no pool.
func OwnedGPUs(c *topology.Cluster, pools []Pool) []int64 {
	gpus := c.GPUsByModel()
	for i := range pools {
		for _, node := range pools[i].Nodes {
			gpus[c.Nodes[node].Model] -= c.Nodes[node].Allocatable[topology.GPU]
		}
	}
	return gpus
}
