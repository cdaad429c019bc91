package scenario

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

func TestQuotasCountAPoolWhateverItsStock(t *testing.T) {
	for _, stock := range []string{"[]", "[{at: 0s, nodes: 0}]", "[{at: 0s, nodes: 1}]"} {
		f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, scale: {quotas: proportional},
  cluster: {synthetic: {hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 8}}],
  rented: [{name: c, max: 2, gpus: 8, nodeHour: 1, stock: %s}], workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}}`, stock))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, "")
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := TotalGPUQuota(s.Config); got != 16*topology.Milli {
			t.Errorf("with the stock %s: quota = %d milli-GPU, want twice the stated one", stock, got)
		}
		if !s.QuotasCountPools() {
			t.Errorf("with the stock %s: change = %+v, want it to name the quotas for the pool", stock, s.QuotaChange)
		}
	}
}

func TestASoldOutPoolWithItsOwnFlavorRaisesNoOtherQuota(t *testing.T) {
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, scale: {quotas: proportional, cluster: 2},
  cluster: {nodes: [{name: own, count: 2, gpus: 8, labels: {capacity: reserved}}]},
  flavors: [{name: reserved, nodeLabels: {capacity: reserved}}, {name: spot, nodeLabels: {capacity: spot}}],
  queues: [{name: a, resourceGroups: [{flavors: [{name: reserved, quota: {gpu: 16}}, {name: spot, quota: {gpu: 8}}]}]}],
  rented: [{name: c, max: 2, gpus: 8, nodeHour: 1, labels: {capacity: spot}, stock: [{at: 0s, nodes: 0}]}],
  workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}}`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resolve(f, "")
	if err != nil {
		t.Fatal(err)
	}
	if s.QuotasCountPools() {
		t.Errorf("change = %+v, want no quotas for the pool", s.QuotaChange)
	}
}

func TestASmallerPoolGrowsWithoutStock(t *testing.T) {
	own := []file.RentedPool{{Name: "spot", Max: 2, Stock: []file.Stock{{At: 5, Nodes: 9}}}, {Name: "large", Max: 8}}
	others := []file.RentedPool{{Name: "spot", Max: 4}, {Name: "large", Max: 4}, {Name: "new", Max: 3}}
	want := []file.RentedPool{
		{Name: "spot", Max: 4, Stock: []file.Stock{{Nodes: 2}, {At: 5, Nodes: 2}}},
		{Name: "large", Max: 8},
		{Name: "new", Max: 3, Stock: []file.Stock{{Nodes: 0}}},
	}
	if got := WithLargestPools(own, others); !reflect.DeepEqual(got, want) {
		t.Errorf("pools = %+v, want %+v", got, want)
	}
}
