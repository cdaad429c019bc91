package scenario

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

const (
	otherModels  = "default"
	highestPrice = 1e12 // keeps every cost finite
)

// resolvePrices returns the price of one GPU-hour of each model, and hardware.Spec.NodeHour. A bought node has the
// price of its offer. A model that is only rented takes the price of its first pool, unless it is listed.
func resolvePrices(listed *file.Prices, cluster *clusters.Cluster, pools []rental.Pool, r *stage.Report) (*sim.Prices, []float64) {
	if listed == nil {
		return nil, nil
	}
	c, offers := cluster.Cluster, offersByNode(cluster, pools)
	models := lists.Distinct(slices.Concat(c.Models, cluster.Declared.Models))
	checkPrices("gpuHour", listed.GPUHour, models, r)
	checkPrices("nodeHour", listed.NodeHour, models, r)
	for _, key := range slices.Sorted(maps.Keys(listed.NodeHour)) {
		if _, twice := listed.GPUHour[key]; twice {
			r.Fail(decode.At("prices", "nodeHour", key), "gpuHour has a price for it too: expected one of them")
		}
	}
	prices := &sim.Prices{Currency: listed.Currency}
	for m, model := range c.Models {
		sizes, isBought := listedSizes(c, int32(m), offers)
		key := model
		if !hasPrice(listed, model) && len(sizes) > 0 {
			key = otherModels
		}
		price := listed.GPUHour[key]
		nodeHour, byNode := listed.NodeHour[key]
		switch {
		case len(sizes) == 0 && isBought:
		case len(sizes) == 0 && !hasPrice(listed, key):
			pool := firstPoolOf(c, int32(m), pools)
			price = pool.NodeHour / gpusOf(c, pool.Nodes[0])
		case !hasPrice(listed, key):
			r.Fail(decode.At("prices", "gpuHour"), "the GPU model %s has no price: add it, or %s", decode.Quote(model), otherModels)
		case !byNode:
		case len(sizes) == 0:
			price = nodeHour / gpusOf(c, firstPoolOf(c, int32(m), pools).Nodes[0])
		case len(sizes) == 1:
			price = nodeHour / sizes[0]
		default:
			r.Fail(decode.At("prices", "nodeHour", key), "some nodes of the model %s have %g GPUs and some %g: expected the price of one GPU, in gpuHour",
				decode.Quote(model), sizes[0], sizes[1])
		}
		prices.GPUHour = append(prices.GPUHour, price)
	}
	return prices, priceBought(prices, c, offers)
}

// offersByNode returns the offer of each owned node, or nil for one that is not bought. Spares count as bought if
// they replace only bought nodes, and then have the cheapest of those offers.
func offersByNode(cluster *clusters.Cluster, pools []rental.Pool) []*file.Offer {
	offers := make([]*file.Offer, rental.OwnedNodes(cluster.Cluster, pools))
	for node := range offers {
		offers[node] = cluster.Bought[cluster.Nodes[node].Name]
	}
	for _, pool := range cluster.Spares {
		replaced := lists.Map(pool.Nodes, func(node int32) *file.Offer { return offers[node] })
		if slices.Contains(replaced, nil) {
			continue
		}
		cheapest := slices.MinFunc(replaced, func(a, b *file.Offer) int { return cmp.Compare(a.NodeHour, b.NodeHour) })
		for _, spare := range pool.Spares {
			offers[spare] = cheapest
		}
	}
	return offers
}

// priceBought returns the price of each owned node, or nil if none is bought. The ledger knows only models, so
// each model then gets the mean price of its GPUs.
func priceBought(prices *sim.Prices, c *topology.Cluster, offers []*file.Offer) []float64 {
	if !slices.ContainsFunc(offers, func(o *file.Offer) bool { return o != nil }) {
		return nil
	}
	nodeHour := make([]float64, len(offers))
	costs, gpus := make([]float64, len(c.Models)), make([]float64, len(c.Models))
	for node, offer := range offers {
		model, size := c.Nodes[node].Model, gpusOf(c, int32(node))
		switch {
		case model < 0:
			continue
		case offer != nil:
			nodeHour[node] = offer.NodeHour
		default:
			nodeHour[node] = float64(size * prices.GPUHour[model]) // never fused
		}
		costs[model], gpus[model] = costs[model]+nodeHour[node], gpus[model]+size
	}
	for model := range gpus {
		if gpus[model] > 0 {
			prices.GPUHour[model] = costs[model] / gpus[model]
		}
	}
	return nodeHour
}

func checkPrices(field string, given map[string]float64, models []string, r *stage.Report) {
	for _, model := range slices.Sorted(maps.Keys(given)) {
		if price := given[model]; price < 0 || price > highestPrice {
			r.Fail(decode.At("prices", field, model), "%g: expected a price from 0 to %g", price, highestPrice)
		} else if model != otherModels && !slices.Contains(models, model) {
			r.Remark("unused-price", "the price of %s is not used: the GPU models of the cluster are %s",
				decode.Quote(model), text.ListAndHint(model, models))
		}
	}
}

func hasPrice(listed *file.Prices, key string) bool {
	_, byGPU := listed.GPUHour[key]
	_, byNode := listed.NodeHour[key]
	return byGPU || byNode
}

// listedSizes returns the distinct numbers of GPUs of a model's owned nodes that are not bought, and whether some are.
func listedSizes(c *topology.Cluster, model int32, offers []*file.Offer) (sizes []float64, isBought bool) {
	for node, offer := range offers {
		switch {
		case c.Nodes[node].Model != model:
		case offer != nil:
			isBought = true
		default:
			sizes = lists.AppendNew(sizes, gpusOf(c, int32(node)))
		}
	}
	return sizes, isBought
}

// firstPoolOf is for a model that no owned node has.
func firstPoolOf(c *topology.Cluster, model int32, pools []rental.Pool) *rental.Pool {
	hasModel := func(p rental.Pool) bool { return len(p.Nodes) > 0 && c.Nodes[p.Nodes[0]].Model == model }
	return &pools[slices.IndexFunc(pools, hasModel)]
}

func gpusOf(c *topology.Cluster, node int32) float64 {
	return float64(c.Nodes[node].Allocatable[topology.GPU]) / topology.Milli
}
