package clusters

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

func grownBy(growth Growth) (cluster *Cluster, errors int) {
	r := stage.NewReport(&file.File{})
	owned := &file.Synthetic{Counts: map[string]int{"hosts": 4}, GPUs: 8, GPUModel: "a100"}
	cluster = Resolve(&file.Cluster{Synthetic: owned}, growth, "", nil, r)
	return cluster, r.Errors.Len()
}

func TestAPurchaseOfAKindIsTheScaledCluster(t *testing.T) {
	scaled, _ := grownBy(Growth{Scale: 1.5})
	bought, errors := grownBy(Growth{Offers: []file.Offer{{Name: "quote", GPUs: 8, NodeHour: 1, Buy: 2, Kind: "a100"}}})
	if errors > 0 || !reflect.DeepEqual(bought.Nodes, scaled.Nodes) {
		t.Fatalf("got %d errors and %v, want %v", errors, bought.Names, scaled.Names)
	}
	for i, name := range bought.Names {
		if (bought.Bought[name] != nil) != (i >= 4) {
			t.Errorf("%s has the offer %v", name, bought.Bought[name])
		}
	}
}

func TestBadOffersOfAKind(t *testing.T) {
	for _, offer := range []file.Offer{
		{Kind: "a10", GPUs: 8},
		{Kind: "a100", GPUs: 4, Buy: 1},
		{Kind: "a100", GPUs: 8, GPUModel: "h100"},
		{Kind: "a100", GPUs: 8, Buy: 1 << 30},
	} {
		offer.Name, offer.NodeHour = "quote", 1
		_, errors := grownBy(Growth{Offers: []file.Offer{offer}})
		if errors != 1 {
			t.Errorf("%+v gives %d errors", offer, errors)
		}
	}
}
