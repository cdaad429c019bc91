package clusters

import (
	"regexp"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// HostIndex finds the nodes that a name in a hostlist stands for.
type HostIndex struct {
	// own has every name from before scale.cluster. The list is empty if scaling removed the node.
	Own    map[string][]int32
	Copies map[string][]int32 // those that scale.cluster added
}

// copySuffix is what topology.Multiply appends to the name of a copy.
var copySuffix = regexp.MustCompile(`-x\d+$`)

// Hosts indexes the nodes by the names that a hostlist of Slurm may have.
func (cluster *Cluster) Hosts() HostIndex {
	x := HostIndex{Own: map[string][]int32{}, Copies: map[string][]int32{}}
	for i := range cluster.Declared.Nodes {
		x.Own[cluster.Declared.Nodes[i].Name] = nil
	}
	for i := range cluster.Nodes {
		name := cluster.Nodes[i].Name
		if _, original := x.Own[name]; original {
			x.Own[name] = []int32{int32(i)}
			continue
		}
		name = copySuffix.ReplaceAllString(name, "")
		x.Copies[name] = append(x.Copies[name], int32(i))
	}
	for _, pool := range cluster.Spares { // they join the partitions of the node that they copy
		name := copySuffix.ReplaceAllString(cluster.Nodes[pool.Nodes[len(pool.Nodes)-1]].Name, "")
		x.Copies[name] = append(x.Copies[name], pool.Spares...)
	}
	for _, entry := range cluster.entries {
		for k := range entry.Count {
			name := file.Numbered(entry.Name, k, entry.Count)
			x.Own[entry.Name] = append(x.Own[entry.Name], x.Own[name]...)
			x.Copies[entry.Name] = append(x.Copies[entry.Name], x.Copies[name]...)
		}
	}
	return x
}
