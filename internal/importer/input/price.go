package input

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

var pricePattern = regexp.MustCompile(`^(\d+(?:\.\d+)?) *([A-Za-z]{3})?$`)

// WithPrice gives all owned GPUs the price of --price. Pools and offers keep theirs, and so the scenario's currency.
func WithPrice(base *file.File, price string) (*file.File, error) {
	parts := pricePattern.FindStringSubmatch(price)
	if parts == nil {
		return nil, fmt.Errorf("--price %s: expected the price of one GPU for one hour, such as 2.50 or '2.50 USD'", price)
	}
	gpuHour, currency := parts[1], parts[2]
	stated := file.Or(base.Prices, file.Prices{}).Currency
	if keepsPrices := len(base.Rented)+len(base.Offers) > 0; keepsPrices && stated != "" {
		if currency != "" && !strings.EqualFold(currency, stated) {
			return nil, fmt.Errorf("--price is in %s, but the scenario's pools and offers are in %s: expected a price in %[2]s", currency, stated)
		}
		currency = stated
	}
	prices, err := file.Set("--price", "prices", fmt.Sprintf("{currency: %q, gpuHour: {default: %s}}", currency, gpuHour))
	if err != nil {
		return nil, err
	}
	return base.With(prices)
}
