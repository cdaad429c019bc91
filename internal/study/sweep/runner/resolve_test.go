package runner

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

func TestFurtherNodesJoinAnOnlyRack(t *testing.T) {
	const oneRack, jobs = "cluster: {synthetic: {hosts: 4, gpus: 8}}\n", "workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}\n"
	for _, c := range []struct {
		name, scenario string
		otherAxis      string
		wantRacks      int
	}{
		{"one rack", oneRack + jobs, "seed=1", 1},
		{"a later axis replaces the cluster", oneRack + jobs, "cluster.synthetic={hosts: 2, gpus: 8}", 1},
		{"two racks", "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\n" + jobs, "seed=1", 3},
		{"NVLink domains", oneRack + jobs, "cluster.synthetic.nvlinkHosts=2", 2},
		{"generated jobs", oneRack + "workload: {synthetic: {mix: llm, jobs: 3, load: 1}}\n", "seed=1", 1},
		{"quotas that follow", oneRack + jobs, "scale.quotas=proportional", 1},
		{"a scaled cluster", oneRack + jobs + "scale: {cluster: 2}\n", "seed=1", 1},
	} {
		base, err := file.Parse(c.name, []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+c.scenario))
		if err != nil {
			t.Fatal(err)
		}
		s, err := ResolveCell(&study.Evaluator{Base: base}, []string{"nodes=6", c.otherAxis})
		if err != nil {
			t.Fatal(err)
		}
		cluster := s.Scenario.Config.Cluster
		rack := cluster.HostLevel() - 1
		racks := int(cluster.LevelStart[rack+1] - cluster.LevelStart[rack])
		if s.Scenario.Nodes() != 6 || racks != c.wantRacks {
			t.Errorf("%s: %d nodes in %d racks, want 6 in %d", c.name, s.Scenario.Nodes(), racks, c.wantRacks)
		}
	}
}

func TestTheQuotasOfANewClusterAreSharesOfEachSize(t *testing.T) {
	const teams = `apiVersion: gangplan/v1
kind: Scenario
workload: {jobs: [{id: a, gpus: 8, duration: 1h, submitEvery: 1d, arrivals: random}]}
queues: [{name: a, quota: {gpu: 24}}, {name: b, quota: {gpu: 8}}]
`
	for _, guess := range []string{"racks: 1, hosts: 2", "racks: 16, hosts: 2"} {
		for _, scale := range []string{"", "scale: {quotas: proportional}"} {
			base, err := file.Parse(guess, []byte(teams+"cluster: {synthetic: {gpus: 8, "+guess+"}}\n"+scale))
			if err != nil {
				t.Fatal(err)
			}
			for _, axis := range []string{"nodes=6", "racks=3", "nodes=2x3x8"} {
				s, err := ResolveCell(&study.Evaluator{Base: base}, []string{axis})
				if err != nil {
					t.Fatal(err)
				}
				if total, _ := scenario.TotalGPUQuota(s.Scenario.Config); total != 48*topology.Milli {
					t.Errorf("%s, %q, %s: the quotas have %d milli-GPUs, want the cluster's 48 GPUs", guess, scale, axis, total)
				}
			}
		}
	}
}
