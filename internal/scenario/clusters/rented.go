package clusters

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// checkPools reports whether the sizes of the rented pools are valid. The rest is checked with their times.
func checkPools(pools []file.RentedPool, r *stage.Report) bool {
	before, seen, room := r.Errors.Len(), map[string]bool{}, limits.Nodes.Int()
	for i := range pools {
		pool, p := &pools[i], decode.At("rented", i)
		r.CheckUnique(p, "pool", pool.Name, seen)
		if pool.GPUs < 1 || pool.GPUs > topology.MaxGPUsPerHost {
			r.Fail(p.To("gpus"), "%d: expected 1 to %d GPUs for each node", pool.GPUs, topology.MaxGPUsPerHost)
		}
		if pool.RackHosts > 0 && pool.NVLinkHosts > pool.RackHosts {
			r.Fail(p.To("nvlinkHosts"), "%d: expected at most rackHosts, %d", pool.NVLinkHosts, pool.RackHosts)
		}
		if pool.Max < 0 || pool.Max > room {
			r.Fail(p.To("max"), "%d: expected 0 to %d nodes", pool.Max, room)
			continue
		}
		room -= pool.Max
	}
	return r.Errors.Len() == before
}

// largestSize returns the most nodes that a pool can ever have. A job that needs more never fits.
func largestSize(pool *file.RentedPool) int {
	if len(pool.Stock) == 0 || pool.Stock[0].At != 0 {
		return pool.Max
	}
	largest := slices.MaxFunc(pool.Stock, func(a, b file.Stock) int { return cmp.Compare(a.Nodes, b.Nodes) })
	return max(0, min(pool.Max, largest.Nodes))
}

// showsRackSize reports whether GPUs stand in several racks or in an NVLink domain. One plain rack is how a
// scenario describes a cluster whose racks do not matter.
func showsRackSize(c *topology.Cluster) bool {
	some := likeNode(c, "")
	return slices.ContainsFunc(c.Nodes, func(n topology.Node) bool {
		return n.Model >= 0 && (topology.NVLinkDomain(&n) != "" || !slices.Equal(n.Path, some.Path))
	})
}

// additionOf describes some nodes of a pool's kind, apart from all others at every level.
func (cluster *Cluster) additionOf(pool *file.RentedPool, at decode.Path, name string, count int) addition {
	a := addition{at: at, name: name, model: pool.GPUModel, gpus: pool.GPUs, count: count,
		perRack: pool.RackHosts, perNVLink: pool.NVLinkHosts, site: "rented-" + name, labels: pool.Labels}
	switch {
	case a.perRack > 0:
	case !cluster.hasGPURacks:
		a.perRack = count
	default: // an NVLink domain lies within one rack
		a.perRack = max(a.perNVLink, rackSize(cluster.Declared, likeNode(cluster.Declared, a.model)))
	}
	return a
}

// declareRented returns the nodes that stand for the declared cluster if none is owned: the pools at
// their max, with the default CPU and memory. The load and the shapes of jobs derive from them.
func declareRented(pools []file.RentedPool, levels []string, r *stage.Report) nodeList {
	assumeNodes(r)
	list := nodeList{levels: levels, report: func(_ int, _, msg string) { r.Fail(decode.At("rented"), "its nodes cannot be added: %s", msg) }}
	for i := range pools {
		pool := &pools[i]
		path := slices.Repeat([]string{"rented-" + pool.Name}, max(0, len(levels)-1))
		node := topology.Node{GPUModel: pool.GPUModel, Path: path, Allocatable: topology.DefaultAllocatable(int64(pool.GPUs))}
		for k := range max(1, pool.Max) {
			node.Name = fmt.Sprintf("%s-%d", pool.Name, k)
			list.nodes = append(list.nodes, node)
		}
	}
	return list
}

// addOwned gives a cluster that lists no nodes as many as scale.cluster says.
func (cluster *Cluster) addOwned(list *nodeList, like *file.RentedPool, count float64, r *stage.Report) {
	p := decode.At("scale", "cluster")
	if count != math.Trunc(count) || count > float64(limits.Nodes.Int()) {
		r.Fail(p, "%g: the cluster lists no nodes, so this is the number of owned ones: expected a whole number up to %d", count, limits.Nodes.Int())
		return
	}
	r.Assume("owned-like-pool", "the owned nodes are like those of the pool %s", like.Name)
	owned := cluster.additionOf(like, p, "owned", int(count))
	owned.site = owned.name
	cluster.addNodes(list, owned, r)
}

// addRented appends the nodes of the pools to the list, and builds the cluster again.
func (cluster *Cluster) addRented(list nodeList, pools []file.RentedPool, described *file.Cluster, r *stage.Report) {
	owned := len(list.nodes)
	names := make([][]string, len(pools))
	for i := range pools {
		pool := &pools[i]
		nodes := cluster.additionOf(pool, decode.At("rented", i), pool.Name, largestSize(pool))
		names[i] = cluster.addNodes(&list, nodes, r)
		if hasRacks := len(list.levels) > 1 && nodes.perRack < nodes.count; hasRacks && pool.RackHosts == 0 {
			r.Assume("rented-racks", "pool %s: its racks have %s (rackHosts)", pool.Name, text.Count(nodes.perRack, "node"))
		}
	}
	switch {
	case len(list.nodes) == 0:
		r.Fail(decode.At("rented"), "no node is owned and none can be rented: expected nodes in the cluster, or a pool whose max and stock are above 0")
		cluster.Cluster = nil
	case len(list.nodes) > owned:
		cluster.Cluster = buildTree(list, described, r) // the owned nodes keep their indexes, because the new domains come last
	}
	if cluster.Cluster == nil {
		return
	}
	index := NodeIndex(cluster.Cluster)
	for i := range pools {
		cluster.Rented = append(cluster.Rented, IndexesOf(names[i], index))
	}
}

// withFullStock returns the value of Stocked, for the list of the owned nodes.
func (cluster *Cluster) withFullStock(list nodeList, pools []file.RentedPool, described *file.Cluster) *topology.Cluster {
	isShort := func(pool file.RentedPool) bool { return largestSize(&pool) < pool.Max }
	if !slices.ContainsFunc(pools, isShort) {
		return nil
	}
	pools = slices.Clone(pools)
	for i := range pools {
		pools[i].Stock = nil
	}
	trial := *cluster
	trial.likes, list.nodes = maps.Clone(cluster.likes), slices.Clone(list.nodes)
	trial.addRented(list, pools, described, stage.NewReport(&file.File{}))
	return trial.Cluster
}
