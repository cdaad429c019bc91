package clusters

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

func TestRentedNodesFormRacksLikeTheOwned(t *testing.T) {
	for _, c := range []struct {
		racks, nvlinkHosts int
		pool               file.RentedPool
		want               string
	}{
		{1, 0, file.RentedPool{}, "1 racks, 0 NVLink domains, a100"},
		{2, 0, file.RentedPool{}, "2 racks, 0 NVLink domains, a100"},
		{1, 2, file.RentedPool{}, "2 racks, 4 NVLink domains, a100"},
		{1, 4, file.RentedPool{GPUModel: "l4"}, "2 racks, 0 NVLink domains, l4"},
		{1, 0, file.RentedPool{RackHosts: 2, NVLinkHosts: 2, Labels: map[string]string{"gpu": "own"}}, "4 racks, 4 NVLink domains, own"},
	} {
		c.pool.Name, c.pool.Max, c.pool.GPUs = "cloud", 8, 4
		owned := &file.Synthetic{Counts: map[string]int{"racks": c.racks, "hosts": 4}, GPUs: 4, GPUModel: "a100",
			NVLinkHosts: c.nvlinkHosts, Labels: map[string]string{"gpu": "a100"}}
		cluster := Resolve(&file.Cluster{Synthetic: owned}, Growth{Rented: []file.RentedPool{c.pool}}, "", nil, &stage.Report{})
		racks, domains, label := map[string]bool{}, map[string]bool{}, ""
		for _, node := range cluster.Rented[0] {
			n := &cluster.Nodes[node]
			racks[fmt.Sprint(n.Path)], domains[topology.NVLinkDomain(n)], label = true, true, n.Labels["gpu"]
		}
		delete(domains, "")
		if got := fmt.Sprintf("%d racks, %d NVLink domains, %s", len(racks), len(domains), label); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}
