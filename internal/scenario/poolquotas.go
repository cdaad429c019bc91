package scenario

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Quotas that follow the cluster count every node that could be rented. Higher quotas shorten the waits by themselves, so both sides of
// a choice about a pool get those of the largest pool. This file has what the studies need for that.

// PoolsByFlavor returns the pools of each flavor that has some. It is empty unless the cluster owns nodes, and no
// flavor has both owned and rented ones.
func PoolsByFlavor(c *sim.Config) map[string][]string {
	pools := rental.PoolsOf(c)
	owned := c.Cluster.Nodes[:rental.OwnedNodes(c.Cluster, pools)]
	if len(owned) == 0 {
		return nil
	}
	byFlavor := map[string][]string{}
	for _, flavor := range c.Flavors {
		for _, p := range pools {
			if len(p.Nodes) > 0 && flavor.Has(&c.Cluster.Nodes[p.Nodes[0]]) {
				byFlavor[flavor.Name] = append(byFlavor[flavor.Name], p.Name)
			}
		}
		if byFlavor[flavor.Name] != nil && hasSome(flavor, owned) {
			return nil
		}
	}
	return byFlavor
}

func hasSome(flavor topology.Flavor, nodes []topology.Node) bool {
	return slices.ContainsFunc(nodes, func(n topology.Node) bool { return flavor.Has(&n) })
}

// notePoolQuotas fills in the ForPools of a change, which may be nil. stocked has the nodes of the pools whatever their stock.
func notePoolQuotas(change *hardware.QuotaChange, c *sim.Config, stocked *topology.Cluster) {
	owned := c.Cluster.Nodes[:rental.OwnedNodes(c.Cluster, rental.PoolsOf(c))]
	rented := stocked.Nodes[len(owned):]
	if change == nil || !change.Grow || len(rented) == 0 {
		return
	}

	ofPools := lists.Filter(c.Flavors, func(f topology.Flavor) bool { return hasSome(f, rented) })
	hasOwned := func(f topology.Flavor) bool { return hasSome(f, owned) }
	if haveOwnFlavors := len(owned) > 0 && ofPools != nil && !slices.ContainsFunc(ofPools, hasOwned); haveOwnFlavors {
		return
	}

	var named []string
	for i := range c.Queues {
		if milli := quotas.GPUsOf(&c.Queues[i]); milli > 0 {
			named = append(named, fmt.Sprintf("%s=%g", text.OneLine(c.Queues[i].Name), float64(milli)/topology.Milli))
		}
	}
	const mostNamed = 6
	change.ForPools = cmp.Or(text.Few(slices.Sorted(slices.Values(named)), mostNamed), "those for all its nodes")
}

// QuotasCountPools reports whether the quotas have grown by nodes that could be rented.
func (s *Scenario) QuotasCountPools() bool {
	return s.QuotaChange != nil && s.QuotaChange.ForPools != ""
}

// WithLargestPools returns some pools as large as the largest of their names among others, and adds those that they lack. The further
// nodes are never in stock, so they only count for the quotas.
func WithLargestPools(own, others []file.RentedPool) []file.RentedPool {
	pools := slices.Clone(own)
	for _, other := range others {
		at := slices.IndexFunc(pools, func(p file.RentedPool) bool { return p.Name == other.Name })
		if at < 0 {
			lacking := other
			lacking.Max, lacking.Stock = 0, nil
			at, pools = len(pools), append(pools, lacking)
		}
		if p := &pools[at]; p.Max < other.Max {
			p.Stock, p.Max = stockUpTo(p.Max, p.Stock), other.Max
		}
	}
	return pools
}

func stockUpTo(most int, stated []file.Stock) (stock []file.Stock) {
	if len(stated) == 0 || stated[0].At != 0 {
		stock = []file.Stock{{Nodes: most}}
	}
	for _, entry := range stated {
		stock = append(stock, file.Stock{At: entry.At, Nodes: min(entry.Nodes, most)})
	}
	return stock
}

// BesideWhatIf returns today's scenario with the quotas of a what-if, if those count its pools. The error is a decode.Errors.
func (s *Scenario) BesideWhatIf(whatIf *Scenario) (*Scenario, error) {
	if !whatIf.QuotasCountPools() {
		return s, nil
	}

	// As overrides, the two fields last through any later change of the file.
	own, changed := s.Parsed(), whatIf.Parsed()
	pools, poolsErr := file.Set(file.Generated, "rented", file.Block(WithLargestPools(own.Rented, changed.Rented)))
	growth, growthErr := file.Set(file.Generated, "scale.quotas", file.Block(changed.Scale.Quotas))
	if err := errors.Join(poolsErr, growthErr); err != nil {
		return nil, err
	}
	f, err := own.With(pools, growth)
	if err != nil {
		return nil, err
	}
	f.Today = own.Today
	return s.WithFile(f)
}
