package clusters

import (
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
