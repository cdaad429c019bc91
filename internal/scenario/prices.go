package scenario

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
)

const (
	otherModels  = "default"
	highestPrice = 1e12 // keeps every cost finite
)

func resolvePrices(listed *file.Prices, models []string, r *stage.Report) *sim.Prices {
	if listed == nil {
		return nil
	}
	given := listed.GPUHour
	for _, model := range slices.Sorted(maps.Keys(given)) {
		if price := given[model]; price < 0 || price > highestPrice {
			r.Fail(decode.At("prices", "gpuHour", model), "%g: expected a price from 0 to %g", price, highestPrice)
		} else if model != otherModels && !slices.Contains(models, model) {
			r.Remark("unused-price", "the price of %s is not used: the GPU models of the cluster are %s%s",
				decode.Quote(model), strings.Join(models, ", "), text.Hint(model, models))
		}
	}
	prices := &sim.Prices{Currency: listed.Currency}
	for _, model := range models {
		price, ok := given[model]
		if !ok {
			price, ok = given[otherModels]
		}
		if !ok {
			r.Fail(decode.At("prices", "gpuHour"), "the GPU model %s has no price: add it, or %s", decode.Quote(model), otherModels)
		}
		prices.GPUHour = append(prices.GPUHour, price)
	}
	return prices
}
