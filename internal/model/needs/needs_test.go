package needs

import (
	"maps"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/labels"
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

const slice = "nvidia.com/mig-3g.20gb"

// unlikeNodes has 8 whole H100s, a tainted node of L40S, and 4 A100s of which two are cut into slices.
func unlikeNodes() Site {
	gpus := func(n int64) topology.Resources { return topology.Resources{topology.GPU: n * topology.Milli} }
	return Site{Cluster: &topology.Cluster{Models: []string{"h100", "a100", "l40s"}, Nodes: []topology.Node{
		{GPUModel: "h100", Allocatable: gpus(8)},
		{GPUModel: "a100", Model: 1, Allocatable: gpus(4),
			Extended: map[string]int64{slice: 4, "nvidia.com/gpu": 2000}, GPUShares: map[string]int64{slice: 428, "nvidia.com/gpu": 1000}},
		{GPUModel: "l40s", Model: 2, Allocatable: gpus(4), Taints: []topology.Taint{{Key: "spot", Effect: "NoSchedule"}}},
	}}}
}

func TestSizeResourcesAndTaintsConfineAJob(t *testing.T) {
	type pods = workloads.PodSet
	for name, c := range map[string]struct {
		gpus int64
		pods pods
		want string
	}{
		"a small pod":         {1, pods{}, "a100 and h100"},
		"a large pod":         {8, pods{}, "h100"},
		"too large a pod":     {16, pods{Models: []string{"a100"}}, "a100"},
		"a slice":             {0, pods{Extended: map[string]int64{slice: 1}}, "a100 mig-3g.20gb"},
		"an unknown resource": {1, pods{Extended: map[string]int64{"rdma/ib": 1}}, "a100 and h100"},
		"a toleration":        {1, pods{Tolerations: []topology.Toleration{{Key: "spot", Exists: true}}}, "a100 and h100 and l40s"},
	} {
		c.pods.Count, c.pods.Request[topology.GPU] = 1, c.gpus*topology.Milli
		if got := Name(NewFinder(unlikeNodes(), InReplay).Supplies(&workloads.Job{PodSets: []pods{c.pods}})); got != c.want {
			t.Errorf("%s: supplies = %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyAGuessedSizeConfinesNoJobOfALog(t *testing.T) {
	stated := &workloads.Job{PodSets: []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: 8000}}}}
	guessed := &workloads.Job{PodSets: stated.PodSets, Labels: map[string]string{labels.GuessedPods: "true"}}
	for question, want := range map[Question][2]string{
		InReplay: {"h100", "h100"},
		InLog:    {"h100", "a100 and h100"},
		ByTerms:  {"a100 and h100", "a100 and h100"},
	} {
		finder := NewFinder(unlikeNodes(), question)
		if got := [2]string{Name(finder.Supplies(stated)), Name(finder.Supplies(guessed))}; got != want {
			t.Errorf("question %d: stated and guessed pods have %q, want %q", question, got, want)
		}
	}

	groups := NewGroups(unlikeNodes(), slices.Values([]*workloads.Job{stated, guessed}))
	if got, want := [2]string{groups.NameOf(stated), groups.NameOf(guessed)}, [2]string{"h100", Several}; got != want {
		t.Errorf("groups = %q, want %q", got, want)
	}

	loads := NewLoads(unlikeNodes())
	loads.Add(guessed, 10)
	if got, want := loads.Over([]float64{8, 4, 4}), map[string]float64{"a100 and h100": 1}; !maps.Equal(got, want) {
		t.Errorf("loads = %v, want %v", got, want)
	}
}

func TestSlicedGPUsAreNoRoomForWholeOnes(t *testing.T) {
	want := map[Supply]int64{{Model: "h100"}: 8000, {Model: "a100"}: 2000, {"a100", slice}: 4 * 428, {Model: "l40s"}: 4000}
	if got := Capacity(unlikeNodes().Cluster, AllNodes); !maps.Equal(got, want) {
		t.Errorf("capacity = %v, want %v", got, want)
	}
}

func TestASetOfSuppliesCarriesTheJobsOfItsParts(t *testing.T) {
	loads := NewLoads(unlikeNodes())
	add := func(gpus float64, pods workloads.PodSet) {
		loads.Add(&workloads.Job{PodSets: []workloads.PodSet{pods}}, gpus)
	}
	add(6, workloads.PodSet{Request: topology.Resources{topology.GPU: 8000}})
	add(9, workloads.PodSet{Request: topology.Resources{topology.GPU: 1000}})
	add(0.856, workloads.PodSet{Extended: map[string]int64{slice: 1}})

	want := map[string]float64{"h100": 0.75, "a100 and h100": 1.5, "a100 mig-3g.20gb": 0.5}
	if got := loads.Over([]float64{8, 4, 4}); !maps.Equal(got, want) {
		t.Errorf("loads = %v, want %v", got, want)
	}
}

func TestTheSmallestNodeIsOneThatTheJobCanUse(t *testing.T) {
	for _, gpus := range [][2]int64{{4, 8}, {8, 4}} { // of h100 and of a100
		site := twoModels()
		site.Cluster.Nodes[1].Allocatable[topology.GPU] = gpus[0] * topology.Milli
		site.Cluster.Nodes[2].Allocatable[topology.GPU] = gpus[1] * topology.Milli

		for partition, want := range map[string]int64{"all": 4, "new": gpus[0], "old": gpus[1]} {
			job := workloads.Job{Partition: partition, PodSets: []workloads.PodSet{{Count: 1}}}
			job.PodSets[0].Request[topology.GPU] = topology.Milli
			if got := NewFinder(site, InReplay).SmallestNode(&job, &job.PodSets[0]); got != want*topology.Milli {
				t.Errorf("nodes of %v GPUs, partition %s: smallest = %d milli-GPU, want %d GPUs", gpus, partition, got, want)
			}
		}
	}
}
