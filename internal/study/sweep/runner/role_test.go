package runner

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func TestAnAxisHasTheRoleOfWhatDiffers(t *testing.T) {
	const study = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
  fabric: h100-ndr
  failures: {meanUptime: 60d, meanRepair: 1d}
  queues: [{name: q}]
  policies: [gang]
  workload: {jobs: [{id: j, count: 4, submitEvery: 1h, gpus: 8, duration: 1h, tenant: a}]}
matrix:
  `
	for axis, want := range map[string]sweep.Role{
		"racks: [2, 3]":                       sweep.SizeRole,
		"cluster.synthetic.hosts: [2, 3]":     sweep.SizeRole,
		"nodes: [2x2x8, 2x4x8]":               sweep.SizeRole,
		"nodes: [2x2x8, 1x4x8]":               sweep.ChoiceRole,
		"scale.tenantDemand.a: [1, 2]":        sweep.DemandRole,
		"workload.jobs[0].duration: [1h, 2h]": sweep.DemandRole,
		"failures.meanUptime: [15d, 60d]":     sweep.DemandRole,
		uplinks + ": [1, 4]":                  sweep.NetworkRole,
		"queues[q].quota.gpu: [8, 16]":        sweep.ChoiceRole,
	} {
		p, err := tryPlan(study+axis, "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Axes[1].Role; got != want {
			t.Errorf("%s: role = %q, want %q", axis, got, want)
		}
	}
}

func TestEachSpellingOfASizeHasTheSameQuotasAndJobs(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("six.csv", []byte("name,gpus\na,8\nb,8\nc,8\nd,8\ne,8\nf,8\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const site = `scale: {quotas: proportional}, queues: [{name: q, quota: {gpu: 16}}], workload: {synthetic: {mix: llm, jobs: 20, load: 1}}`
	base, err := file.Parse("test", fmt.Appendf(nil, twoRacks, site))
	if err != nil {
		t.Fatal(err)
	}
	resolve := func(axis string) *scenario.Scenario {
		s, err := ResolveCell(&study.Evaluator{Base: base, Dir: "."}, []string{axis})
		if err != nil {
			t.Fatal(err)
		}
		return s.Scenario
	}

	want := traitsOf(resolve("nodes=4"))
	want.GPUs, want.quotaGPUs = 48_000, 24_000
	sameRacks := []string{"nodes=6", "racks=3", "cluster.synthetic.racks=3", "nodes=3x2x8", "scale.cluster=1.5"}
	for _, axis := range slices.Concat(sameRacks, []string{"nodes=6x8", "cluster.synthetic.hosts=3", "nodes=six.csv"}) {
		s := resolve(axis)
		if got := traitsOf(s); got != want {
			t.Errorf("%s: traits = %+v, want %+v", axis, got, want)
		}
		if slices.Contains(sameRacks, axis) && s.Hash() != resolve("nodes=6").Hash() {
			t.Errorf("%s is another scenario than nodes=6", axis)
		}
	}
}
