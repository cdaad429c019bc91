package needs

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func twoModels() Site {
	onFlavors := func(name string, flavors ...int32) quota.Queue {
		group := quota.Group{}
		group.Covers[topology.GPU] = true
		for _, f := range flavors {
			group.Flavors = append(group.Flavors, quota.FlavorQuota{Flavor: f})
		}
		return quota.Queue{Name: name, Groups: []quota.Group{group}}
	}
	return Site{
		Cluster: &topology.Cluster{Models: []string{"h100", "a100"}, Nodes: []topology.Node{
			{Name: "cpu", Model: -1},
			{Name: "h", GPUModel: "h100", Model: 0, Labels: map[string]string{"pool": "new"}},
			{Name: "a", GPUModel: "a100", Model: 1, Labels: map[string]string{"pool": "old"}},
		}},
		Flavors: []topology.Flavor{{Models: []string{"h100"}}, {Models: []string{"a100"}}},
		Queues:  []quota.Queue{onFlavors("both", 0, 1), onFlavors("old", 1)},
		Locals:  []quota.LocalQueue{{Name: "team/old", ClusterQueue: "old"}},
		Slurm: &slurmsite.Site{Partitions: []slurmsite.Partition{
			{Name: "all", Nodes: []int32{0, 1, 2}, Default: true}, {Name: "new", Nodes: []int32{0, 1}}, {Name: "old", Nodes: []int32{2}},
		}},
	}
}

func TestAJobNeedsTheOnlyModelOnWhichItMayRun(t *testing.T) {
	type job = workloads.Job
	type pods = workloads.PodSet
	for name, c := range map[string]struct {
		job  job
		pods pods
		want string
	}{
		"no terms":                {job{}, pods{}, Several},
		"a model":                 {job{}, pods{Models: []string{"a100"}}, "a100"},
		"a retired model":         {job{}, pods{Models: []string{"v100"}}, "v100"},
		"two models":              {job{}, pods{Models: []string{"a100", "h100"}}, Several},
		"one of two is retired":   {job{}, pods{Models: []string{"v100", "h100"}}, "h100"},
		"a selector":              {job{}, pods{NodeSelector: podsets.Equalities(map[string]string{"pool": "old"})}, "a100"},
		"a node":                  {job{}, pods{Node: "h"}, "h100"},
		"the flavor of its queue": {job{Queue: "team/old"}, pods{}, "a100"},
		"a partition":             {job{Partition: "new"}, pods{}, "h100"},
		"two partitions":          {job{Partition: "new,old"}, pods{}, Several},
	} {
		c.pods.Count, c.pods.Request[topology.GPU] = 1, topology.Milli
		c.job.PodSets = []pods{c.pods, {Name: "launcher", Count: 1}}

		groups := NewGroups(twoModels(), slices.Values([]*job{&c.job}))
		if got := groups.NameOf(&c.job); got != c.want {
			t.Errorf("%s: group = %q, want %q", name, got, c.want)
		}
	}
}

func TestJobsWithoutGPUsAndClustersOfOneModelHaveNoGroups(t *testing.T) {
	site, none := twoModels(), slices.Values([]*workloads.Job(nil))
	if got := NewGroups(site, none).NameOf(&workloads.Job{}); got != "" {
		t.Errorf("group without GPUs = %q, want none", got)
	}

	site.Cluster.Models = site.Cluster.Models[:1]
	if groups := NewGroups(site, none); groups != nil {
		t.Errorf("groups of one model = %v, want none", groups.Names)
	}

	site.Retired = []string{"a100"}
	if got, want := NewGroups(site, none).Names, []string{"h100", "a100", Several}; !slices.Equal(got, want) {
		t.Errorf("groups beside a retired model = %v, want %v", got, want)
	}
}
