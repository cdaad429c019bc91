package clusters

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// spareDomain is the name of the domain that holds spares which belong to no single rack.
const spareDomain = "spares"

// sparePool names the nodes of one kind in one domain, and their spares.
type sparePool struct {
	nodes, spares []string
	last          *topology.Node
	scattered     bool // its nodes have different parents
}

// poolKey is a domain and a kind of node.
type poolKey struct {
	domain, model string
	gpus          int64
	access        int // numbers the distinct results of accessOf
}

// addSpares returns the nodes with their spares, which come last, and the tree of them all, or nil after an error.
func addSpares(list nodeList, growth Growth, described *file.Cluster, cluster *Cluster, r *stage.Report) (nodeList, *topology.Cluster, []sim.SparePool) {
	depth := 0
	if per := growth.Spares.Per; per != "" {
		depth = int(cluster.LevelAboveHost(decode.At("spares", "per"), per, r)) + 1
	}
	keys, pools := groupForSpares(list.nodes, depth, accessOf(growth.Flavors, growth.Slurm, cluster))
	added := int64(min(growth.Spares.Count, limits.Nodes.Int())) * int64(len(keys))
	if err := limits.Nodes.Check(int64(len(list.nodes)) + added); err != nil {
		r.Fail(decode.At("spares", "count"), "the cluster would have %v", err)
		return list, cluster.Cluster, nil
	}
	if added == 0 {
		return list, cluster.Cluster, nil
	}
	severalKinds := slices.ContainsFunc(keys, func(k poolKey) bool { return k.model != keys[0].model || k.gpus != keys[0].gpus })
	regular := len(list.nodes)
	list.nodes = slices.Clip(list.nodes)
	for _, key := range keys {
		pool, prefix := pools[key], key.domain
		if severalKinds {
			prefix += fmt.Sprintf("%s-%d-", key.model, key.gpus/topology.Milli)
		}
		if key.access > 0 {
			prefix += fmt.Sprintf("group%d-", key.access)
		}
		for k := range growth.Spares.Count {
			spare := pool.spare(fmt.Sprintf("%sspare-%d", prefix, k))
			list.nodes, pool.spares = append(list.nodes, spare), append(pool.spares, spare.Name)
		}
	}
	list.report = func(_ int, _, msg string) { r.Fail(decode.At("spares"), "a spare cannot be added: %s", msg) }
	grown := buildTree(list, described, r)
	if grown == nil {
		return list, nil, nil
	}
	var spares []sim.SparePool
	index := NodeIndex(grown)
	for _, key := range keys {
		pool := sim.SparePool{Nodes: IndexesOf(pools[key].nodes, index), Spares: IndexesOf(pools[key].spares, index)}
		spares = append(spares, pool)
	}
	r.Assume("spares", "the spares add %s to the cluster's %s; they replace any node of their kind that is down, at once",
		text.Count(int(added), "node"), text.Number(float64(regular), 0))
	return list, grown, spares
}

// groupForSpares groups the nodes with GPUs by their kind and the first names of their paths.
func groupForSpares(nodes []topology.Node, depth int, accessOf func(*topology.Node) string) (keys []poolKey, pools map[poolKey]*sparePool) {
	pools = map[poolKey]*sparePool{}
	accesses := map[poolKey][]string{} // by kind
	for i := range nodes {
		n := &nodes[i]
		key := poolKey{model: n.GPUModel, gpus: n.Allocatable[topology.GPU]}
		if key.gpus == 0 {
			continue
		}
		if unnamed := (poolKey{gpus: key.gpus}); key.model == topology.UnnamedModel && accesses[unnamed] != nil { // a bought node
			key = unnamed
		}
		kind, access := key, accessOf(n)
		key.access = slices.Index(accesses[kind], access)
		if key.access < 0 {
			key.access, accesses[kind] = len(accesses[kind]), append(accesses[kind], access)
		}
		if depth > 0 {
			key.domain = strings.Join(n.Path[:depth], "-") + "-"
		}
		pool := pools[key]
		if pool == nil {
			pool = &sparePool{last: n}
			pools[key], keys = pool, append(keys, key)
		}
		pool.scattered = pool.scattered || !slices.Equal(n.Path, pool.last.Path)
		pool.nodes, pool.last = append(pool.nodes, n.Name), n
	}
	return keys, pools
}

// spare copies the pool's last node. If the pool spans several racks, its spares get one of their own,
// so that no rack is favoured.
func (p *sparePool) spare(name string) topology.Node {
	n := *p.last
	n.Name, n.Labels = name, maps.Clone(n.Labels)
	delete(n.Labels, "kubernetes.io/hostname")
	if p.scattered {
		n.Path = append(slices.Clone(n.Path[:len(n.Path)-1]), spareDomain)
		domain := topology.NVLinkDomain(&n)
		maps.DeleteFunc(n.Labels, func(_, value string) bool { return domain != "" && value == domain })
	}
	return n
}

// accessOf returns a function whose text is equal for two nodes if they have the same taints, flavors
// and partitions. A spare is of use only to the jobs that may run on it, so it replaces no other node.
func accessOf(given []file.Flavor, site *file.Slurm, cluster *Cluster) func(*topology.Node) string {
	partitions := map[string][]int{} // by node
	if site != nil {
		hosts := cluster.Hosts()
		for i := range site.Partitions {
			names, _ := slurm.Hosts(site.Partitions[i].Nodes) // the stage of Slurm reports an error
			for _, name := range names {
				for _, node := range slices.Concat(hosts.Own[name], hosts.Copies[name]) {
					member := cluster.Nodes[node].Name
					partitions[member] = append(partitions[member], i)
				}
			}
		}
	}
	return func(n *topology.Node) string {
		var flavors []int
		for i := range given {
			flavor := topology.Flavor{Labels: given[i].NodeLabels}
			if flavor.Has(n) {
				flavors = append(flavors, i)
			}
		}
		return fmt.Sprint(n.Taints, flavors, slices.Compact(partitions[n.Name]))
	}
}

// Marked returns the cluster, or a copy in which the nodes that are not in service at time 0 have
// labels.Spare or labels.Later.
func (c *Cluster) Marked() *topology.Cluster {
	rented := slices.Concat(c.Rented...)
	if len(c.Spares)+len(rented)+len(c.later) == 0 {
		return c.Cluster
	}
	marked := *c.Cluster
	marked.Nodes = slices.Clone(c.Nodes)
	mark := func(node int32, label string) {
		marked.Nodes[node].Labels = lists.Merged(map[string]string{label: ""}, marked.Nodes[node].Labels)
	}
	for _, pool := range c.Spares {
		for _, spare := range pool.Spares {
			mark(spare, labels.Spare)
		}
	}
	for _, node := range rented {
		mark(node, labels.Later)
	}
	for node := range int32(len(c.Nodes)) {
		if c.later[c.Nodes[node].Name] {
			mark(node, labels.Later)
		}
	}
	return &marked
}
