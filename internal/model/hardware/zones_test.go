package hardware

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

func TestAWSZonesAreToldByTheirNamesOrTheirNetworkLabels(t *testing.T) {
	labelled := func(zone string, gpus int64, more ...string) topology.Node {
		n := topology.Node{Path: []string{"z"}, Allocatable: topology.DefaultAllocatable(gpus),
			Labels: map[string]string{"topology.kubernetes.io/zone": zone}}
		for _, key := range more {
			n.Labels[key] = "any"
		}
		return n
	}
	inLevel := func(zone string) topology.Node {
		return topology.Node{Path: []string{zone}, Allocatable: topology.DefaultAllocatable(8)}
	}
	const layer = "topology.k8s.aws/network-node-layer-1"
	for name, c := range map[string]struct {
		nodes []topology.Node
		want  []int32
	}{
		"two zones":      {[]topology.Node{labelled("us-east-1a", 8), labelled("", 8), labelled("us-east-1-atl-2a", 8)}, []int32{1, NoZone, 2}},
		"one zone":       {[]topology.Node{labelled("us-east-1a", 8), labelled("us-east-1a", 8)}, nil},
		"CPUs elsewhere": {[]topology.Node{labelled("us-east-1a", 8), labelled("us-east-1b", 0)}, nil},
		"Google":         {[]topology.Node{labelled("us-east1-b", 8), labelled("us-east1-c", 8)}, nil},
		"Azure":          {[]topology.Node{labelled("eastus-1", 8), labelled("eastus-2", 8)}, nil},
		"renamed":        {[]topology.Node{labelled("a", 8, layer), labelled("b", 8, layer)}, []int32{1, 2}},
		"a level":        {[]topology.Node{inLevel("us-gov-west-1a"), inLevel("us-gov-west-1b")}, []int32{1, 2}},
		"a scaled copy":  {[]topology.Node{inLevel("eu-west-1a"), inLevel("eu-west-1a-x2")}, nil},
	} {
		for i := range c.nodes {
			c.nodes[i].Name = fmt.Sprint("n", i)
		}
		cluster, err := topology.Build([]string{"zone", "host"}, c.nodes)
		if err != nil {
			t.Fatal(err)
		}
		if got := AWSZones(cluster); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
