package file

import "cmp"

// Offer is a kind of node that can be [bought](../guides/hardware.md). `size` and `plan` find the
// cheapest purchase. The new nodes take labels, taints, partitions, and CPU and memory per GPU from
// one of today's nodes, if possible of the same GPU model.
type Offer struct {
	Name     string `yaml:"name,required"`
	GPUs     int    `yaml:"gpus,required"` // of one node
	GPUModel string `yaml:"gpuModel"`      // default: that of today's nodes
	// sold together, as one rack; default: 1
	Nodes int `yaml:"nodes,positive" json:",omitzero"`
	// the full cost of one node for one hour, whether it works or not
	NodeHour float64 `yaml:"nodeHour,required"`
	// units that the cluster gets, to run a purchase that `size` has found; default: 0
	Buy int `yaml:"buy" json:",omitzero"`
	// the kind of today's nodes that a purchase extends as `scale.nodes` does; default: new racks
	Kind string `yaml:"kind" json:",omitzero"`
}

// Unit returns the number of nodes that are sold together.
func (o *Offer) Unit() int { return cmp.Or(o.Nodes, 1) }
