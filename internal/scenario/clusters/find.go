package clusters

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// NodeIndex maps the names of the nodes to their indexes.
func NodeIndex(c *topology.Cluster) map[string]int32 {
	index := make(map[string]int32, len(c.Nodes))
	for i := range c.Nodes {
		index[c.Nodes[i].Name] = int32(i)
	}
	return index
}

// UnknownNode returns the message for an unknown node. It bounds the search for a suggestion, which is
// slow in a very large cluster.
func UnknownNode(name string, c *topology.Cluster) string {
	known := NamesOf(c.Nodes[:min(len(c.Nodes), 10_000)])
	return decode.Quote(name) + ": expected the name of a node" + text.Hint(name, known)
}

// NodeFinder returns the position of a node.
type NodeFinder func(name string) (int32, bool)

// NewNodeFinder also accepts a name whose numbers are padded with other zeros, because the padding of
// generated names changes with their count.
func NewNodeFinder(names []string) NodeFinder {
	index := make(map[string]int32, 2*len(names))
	for i, name := range slices.Backward(names) {
		index[text.Unpadded(name)] = int32(i)
	}
	for i, name := range names {
		index[name] = int32(i)
	}
	return func(name string) (int32, bool) {
		i, ok := index[name]
		if !ok {
			i, ok = index[text.Unpadded(name)]
		}
		return i, ok
	}
}

// NamesOf returns the names of the nodes in order.
func NamesOf(nodes []topology.Node) []string {
	return lists.Map(nodes, func(n topology.Node) string { return n.Name })
}

// LevelAboveHost returns the index of a level, or -1 after an error.
func (cluster *Cluster) LevelAboveHost(p decode.Path, name string, r *stage.Report) int32 {
	above := cluster.Levels[:cluster.HostLevel()]
	level := slices.Index(above, name)
	if level < 0 {
		r.Fail(p, "%s: expected a level above the host, and the cluster has %s%s",
			decode.Quote(name), cmp.Or(strings.Join(above, ", "), "none"), text.Hint(name, above))
	}
	return int32(level)
}

// CheckLevel fails at p unless the cluster has the level.
func (cluster *Cluster) CheckLevel(p decode.Path, level string, r *stage.Report) {
	if cluster.Level(level) < 0 {
		r.Fail(p, "%s", UnknownLevel(level, cluster.Cluster))
	}
}

// UnknownLevel returns the message for a level that the cluster lacks.
func UnknownLevel(level string, c *topology.Cluster) string {
	hint := text.Hint(level, c.Levels)
	if strings.Contains(level, "/") {
		hint = fmt.Sprintf("; map the label to one, as with --set 'cluster.levelLabels={%s: %s}'",
			decode.Printable(level), c.Levels[max(0, c.HostLevel()-1)])
	}
	return decode.Quote(level) + ": expected a level of the cluster, one of " + strings.Join(c.Levels, ", ") + hint
}

// IndexesOf looks up names in a result of NodeIndex.
func IndexesOf(names []string, index map[string]int32) []int32 {
	return lists.Map(names, func(name string) int32 { return index[name] })
}

// HostIndex finds the nodes that a name in a hostlist stands for.
type HostIndex struct {
	// own has every name from before scale.cluster. The list is empty if scaling removed the node.
	Own    map[string][]int32
	Copies map[string][]int32 // those that scale.cluster or an addition added
}

// copySuffix is what topology.Multiply appends to the name of a copy.
var copySuffix = regexp.MustCompile(`-x\d+$`)

// originalOf returns the name of the declared node that another one copies, or is like.
func (cluster *Cluster) originalOf(name string) string {
	return cmp.Or(cluster.likes[name], copySuffix.ReplaceAllString(name, ""))
}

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
		name = cluster.originalOf(name)
		x.Copies[name] = append(x.Copies[name], int32(i))
	}
	for _, pool := range cluster.Spares { // they join the partitions of the node that they copy
		name := cluster.originalOf(cluster.Nodes[pool.Nodes[len(pool.Nodes)-1]].Name)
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
