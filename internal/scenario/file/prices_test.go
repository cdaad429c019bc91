package file

import "testing"

func TestEachPriceIsNamedWithItsUnit(t *testing.T) {
	for want, prices := range map[string]*Prices{
		"":                      nil,
		"2.50 USD for each GPU": {Currency: "USD", GPUHour: map[string]float64{"default": 2.5}},
		"0.125 for each other GPU, 3 for each h100 GPU and 12 for each a100 node": {
			GPUHour: map[string]float64{"default": 0.125, "h100": 3}, NodeHour: map[string]float64{"a100": 12},
		},
	} {
		if want != "" {
			want = "The costs rest on your hourly price of " + want + "."
		}
		if got := prices.Sentence(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
