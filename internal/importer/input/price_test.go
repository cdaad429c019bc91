package input

import "testing"

func TestAPriceMayHaveTheSignOfItsCurrency(t *testing.T) {
	for price, want := range map[string]string{"2.5": "", "2.5 USD": "USD", "2.5 €": "EUR", "€2.5": "EUR", "$2.50": "$", "$2.50 CAD": "CAD"} {
		gpuHour, currency, err := ParsePrice(price)
		if err != nil || gpuHour != 2.5 || currency != want {
			t.Errorf("%q: got %v %q, want 2.5 %q; error: %v", price, gpuHour, currency, want, err)
		}
	}
	if _, _, err := ParsePrice("2,5 €"); err == nil {
		t.Error("a decimal comma is accepted")
	}
}
