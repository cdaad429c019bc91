package runner

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

func TestWhichAxesAddGPUs(t *testing.T) {
	base, err := file.Parse("test", []byte(fullQuota))
	if err != nil {
		t.Fatal(err)
	}
	for axis, want := range map[string]bool{"nodes=3,1": true, "cluster.synthetic.hosts=2,4": true, "nodes=1,2": false, "nodes=none": false} {
		if got := AddsGPUs(&study.Evaluator{Base: base}, []string{axis}); got != want {
			t.Errorf("%s adds GPUs = %v, want %v", axis, got, want)
		}
	}
}

func TestAQuotaOnAnAxisDoesNotGrowWithTheNodes(t *testing.T) {
	base, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, policies: [gang],
scale: {quotas: proportional}, queues: [{name: a, cohort: c, quota: {gpu: 16}}, {name: b, cohort: c, quota: {gpu: 16}}],
workload: {jobs: [{id: a, queue: a, gpus: 8, duration: 1h}]}}`))
	if err != nil {
		t.Fatal(err)
	}
	for axes, want := range map[string][2]int64{"nodes=6 quota.a=16": {16, 24}, "nodes=2 quota.a=8": {8, 8}, "nodes=6": {24, 24}} {
		s, err := ResolveCell(&study.Evaluator{Base: base}, strings.Fields(axes))
		if err != nil {
			t.Fatal(err)
		}
		queues := s.Scenario.Config.Queues
		got := [2]int64{queues[0].Nominal[topology.GPU] / topology.Milli, queues[1].Nominal[topology.GPU] / topology.Milli}
		if got != want {
			t.Errorf("%s: quotas = %v GPUs, want %v", axes, got, want)
		}
	}
}

// Four jobs of one node come at once, and the quota covers today's two nodes.
const fullQuota = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], replays: 1,
queues: [{name: a, quota: {gpu: 16}}], workload: {jobs: [{id: a, queue: a, count: 4, gpus: 8, duration: 1h}]}}`
