package kubernetes

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// importPools imports a flavor for each pool, with a Topology of the labels that the pool lists. A node is POOL LABEL=VALUE...,
// and may end with "cordoned".
func importPools(t *testing.T, pools []string, nodes ...string) *Import {
	t.Helper()
	var objects, quotas []string
	for _, pool := range pools {
		name, labels, _ := strings.Cut(pool, " ")
		levels := lists.Map(strings.Fields(labels), func(label string) string { return "{nodeLabel: " + label + "}" })
		objects = append(objects,
			fmt.Sprintf("{apiVersion: kueue.x-k8s.io/v1beta2, kind: Topology, metadata: {name: %s}, spec: {levels: [%s]}}", name, strings.Join(levels, ", ")),
			fmt.Sprintf("{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: %s}, spec: {topologyName: %[1]s, nodeLabels: {pool: %[1]s}}}", name))
		quotas = append(quotas, "{name: "+name+", resources: [{name: nvidia.com/gpu, nominalQuota: 8}]}")
	}
	objects = append(objects, "{apiVersion: kueue.x-k8s.io/v1beta2, kind: ClusterQueue, metadata: {name: q}, spec: {namespaceSelector: {}, "+
		"resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: ["+strings.Join(quotas, ", ")+"]}]}}")
	for i, node := range nodes {
		node, isCordoned := strings.CutSuffix(node, " cordoned")
		labels := strings.NewReplacer(" ", ", ", "=", ": ").Replace("pool=" + node)
		objects = append(objects, fmt.Sprintf("{apiVersion: v1, kind: Node, metadata: {name: n%d, labels: {%s}}, spec: {unschedulable: %t}, "+
			"status: {allocatable: {cpu: 96, memory: 900Gi, nvidia.com/gpu: 8}}}", i, labels, isCordoned))
	}

	path := filepath.Join(t.TempDir(), "dump.yaml")
	if err := os.WriteFile(path, []byte("---\n"+strings.Join(objects, "\n---\n")), 0o644); err != nil {
		t.Fatal(err)
	}
	im, err := New(mustRead(t, path), "test")
	if err != nil {
		t.Fatal(err)
	}
	return im
}

func TestEveryTopologyOfAFlavorCounts(t *testing.T) {
	type outcome struct {
		Levels, Paths string
		Missing       map[string]string // the levels that a flavor lacks
		Leaf          string
	}
	for name, c := range map[string]struct {
		pools, nodes []string
		want         outcome
	}{
		"a further level below": {
			[]string{"a leaf " + hostname, "b leaf nvlink " + hostname},
			[]string{"a leaf=l0", "a leaf=l0", "b leaf=l1 nvlink=r0", "b leaf=l1 nvlink=r1"},
			outcome{"leaf nvlink host", "l0/l0 l0/l0 l1/r0 l1/r1", map[string]string{"a": "nvlink", "b": ""}, ""}},
		"only hosts": {
			[]string{"a " + hostname, "b rack " + hostname},
			[]string{"a", "a", "b rack=r0", "b rack=r0"},
			outcome{"rack host", "without-label without-label r0 r0", map[string]string{"a": "rack", "b": ""}, ""}},
		"a foreign label of the real network": {
			[]string{"a rack " + hostname, "b zone rack " + hostname},
			[]string{"a zone=z0 rack=r0", "a zone=z1 rack=r1", "b zone=z1 rack=r2", "b zone=z1 rack=r2"},
			outcome{"zone rack host", "z0/r0 z1/r1 z1/r2 z1/r2", map[string]string{"a": "zone", "b": ""}, ""}},
		"a foreign label that cuts across": {
			[]string{"a rack " + hostname, "b power " + hostname},
			[]string{"a power=p0 rack=r0", "a power=p1 rack=r0", "b power=p0", "b power=p0", "a power=p1 rack=r1"},
			outcome{"power rack host", "without-label/r0 without-label/r0 p0/p0 p0/p0 without-label/r1", map[string]string{"a": "power", "b": "rack"}, ""}},
		"leaves above the host": {
			[]string{"a zone", "b zone rack"},
			[]string{"a zone=z0", "a zone=z0", "b zone=z1 rack=r0", "b zone=z1 rack=r0"},
			outcome{"zone rack host", "z0/z0 z0/z0 z1/r0 z1/r0", map[string]string{"a": "rack", "b": ""}, "rack"}},
	} {
		for range 2 {
			slices.Reverse(c.pools)
			im := importPools(t, c.pools, c.nodes...)

			got := outcome{Levels: strings.Join(im.File.Cluster.Levels, " "), Missing: map[string]string{}}
			var paths []string
			for _, n := range im.File.Cluster.Nodes {
				paths = append(paths, strings.Join(n.Path, "/"))
			}
			got.Paths = strings.Join(paths, " ")
			for _, f := range im.Scenario.Config.Flavors {
				got.Missing[f.Name] = strings.Join(f.MissingLevels, " ")
			}
			got.Leaf = im.File.Policies[len(im.File.Policies)-1].Params["leaf"]

			if !reflect.DeepEqual(got, c.want) {
				t.Errorf("%s, in the order %q: got %+v, want %+v", name, c.pools, got, c.want)
			}
			if im.Scenario.Assumptions.Has("nodes-outside-topology") {
				t.Errorf("%s: a note says that nodes lack a label, want none", name)
			}
		}
	}
}

func TestACordonedNodeHasTheDomainsOfItsPeers(t *testing.T) {
	im := importPools(t, []string{"a leaf " + hostname, "b leaf nvlink " + hostname},
		"a leaf=l0", "a leaf=l0 cordoned", "b leaf=l1 nvlink=r0", "b leaf=l1 nvlink=r0 cordoned", "b leaf=l1 cordoned")

	var got []string
	for _, n := range im.impairedNodes() {
		got = append(got, strings.Join(n.Path, "/"))
	}
	if want := []string{"l0/l0/n1", "l1/r0/n3", "l1/without-label-n4/n4"}; !slices.Equal(got, want) {
		t.Errorf("paths = %q, want %q", got, want)
	}
	if im.Scenario.Assumptions.Has("nodes-outside-topology") {
		t.Error("a note says that a node lacks a label, although the scenario leaves it out")
	}
}
