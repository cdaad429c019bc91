package file

// RentedPool is a kind of node that is [rented](../concepts/rented.md) while jobs need it, and billed from
// launch to removal. Its nodes take labels, taints, partitions, racks, and CPU and memory per GPU from an
// owned node, if possible of the same GPU model.
type RentedPool struct {
	Name     string  `yaml:"name,required"`     // identifies the pool in results
	Max      int     `yaml:"max,required"`      // the most nodes at once
	GPUs     int     `yaml:"gpus,required"`     // of one node
	GPUModel string  `yaml:"gpuModel"`          // the model of its GPUs; default: the model of the owned nodes
	NodeHour float64 `yaml:"nodeHour,required"` // the price of one node for one hour

	// added to those of the owned node, as for a flavor
	Labels map[string]string `yaml:"labels" json:",omitzero"`
	// nodes in one rack; default: as for the owned node, or else max
	RackHosts int `yaml:"rackHosts,positive" json:",omitzero"`
	// nodes in one NVLink domain; default: as for an owned node of the same model
	NVLinkHosts int `yaml:"nvlinkHosts,positive" json:",omitzero"`

	After  Duration  `yaml:"after"`  // the wait of a job before nodes are launched for it; default: 0s
	Boot   *Duration `yaml:"boot"`   // from launch until a node takes pods; default: 5m
	Idle   *Duration `yaml:"idle"`   // for which an empty node stays; default: 10m
	Atomic bool      `yaml:"atomic"` // launch all the nodes that a job lacks, or none; default: node by node

	Stock  []Stock   `yaml:"stock"`  // in the order of time; default: max at all times
	Notice *Duration `yaml:"notice"` // from a fall of the stock until nodes are taken away; default: 2m
}

// Stock is how many nodes of a pool can exist at once, until the next entry. Before the first it is max.
type Stock struct {
	At    Moment `yaml:"at,required"`    // from time 0, or a date (see startDate)
	Nodes int    `yaml:"nodes,required"` // the most nodes that the pool can have from then on
}
