package input

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

var pricePattern = regexp.MustCompile(`^(\p{Sc}?) *(\d+(?:\.\d+)?) *([A-Za-z]{3}|\p{Sc})?$`)

// currencyCodes has the signs that only one currency uses. Any other sign, such as $, stays as it is.
var currencyCodes = map[string]string{"€": "EUR", "£": "GBP", "₹": "INR", "₩": "KRW"}

// WithPrice gives all owned GPUs the price of --price. Pools and offers keep theirs, and so the scenario's currency.
func WithPrice(base *file.File, price string) (*file.File, error) {
	gpuHour, currency, err := ParsePrice(price)
	if err != nil {
		return nil, err
	}
	stated := file.Or(base.Prices, file.Prices{}).Currency
	if keepsPrices := len(base.Rented)+len(base.Offers) > 0; keepsPrices && stated != "" {
		if currency != "" && !strings.EqualFold(currency, stated) {
			return nil, fmt.Errorf("--price is in %s, but the scenario's pools and offers are in %s: expected a price in %[2]s", currency, stated)
		}
		currency = stated
	}
	prices, err := file.Set("--price", "prices", fmt.Sprintf("{currency: %q, gpuHour: {default: %s}}", currency, strconv.FormatFloat(gpuHour, 'f', -1, 64)))
	if err != nil {
		return nil, err
	}
	return base.With(prices)
}

// ParsePrice reads the value of --price. The currency may be "".
func ParsePrice(price string) (gpuHour float64, currency string, err error) {
	parts := pricePattern.FindStringSubmatch(price)
	if parts != nil {
		gpuHour, err = strconv.ParseFloat(parts[2], 64)
	}
	if parts == nil || err != nil {
		return 0, "", fmt.Errorf("--price %s: expected the price of one GPU for one hour, such as 2.50 or '2.50 USD'", price)
	}
	currency = cmp.Or(parts[3], parts[1])
	return gpuHour, cmp.Or(currencyCodes[currency], currency), nil
}
