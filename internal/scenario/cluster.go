package scenario

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// The level names that need no declaration, highest first, and the default levels of a synthetic
// cluster.
var (
	standardLevels  = []string{"zone", "block", "rack", "host"}
	syntheticLevels = []string{"zone", "rack", "host"}
)

const hostLevel = "host"

// nodeList holds the nodes before the topology is built, with a callback that positions their
// errors.
type nodeList struct {
	levels []string
	nodes  []topology.Node
	report func(node int, field, msg string)
}

// resolveCluster builds the cluster before and after scaling, and reports success.
func (r *resolver) resolveCluster() bool {
	list, ok := r.nodeList()
	if !ok {
		return false
	}
	r.nameGPUs(list.nodes)
	r.jobNodes, r.listedNames = r.build(list), namesOf(list.nodes)
	r.cluster = r.jobNodes
	if y := r.Scale.Cluster; r.cluster != nil && y != 0 && y != 1 {
		list = r.scaleCluster(list, y)
	}
	if r.cluster != nil && r.Spares != nil {
		list = r.addSpares(list)
	}
	r.nodeNames = namesOf(list.nodes)
	if r.cluster == nil {
		return false
	}
	const maxModels = 63
	if n := len(r.cluster.Models); n > maxModels {
		r.fail(decode.At("cluster"), "%d GPU models: expected at most %d", n, maxModels)
	}
	r.out.Config.Cluster = r.cluster
	return true
}

func (r *resolver) scaleCluster(list nodeList, y float64) nodeList {
	var err error
	count := len(list.nodes)
	if list.nodes, err = topology.Multiply(list.nodes, y); err != nil {
		msg := err.Error()
		if e, ok := errors.AsType[*topology.FieldError](err); ok {
			msg = e.Problem
		}
		r.fail(decode.At("scale", "cluster"), "%s", msg)
		return list
	}
	report := list.report
	list.report = func(node int, field, msg string) { report(node%count, field, msg) }
	r.cluster = r.build(list)
	return list
}

// build returns the topology tree, or nil after an error.
func (r *resolver) build(list nodeList) *topology.Cluster {
	c, err := topology.Build(list.levels, list.nodes)
	if err == nil {
		c.Name = r.File.Cluster.Topology
		return c
	}
	if e, ok := errors.AsType[*topology.NodeError](err); ok {
		msg := e.Problem
		if e.Field == "name" && e.Name != "" {
			msg = decode.Quote(e.Name) + " is the name of another node too"
		}
		list.report(e.Index, e.Field, msg)
	} else if e, ok := errors.AsType[*topology.FieldError](err); ok {
		r.fail(decode.At("cluster", e.Field), "%s", e.Problem)
	} else {
		r.fail(decode.At("cluster"), "%v", err)
	}
	return nil
}

func (r *resolver) nodeList() (nodeList, bool) {
	c := &r.File.Cluster
	kind, ok := r.oneOf(decode.At("cluster"), []string{"synthetic", "nodes", "from"}, c.Synthetic != nil, c.Nodes != nil, c.From != nil)
	if !ok {
		return nodeList{}, false
	}
	before := r.errs.Len()
	var list nodeList
	switch kind {
	case "synthetic":
		list = r.syntheticNodes(c.Synthetic)
	case "nodes":
		p := decode.At("cluster", "nodes")
		list = r.listedNodes(c.Nodes, firstNonNil(c.Levels, levelsOf(c.Nodes)), func(entry int, field, msg string) {
			r.fail(p.To(entry, field), "%s", msg)
		})
	case "from":
		list = r.nodesFrom(c.From)
	}
	return list, r.errs.Len() == before
}

// firstNonNil returns the first list that is not nil.
func firstNonNil[T any](lists ...[]T) []T {
	i := slices.IndexFunc(lists, func(l []T) bool { return l != nil })
	return lists[max(i, 0)]
}

// plural returns the field name under which a synthetic cluster counts the domains of a level.
func plural(level string) string {
	for _, end := range []string{"s", "x", "z", "ch", "sh"} {
		if strings.HasSuffix(level, end) {
			return level + "es"
		}
	}
	return level + "s"
}

func (r *resolver) syntheticNodes(given *file.Synthetic) nodeList {
	levels := firstNonNil(r.File.Cluster.Levels, syntheticLevels)
	p := decode.At("cluster", "synthetic")
	words := make([]string, len(levels))
	for i, l := range levels {
		words[i] = plural(l)
	}
	for _, name := range slices.Sorted(maps.Keys(given.Counts)) {
		if !slices.Contains(words, name) {
			known := append(slices.Clone(words), "gpus", "gpuModel", "cpu", "memory", "nvlinkHosts", "resources", "gpuShares", "labels")
			r.fail(p.To(name), "unknown field: expected some of %s%s", strings.Join(known, ", "), text.Hint(name, known))
		}
	}
	s := topology.Synthetic{Levels: levels, GPUs: given.GPUs, GPUModel: given.GPUModel, CPU: int64(given.CPU), Memory: int64(given.Memory),
		NVLinkHosts: given.NVLinkHosts}
	for i, name := range words {
		n, ok := given.Counts[name]
		if i == len(words)-1 && !ok {
			r.fail(p.To(name), "missing: expected how many there are in each %s", aboveHost(levels))
		}
		s.Counts = append(s.Counts, cmp.Or(n, 1))
	}
	if given.CPU == 0 || given.Memory == 0 {
		r.assumeNodes()
	}
	nodes, err := s.Nodes()
	if e, ok := errors.AsType[*topology.FieldError](err); ok {
		r.fail(r.syntheticPath(levels, e.Field), "%s", e.Problem)
	}
	for i := range nodes {
		if own := nodes[i].Labels; given.Labels != nil {
			nodes[i].Labels = maps.Clone(given.Labels)
			maps.Copy(nodes[i].Labels, own)
		}
		if field, problem := setExtended(&nodes[i], given.Resources, given.GPUShares); problem != "" {
			r.fail(p.To(field), "%s", problem)
			break
		}
	}
	return nodeList{levels, nodes, func(_ int, field, msg string) { r.fail(p.To(field), "%s", msg) }}
}

// aboveHost names the domains that hosts are counted in.
func aboveHost(levels []string) string {
	if len(levels) < 2 {
		return "cluster"
	}
	return levels[len(levels)-2]
}

// syntheticPath maps a field name of package topology to its path in the scenario.
func (r *resolver) syntheticPath(levels []string, field string) decode.Path {
	switch {
	case field == "levels":
		return decode.At("cluster", "levels")
	case slices.Contains(levels, field):
		return decode.At("cluster", "synthetic", plural(field))
	}
	return decode.At("cluster", "synthetic", field)
}

func (r *resolver) assumeNodes() {
	r.assume("default-node-resources", "nodes without CPU or memory: %d CPU and %d GiB per GPU",
		topology.DefaultCPUPerGPU/topology.Milli, topology.DefaultMemoryPerGPU/topology.GiB)
}

// levelsOf infers the levels from the longest node path, or else from the standard levels that the
// nodes name.
func levelsOf(nodes []file.Node) []string {
	named := map[string]bool{hostLevel: true}
	deepest := 0
	for i := range nodes {
		for level := range nodes[i].Domains {
			named[level] = true
		}
		deepest = max(deepest, len(nodes[i].Path))
	}
	switch deepest {
	case 0:
	case 1:
		return []string{"rack", hostLevel}
	case 2:
		return syntheticLevels
	default:
		return standardLevels
	}
	return slices.DeleteFunc(slices.Clone(standardLevels), func(l string) bool { return !named[l] })
}

// listedNodes expands entries into nodes and passes the errors of an entry to the callback.
func (r *resolver) listedNodes(entries []file.Node, levels []string, report func(entry int, field, msg string)) nodeList {
	list := nodeList{levels: levels}
	var entryOf []int
	list.report = func(node int, field, msg string) { report(entryOf[node], field, msg) }
	if i := firstOverNodeLimit(entries); i >= 0 {
		report(i, "count", "the cluster would have "+limits.Nodes.Exceeded().Error())
		return list
	}
	for i := range entries {
		n := &entries[i]
		node, field, problem := nodeOf(n, levels)
		if problem == "" {
			field, problem = "labelSet", r.addLabelSet(&node, n.LabelSet)
		}
		if problem != "" {
			report(i, field, problem)
			continue
		}
		if n.CPU == 0 || n.Memory == 0 {
			r.assumeNodes()
		}
		for k := range max(1, n.Count) {
			node.Name = numbered(n.Name, k, n.Count)
			list.nodes, entryOf = append(list.nodes, node), append(entryOf, i)
		}
	}
	return list
}

// firstOverNodeLimit returns the first entry that makes the cluster too large, or -1.
func firstOverNodeLimit(entries []file.Node) int {
	room := limits.Nodes.Int()
	for i := range entries {
		if room -= max(1, entries[i].Count); room < 0 {
			return i
		}
	}
	return -1
}

// numbered returns the name of copy k, zero-padded so that names sort numerically. With count 0 the
// name has no number.
func numbered(name string, k, count int) string {
	if count == 0 {
		return name
	}
	number := strconv.Itoa(k)
	zeros := max(0, len(strconv.Itoa(count-1))-len(number))
	return name + "-" + strings.Repeat("0", zeros) + number
}

// nodeOf converts an entry to a node. problem is empty on success.
func nodeOf(n *file.Node, levels []string) (node topology.Node, field, problem string) {
	if n.GPUs < 0 || n.GPUs > topology.MaxGPUsPerHost {
		return node, "gpus", fmt.Sprintf("%d: expected 0 to %d", n.GPUs, topology.MaxGPUsPerHost)
	}
	node = topology.Node{GPUModel: n.GPUModel, Labels: n.Labels, Allocatable: topology.DefaultAllocatable(int64(n.GPUs))}
	if n.NVLinkDomain != "" {
		node.Labels = maps.Clone(n.Labels)
		if node.Labels == nil {
			node.Labels = map[string]string{}
		}
		node.Labels[topology.NVLinkDomainLabel] = n.NVLinkDomain
	}
	given := topology.Resources{topology.CPU: int64(n.CPU), topology.Memory: int64(n.Memory), topology.Pods: n.Pods}
	for resource := range given {
		node.Allocatable[resource] = cmp.Or(given[resource], node.Allocatable[resource])
	}
	if node.Taints, problem = taintsOf(n.Taints); problem != "" {
		return node, "taints", problem
	}
	if field, problem = setExtended(&node, n.Resources, n.GPUShares); problem != "" {
		return node, field, problem
	}
	node.Path, field, problem = pathOf(n, levels)
	return node, field, problem
}

// pathOf returns the names of a node's domains above the host.
func pathOf(n *file.Node, levels []string) (names []string, field, problem string) {
	above := levels[:max(0, len(levels)-1)]
	for _, level := range slices.Sorted(maps.Keys(n.Domains)) {
		if !slices.Contains(above, level) {
			known := append(slices.Clone(above), "name", "count", "gpus", "gpuModel", "cpu", "memory", "pods", "path", "labels", "taints", "nvlinkDomain")
			return nil, level, "unknown field, and not among the levels, " + strings.Join(levels, ", ") + ", which cluster.levels can change" + text.Hint(level, known)
		}
	}
	switch {
	case n.Path != nil && n.Domains != nil:
		return nil, "path", "expected either the path or the names of the levels, not both"
	case n.Path != nil && len(n.Path) != len(above):
		return nil, "path", fmt.Sprintf("%d names: expected one for each of %s", len(n.Path), strings.Join(above, ", "))
	case n.Path != nil:
		return n.Path, "", ""
	}
	names = make([]string, 0, len(above))
	for _, level := range above {
		if n.Domains[level] == "" {
			return nil, level, "missing: expected the name of the node's " + level
		}
		names = append(names, n.Domains[level])
	}
	return names, "", ""
}

func nodeIndex(c *topology.Cluster) map[string]int32 {
	index := make(map[string]int32, len(c.Nodes))
	for i := range c.Nodes {
		index[c.Nodes[i].Name] = int32(i)
	}
	return index
}

// unknownNode returns the message for an unknown node. It bounds the search for a suggestion, which is
// slow in a very large cluster.
func unknownNode(name string, c *topology.Cluster) string {
	var known []string
	for i := range c.Nodes[:min(len(c.Nodes), 10_000)] {
		known = append(known, c.Nodes[i].Name)
	}
	return decode.Quote(name) + ": expected the name of a node" + text.Hint(name, known)
}
