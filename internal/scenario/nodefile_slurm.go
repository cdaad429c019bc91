package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
)

// SlurmCluster lists the nodes of a finished slurm.Cluster.
func SlurmCluster(c *slurm.Cluster) Cluster {
	out := Cluster{Levels: append(slices.Clone(c.Levels), hostLevel)}
	for _, n := range c.Nodes {
		out.Nodes = append(out.Nodes, Node{Name: n.Name, GPUs: n.GPUs, GPUModel: n.GPUModel,
			CPU: Milli(n.CPUs * topology.Milli), Memory: Bytes(n.Memory), Path: n.Path, NVLinkDomain: n.NVLinkDomain})
	}
	return out
}

func (f *nodeFile) readSlurm(src *tableread.Source) error {
	var c slurm.Cluster
	if err := c.Add(src); err != nil {
		return err
	}
	if err := c.Finish(f.gpus); err != nil {
		return err
	}
	f.Cluster, f.warnings = SlurmCluster(&c), c.Notes
	for i := range c.Nodes {
		f.lines = append(f.lines, c.Nodes[i].Line())
	}
	return nil
}
