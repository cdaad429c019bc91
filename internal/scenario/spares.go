package scenario

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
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

// addSpares rebuilds the cluster with its spares, which follow the listed nodes.
func (r *resolver) addSpares(list nodeList) nodeList {
	depth := 0
	if per := r.Spares.Per; per != "" {
		depth = int(r.levelAboveHost(decode.At("spares", "per"), per)) + 1
	}
	keys, pools := groupForSpares(list.nodes, depth, r.accessOf())
	added := int64(min(r.Spares.Count, limits.Nodes.Int())) * int64(len(keys))
	if err := limits.Nodes.Check(int64(len(list.nodes)) + added); err != nil {
		r.fail(decode.At("spares", "count"), "the cluster would have %v", err)
		return list
	}
	if added == 0 {
		return list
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
		for k := range r.Spares.Count {
			spare := pool.spare(fmt.Sprintf("%sspare-%d", prefix, k))
			list.nodes, pool.spares = append(list.nodes, spare), append(pool.spares, spare.Name)
		}
	}
	list.report = func(_ int, _, msg string) { r.fail(decode.At("spares"), "a spare cannot be added: %s", msg) }
	r.cluster = r.build(list)
	if r.cluster == nil {
		return list
	}
	index := nodeIndex(r.cluster)
	for _, key := range keys {
		pool := sim.SparePool{Nodes: indexesOf(pools[key].nodes, index), Spares: indexesOf(pools[key].spares, index)}
		r.out.Config.Spares = append(r.out.Config.Spares, pool)
	}
	r.assume("spares", "the spares add %s to the cluster's %s; they replace any node of their kind that is down, at once",
		text.Count(int(added), "node"), text.Number(float64(regular), 0))
	if r.Failures == nil && len(r.Events) == 0 {
		r.remark("unused-spares", "the spares are never used: the scenario has neither failures nor events")
	}
	return list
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

func indexesOf(names []string, index map[string]int32) (nodes []int32) {
	for _, name := range names {
		nodes = append(nodes, index[name])
	}
	return nodes
}

// Nodes counts the nodes of the cluster without its spares.
func (s *Scenario) Nodes() int {
	n := len(s.Config.Cluster.Nodes)
	for _, pool := range s.Config.Spares {
		n -= len(pool.Spares)
	}
	return n
}
