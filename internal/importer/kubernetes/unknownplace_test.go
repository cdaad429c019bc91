package kubernetes

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestNodesOfUnknownPlaceFormNoBlock(t *testing.T) {
	const label = ociRDMA + "local_block_id"
	const topology = "--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: Topology, metadata: {name: t}, spec: {levels: [{nodeLabel: " + label + "}]}}\n" +
		"--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}, spec: {topologyName: t, nodeLabels: {pool: a}}}\n"
	for name, c := range map[string]struct {
		blocks          []string
		more            string
		domains         int // 0 for a flat cluster
		isNamed, isFlat bool
	}{
		"all are known":   {[]string{"x", "x", "y", "y"}, "", 2, false, false},
		"two are unknown": {[]string{"x", "x", "y", unknownPlace, unknownPlace}, "", 4, true, false},
		"all are unknown": {[]string{unknownPlace, unknownPlace}, "", 0, true, true},
		"Kueue reads it":  {[]string{"x", "x", "y", unknownPlace, unknownPlace}, topology, 3, true, false},
	} {
		objects := c.more
		for i, block := range c.blocks {
			objects += fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: n%d, labels: {pool: a, %s: %s}}, "+
				"status: {allocatable: {cpu: 64, memory: 1Ti, nvidia.com/gpu: 8}}}\n", i, label, block)
		}
		im := importedText(t, objects)
		placed := lists.Filter(im.File.Cluster.Nodes, func(n file.Node) bool { return len(n.Path) > 0 })
		domains := len(lists.GroupBy(placed, func(n file.Node) string { return n.Path[0] }))
		isNamed, isFlat := im.Scenario.Assumptions.Has("nodes-of-unknown-place"), im.Scenario.Assumptions.Has("flat-topology")
		if domains != c.domains || isNamed != c.isNamed || isFlat != c.isFlat {
			t.Errorf("%s: %d domains, named = %v, flat = %v; want %d, %v and %v", name, domains, isNamed, isFlat, c.domains, c.isNamed, c.isFlat)
		}
	}
}
