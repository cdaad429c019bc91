package scenario

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

const (
	otherModels  = "default"
	highestPrice = 1e12 // keeps every cost finite
)

// resolvePrices returns the price of one GPU-hour of each model. A model that is only rented takes the
// price of its first pool, unless it is listed.
func resolvePrices(listed *file.Prices, c *topology.Cluster, pools []rental.Pool, r *stage.Report) *sim.Prices {
	if listed == nil {
		return nil
	}
	checkPrices("gpuHour", listed.GPUHour, c.Models, r)
	checkPrices("nodeHour", listed.NodeHour, c.Models, r)
	for _, key := range slices.Sorted(maps.Keys(listed.NodeHour)) {
		if _, twice := listed.GPUHour[key]; twice {
			r.Fail(decode.At("prices", "nodeHour", key), "gpuHour has a price for it too: expected one of them")
		}
	}
	prices := &sim.Prices{Currency: listed.Currency}
	for m, model := range c.Models {
		sizes := ownedSizes(c, int32(m), pools)
		key := model
		if !hasPrice(listed, model) && len(sizes) > 0 {
			key = otherModels
		}
		price := listed.GPUHour[key]
		nodeHour, byNode := listed.NodeHour[key]
		switch {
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
	return prices
}

// withBoughtPrices gives a bought GPU model that has no price of its own that of its first offer.
func withBoughtPrices(listed *file.Prices, offers []file.Offer) *file.Prices {
	if listed == nil {
		return nil
	}
	prices := *listed
	prices.GPUHour = map[string]float64{}
	maps.Copy(prices.GPUHour, listed.GPUHour)
	for _, o := range offers {
		if o.Buy > 0 && o.GPUs > 0 && o.GPUModel != "" && !hasPrice(&prices, o.GPUModel) {
			prices.GPUHour[o.GPUModel] = o.NodeHour / float64(o.GPUs)
		}
	}
	return &prices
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

// ownedSizes returns the distinct numbers of GPUs of a model's owned nodes.
func ownedSizes(c *topology.Cluster, model int32, pools []rental.Pool) (sizes []float64) {
	for node := range int32(rental.OwnedNodes(c, pools)) {
		if gpus := gpusOf(c, node); c.Nodes[node].Model == model && !slices.Contains(sizes, gpus) {
			sizes = append(sizes, gpus)
		}
	}
	return sizes
}

// firstPoolOf is for a model that no owned node has.
func firstPoolOf(c *topology.Cluster, model int32, pools []rental.Pool) *rental.Pool {
	hasModel := func(p rental.Pool) bool { return len(p.Nodes) > 0 && c.Nodes[p.Nodes[0]].Model == model }
	return &pools[slices.IndexFunc(pools, hasModel)]
}

func gpusOf(c *topology.Cluster, node int32) float64 {
	return float64(c.Nodes[node].Allocatable[topology.GPU]) / topology.Milli
}
