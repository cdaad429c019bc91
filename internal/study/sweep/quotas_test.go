package sweep

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

// Four jobs of one node come at once, and the quota covers today's two nodes.
const fullQuota = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], replays: 1,
queues: [{name: a, quota: {gpu: 16}}], workload: {jobs: [{id: a, queue: a, count: 4, gpus: 8, duration: 1h}]}}`

func TestFixedQuotasThatLeaveNewNodesUnusedGetANote(t *testing.T) {
	growing := strings.Replace(fullQuota, "replays: 1", "replays: 1, scale: {quotas: proportional}", 1)
	for name, c := range map[string]struct {
		scenario, axis string
		want           bool
	}{
		"fixed quotas":        {fullQuota, "nodes=2,3", true},
		"without today":       {fullQuota, "nodes=3,4", true},
		"quotas that grow":    {growing, "nodes=2,3", false},
		"a quota with a lead": {strings.Replace(fullQuota, "gpu: 16", "gpu: 32", 1), "nodes=2,4", false},
		"no new nodes":        {fullQuota, "nodes=1,2", false},
		"no quotas":           {twoAtOnce, "nodes=1,2,3", false},
	} {
		if got := reviewOf(storedSweep(t, c.scenario, c.axis)).notes().Has(fixedQuotas); got != c.want {
			t.Errorf("%s: has the note = %v, want %v", name, got, c.want)
		}
	}
}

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
		queues := s.Config.Queues
		got := [2]int64{queues[0].Nominal[topology.GPU] / topology.Milli, queues[1].Nominal[topology.GPU] / topology.Milli}
		if got != want {
			t.Errorf("%s: quotas = %v GPUs, want %v", axes, got, want)
		}
	}
}
