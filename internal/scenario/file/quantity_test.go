package file

import "testing"

func TestQuantities(t *testing.T) {
	const refused = -1
	for text, want := range map[string]Bytes{
		"1.5Gi": 3 << 29, "1890.7Gi": 2030123666637, "1e9": 1e9,
		"500m": refused, "Gi": refused, "-1Gi": refused, "9Ei": refused, "1e999999999": refused, "1e-999999999": refused,
	} {
		var got Bytes
		if got.FromText(text) != nil {
			got = refused
		}
		if got != want {
			t.Errorf("memory %s: %d, want %d", text, got, want)
		}
	}
	for text, want := range map[string]Milli{"0.001": 1, "500m": 500, "1e3": 1e6, "0.0005": refused, "1.0000000001": refused} {
		var got Milli
		if got.FromText(text) != nil {
			got = refused
		}
		if got != want {
			t.Errorf("GPUs %s: %d, want %d", text, got, want)
		}
	}
}
