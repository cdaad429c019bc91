package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/sim"
)

const (
	otherModels  = "default"
	highestPrice = 1e12 // keeps every cost finite
)

func (r *resolver) resolvePrices() {
	if r.Prices == nil {
		return
	}
	given, models := r.Prices.GPUHour, r.cluster.Models
	for _, model := range sortedKeys(given) {
		if price := given[model]; price < 0 || price > highestPrice {
			r.fail(decode.At("prices", "gpuHour", model), "%g: expected a price from 0 to %g", price, highestPrice)
		} else if model != otherModels && !slices.Contains(models, model) {
			r.remark("unused-price", "the price of %s is not used: the GPU models of the cluster are %s%s",
				decode.Quote(model), strings.Join(models, ", "), text.Hint(model, models))
		}
	}
	prices := &sim.Prices{Currency: r.Prices.Currency}
	for _, model := range models {
		price, ok := given[model]
		if !ok {
			price, ok = given[otherModels]
		}
		if !ok {
			r.fail(decode.At("prices", "gpuHour"), "the GPU model %s has no price: add it, or %s", decode.Quote(model), otherModels)
		}
		prices.GPUHour = append(prices.GPUHour, price)
	}
	r.out.Config.Prices = prices
}
