package record

import (
	"maps"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A usage is some records of a partition on the same hosts.
type usage struct {
	partition, hosts string
	records          int
}

func poolsOfUsage(t *testing.T, usages ...usage) *Pools {
	t.Helper()
	var log slurm.Placements
	for _, u := range usages {
		for range u.records {
			log.Add(slurm.Placement{Class: slurm.Class{Partition: u.partition}, NodeList: u.hosts})
		}
	}
	pools, err := PoolsOf(log)
	if err != nil {
		t.Fatal(err)
	}
	return pools
}

func TestOnlyAWellKnownClassFormsAPool(t *testing.T) {
	for narrow, want := range map[usage]bool{{"x", "n1", 19}: false, {"x", "n1", 20}: true, {"x", "n[1-6]", 4}: false, {"x", "n[1-6]", 5}: true} {
		if got := poolsOfUsage(t, usage{"all", "n[1-8]", 5}, narrow) != nil; got != want {
			t.Errorf("%+v forms a pool: %t, want %t", narrow, got, want)
		}
	}
}

func TestPoolsBecomeKindsOfNode(t *testing.T) {
	pools := poolsOfUsage(t, usage{"all", "n-[0-2]", 10}, usage{"fast", "n-[0-1]", 10}, usage{"rare", "n-1,o-0", 1})
	for cluster, want := range map[string]map[string]string{
		"synthetic: {hosts: 5, gpus: 8}": {"all": "n-[0-1] n-[2]", "fast": "n-[0-1]", "rare": "n-[0-1] o-[0]", "": "n-[0-1]=2,n-[2]=1,o-[0]=1"},
		"nodes: [{name: o, count: 2, gpus: 8, model: t4}, {name: n, count: 3, gpus: 8, model: h100}]": {
			"all": "h100+n-[0-1] h100+n-[2]", "fast": "h100+n-[0-1]", "rare": "h100+n-[0-1] t4", "": "h100+n-[0-1]=2,h100+n-[2]=1,t4=2"},
		"synthetic: {hosts: 3, gpus: 8}":        nil,
		"nodes: [{name: n, count: 4, gpus: 8}]": nil,
	} {
		f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {"+cluster+"}, workload: {jobs: [{id: j, gpus: 1, duration: 1h}]}}"))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}

		got := map[string]string{} // the models of each partition, and all kinds under ""
		if nodes, misfit := pools.On(s); misfit == nil {
			got[""] = nodes.String()
			for _, class := range pools.classes {
				got[class.Partition] = strings.Join(nodes.modelsOf(class), " ")
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", cluster, got, want)
		}
	}
}
