package kubernetes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestNVLinkDomainsBecomeALevel(t *testing.T) {
	labels := strings.NewReplacer("clique=", "nvidia.com/gpu.clique: ", "zone=", zone+": ", "rack=", "cloud.provider.com/topology-rack: ",
		"ultraserver=", instanceType+": p6e-gb200.36xlarge, topology.k8s.aws/ultraserver-id: ", " ", ", ")
	for name, c := range map[string]struct{ nodes, levels []string }{
		"cliques alone":         {[]string{"clique=a", "clique=b", "clique=a", "clique=b"}, []string{"nvlink", "host"}},
		"cliques in a zone":     {[]string{"zone=z clique=a", "zone=z clique=a", "zone=z clique=b"}, []string{"zone", "nvlink", "host"}},
		"a cloud's label":       {[]string{"ultraserver=a", "ultraserver=a", "ultraserver=b"}, []string{"nvlink", "host"}},
		"racks separate them":   {[]string{"rack=r clique=a", "rack=r clique=a", "rack=s clique=b"}, []string{"rack", "host"}},
		"they cut across racks": {[]string{"rack=r clique=a", "rack=s clique=a", "rack=s clique=b"}, []string{"rack", "host"}},
		"one host each":         {[]string{"clique=a", "clique=b", "clique=c"}, []string{"host"}},
		"one clique":            {[]string{"clique=a", "clique=a"}, []string{"host"}},
		"most nodes have none":  {[]string{"clique=a", "clique=a", "clique=b", "", "", "", ""}, []string{"host"}},
	} {
		var dump string
		for i, node := range c.nodes {
			dump += fmt.Sprintf("---\n{apiVersion: v1, kind: Node, metadata: {name: n%d, labels: {%s}}, "+
				"status: {allocatable: {cpu: 96, memory: 900Gi, nvidia.com/gpu: 4}}}\n", i, labels.Replace(node))
		}
		if got := importedText(t, dump).File.Cluster.Levels; !slices.Equal(got, c.levels) {
			t.Errorf("%s: levels = %q, want %q", name, got, c.levels)
		}
	}
}

func TestATopologyWinsOverNVLinkDomains(t *testing.T) {
	const inRack = "p rack=r nvidia.com/gpu.clique="
	im := importPools(t, []string{"p rack"}, inRack+"a", inRack+"a", inRack+"b", inRack+"b")
	if got, want := im.File.Cluster.Levels, []string{"rack", "host"}; !slices.Equal(got, want) {
		t.Errorf("levels = %q, want %q", got, want)
	}
}
