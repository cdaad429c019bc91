package needs

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestNodesOfAJob(t *testing.T) {
	site := twoModels()
	site.Cluster.Nodes[1].Allocatable[topology.GPU] = 8 * topology.Milli
	site.Cluster.Nodes[2].Allocatable[topology.GPU] = 4 * topology.Milli
	finder := NewFinder(site, InLog)
	nodesOf := func(partition string, gpus ...int64) *NodeSet {
		j := &workloads.Job{Partition: partition}
		for _, each := range gpus {
			pods := workloads.PodSet{Count: 1}
			pods.Request[topology.GPU] = each * topology.Milli
			j.PodSets = append(j.PodSets, pods)
		}
		return finder.NodesOf(j)
	}

	for name, c := range map[string]struct {
		got  *NodeSet
		want []int32
	}{
		"a partition":          {nodesOf("old", 1), []int32{2}},
		"two partitions":       {nodesOf("new,old", 1), []int32{1, 2}},
		"a large pod":          {nodesOf("", 8), []int32{1}},
		"pods of two sizes":    {nodesOf("", 8, 1), []int32{1, 2}},
		"a launcher":           {nodesOf("new", 0, 1), []int32{1}},
		"a job without a GPU":  {nodesOf("new", 0), []int32{0, 1}},
		"an unknown GPU model": {finder.NodesOf(&workloads.Job{PodSets: []workloads.PodSet{{Models: []string{"v100"}}}}), nil},
	} {
		if !slices.Equal(c.got.Nodes, c.want) {
			t.Errorf("%s: nodes = %v, want %v", name, c.got.Nodes, c.want)
		}
	}

	all, old := nodesOf("all", 1), nodesOf("old", 1)
	if all != nodesOf("new,old", 1) {
		t.Error("equal nodes give two sets")
	}
	if !all.Contains(old) || old.Contains(all) || old.Contains(nodesOf("new", 1)) {
		t.Errorf("%v and %v are nested wrongly", all, old)
	}
	if !old.Overlaps(all) || old.Overlaps(nodesOf("new", 1)) {
		t.Errorf("%v overlaps the wrong sets", old)
	}
}
