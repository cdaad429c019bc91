package clusters

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// OfSlurm lists the nodes of a finished slurm.Cluster.
func OfSlurm(c *slurm.Cluster) file.Cluster {
	out := file.Cluster{Levels: append(slices.Clone(c.Levels), hostLevel)}
	for _, n := range c.Nodes {
		node := file.Node{Name: n.Name, GPUs: n.GPUs, GPUModel: n.GPUModel,
			CPU: file.Milli(n.CPUs * topology.Milli), Memory: file.Bytes(n.Memory), Path: n.Path, NVLinkDomain: n.NVLinkDomain}
		if n.Shards > 0 && n.GPUs > 0 {
			node.Labels = map[string]string{ShardsLabel: strconv.FormatInt(max(1, n.Shards/int64(n.GPUs)), 10)}
		}
		addSlices(&node, &n)
		out.Nodes = append(out.Nodes, node)
	}
	return out
}

// addSlices lists a node's MIG slices, and beside them the GPUs that remain whole.
func addSlices(node *file.Node, n *slurm.Node) {
	if n.Slices == nil {
		return
	}
	node.Resources, node.GPUShares = map[string]file.Amount{}, map[string]file.Milli{}
	for profile, s := range n.Slices {
		node.Resources[MigPrefix+profile], node.GPUShares[MigPrefix+profile] = file.Amount(s.Count), file.Milli(s.Milli)
	}
	if whole := n.GPUs - n.SlicedGPUs; whole > 0 {
		node.Resources[topology.GPU.String()] = file.Amount(whole)
	}
}

func (f *nodeFile) readSlurm(src *tableread.Source) error {
	var c slurm.Cluster
	if err := c.Add(src); err != nil {
		return err
	}
	if err := c.Finish(f.gpus); err != nil {
		return err
	}
	f.Cluster, f.warnings = OfSlurm(&c), c.Notes
	for i := range c.Nodes {
		f.lines = append(f.lines, c.Nodes[i].Line())
	}
	return nil
}

// WholeGPUType returns the type of GPU that Slurm's log gives a job, or "" if that is none or a MIG slice.
func WholeGPUType(j *workloads.Job) string {
	if _, isSlice := slurm.ParseMIG(j.Slurm.GPUType); isSlice {
		return ""
	}
	return j.Slurm.GPUType
}
