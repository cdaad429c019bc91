package size

import "testing"

func TestAShortPurchaseNamesNoHost(t *testing.T) {
	const h100 = "NVIDIA-H100-80GB-HBM3"
	for want, lots := range map[string]Lots{
		"5 H100 nodes and 1 l40s node": {{Name: "gpu-06", GPUModel: h100, Today: 4, Nodes: 7}, {Name: "gpu-00", GPUModel: h100, Nodes: 2}, {Name: "l40s", GPUModel: "l40s", Nodes: 1}},
		"2 nodes":                      {{Today: 4, Nodes: 6}},
		"2 nodes of b200":              {{Name: "b200", GPUModel: "b200", IsOffer: true, Nodes: 2}},
	} {
		if got := lots.ShortPurchase(); got != want {
			t.Errorf("purchase = %q, want %q", got, want)
		}
	}
}
