package scenario

import (
	"maps"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestSpeedsPricesAndNewNodesGetTheNamesOfTheNodes(t *testing.T) {
	s := onTwoModels(t, "", `workload: {jobs: [{id: j, gpus: 8, duration: 1h}], rules: [{set: {speeds: {h100: 3}}}]},
		reference: {gpuModel: a100}, speeds: {a100: 1, h100: 2}, prices: {gpuHour: {A100: 1}, nodeHour: {H100: 16}},
		offers: [{name: o, gpuModel: h100, gpus: 8, nodeHour: 16, buy: 1}], rented: [{name: r, gpuModel: h100, gpus: 8, nodeHour: 30, max: 1}]`)

	models := s.Config.Cluster.Models
	if want := []string{fullA100, fullH100}; !slices.Equal(models, want) {
		t.Errorf("models = %v, want %v", models, want)
	}
	speeds := hardware.Of(s.Config).Speeds
	if speeds.Reference != fullA100 || speeds.Tables[0][fullH100] != 2*hardware.SpeedUnit || speeds.Tables[1][fullH100] != 3*hardware.SpeedUnit {
		t.Errorf("speeds = %+v, want those of the file under the names of the nodes", speeds)
	}
	if got, want := s.Config.Prices.GPUHour, []float64{1, 2}; !slices.Equal(got, want) {
		t.Errorf("prices = %v, want %v", got, want)
	}
	if got := s.Parsed().Offers[0].GPUModel; got != fullH100 {
		t.Errorf("the search for nodes gets an offer of %s, want %s", got, fullH100)
	}
}

func TestANameThatMayBeAnotherModelStays(t *testing.T) {
	offerOf := func(model string) []file.Offer { return []file.Offer{{GPUModel: model}} }
	for name, c := range map[string]struct {
		file   file.File
		models []string
		want   modelSpellings
	}{
		"a short offer":             {file.File{Offers: offerOf("h100")}, []string{fullH100}, modelSpellings{"h100": fullH100}},
		"a long name of a speed":    {file.File{Speeds: map[string]float64{fullH100: 1}}, []string{"h100"}, modelSpellings{fullH100: "h100"}},
		"an offer that says more":   {file.File{Offers: offerOf("h100-pcie"), Speeds: map[string]float64{"h100-pcie": 1}}, []string{"h100"}, nil},
		"a speed for each name":     {file.File{Offers: offerOf("h100"), Speeds: map[string]float64{"h100": 2, fullH100: 1}}, []string{fullH100}, nil},
		"a flavor for each name":    {file.File{Offers: offerOf("h100"), Flavors: []file.Flavor{{GPUModels: []string{"h100", fullH100}}}}, []string{fullH100}, nil},
		"a name for several models": {file.File{Offers: offerOf("a100")}, []string{"a100-40gb", "a100-80gb"}, nil},
	} {
		got := spellingsOf(&c.file, c.models)
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: spellings = %v, want %v", name, got, c.want)
		}
	}
}
