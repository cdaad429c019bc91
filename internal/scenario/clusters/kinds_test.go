package clusters

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

func TestNodesWithSlicesAreAKindOfTheirOwn(t *testing.T) {
	const slice = MigPrefix + "3g.20gb"
	described := &file.Cluster{Nodes: []file.Node{
		{Name: "g", GPUs: 4, GPUModel: "a100"},
		{Name: "m", GPUs: 4, GPUModel: "a100", Resources: map[string]file.Amount{slice: 8}, GPUShares: map[string]file.Milli{slice: 500}},
	}}
	for name, c := range map[string]struct {
		growth        Growth
		whole, sliced int
		isNoted       bool
	}{
		"by its first node": {Growth{Nodes: map[string]int{"m": 3}}, 1, 3, false},
		"by the model":      {Growth{Nodes: map[string]int{"a100": 4}}, 4, 1, true},
	} {
		r := stage.NewReport(&file.File{})
		nodes := Resolve(described, c.growth, topology.GPU.String(), nil, r).Nodes
		sliced := len(lists.Filter(nodes, func(n topology.Node) bool { return n.Extended[slice] > 0 }))
		if len(nodes)-sliced != c.whole || sliced != c.sliced || r.Assumptions.Has(notice.WhatIfTerms) != c.isNoted {
			t.Errorf("%s: %d of %d nodes have slices, with %q; want %+v", name, sliced, len(nodes), r.Assumptions.Strings(), c)
		}
	}
}

func TestMachineTypesAreKindsOnlyWithoutAModel(t *testing.T) {
	for model, want := range map[string]int{"": 2, "a100": 1} {
		nodes := lists.Map([]string{"p4d", "p5"}, func(machine string) file.Node {
			return file.Node{Name: machine, GPUs: 8, GPUModel: model, Labels: map[string]string{"node.kubernetes.io/instance-type": machine}}
		})
		if kinds := Resolve(&file.Cluster{Nodes: nodes}, Growth{}, "", nil, stage.NewReport(&file.File{})).Kinds(); len(kinds) != want {
			t.Errorf("kinds with the model %q = %+v, want %d", model, kinds, want)
		}
	}
}

func TestNodesWithServicesStayAtEverySize(t *testing.T) {
	whole := file.Node{Name: "n", Count: 4, GPUs: 8, GPUModel: "h100"}
	for name, c := range map[string]struct {
		other    file.Node
		of3, of9 []int // the other kind first
	}{
		"filled":        {file.Node{GPUs: 0, GPUModel: "h100", HasServices: true}, []int{2, 1}, []int{2, 7}},
		"partly held":   {file.Node{GPUs: 6, GPUModel: "h100", HasServices: true}, []int{2, 1}, []int{2, 7}},
		"another model": {file.Node{GPUs: 6, GPUModel: "a100", HasServices: true}, []int{1, 2}, []int{3, 6}},
		"smaller nodes": {file.Node{GPUs: 6, GPUModel: "h100"}, []int{1, 2}, []int{3, 6}},
	} {
		c.other.Name, c.other.Count = "a", 2
		described := &file.Cluster{Nodes: []file.Node{c.other, whole}}
		kinds := Resolve(described, Growth{}, topology.GPU.String(), nil, stage.NewReport(&file.File{})).Kinds()
		if of3, of9 := Divide(kinds, 3), Divide(kinds, 9); !slices.Equal(of3, c.of3) || !slices.Equal(of9, c.of9) {
			t.Errorf("%s: 3 nodes are %v, and 9 are %v; want %v and %v", name, of3, of9, c.of3, c.of9)
		}
	}
}
