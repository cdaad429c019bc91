package quotagap

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestARaiseReachesEveryLimitThatHoldsTheJobsBack(t *testing.T) {
	const (
		nodes = "cluster: {synthetic: {hosts: 4, gpus: 8, cpu: 64, memory: 512Gi}}\n"
		kueue = "policies: [gang]\n"
		slurm = "policies: [slurm]\n"
		ofA   = "workload: {jobs: [{id: x, queue: a, pods: 1, gpusPerPod: 4, cpuPerPod: 32, duration: 1h}]}\n"
		ofLab = "workload: {jobs: [{id: x, tenant: lab, qos: normal, pods: 1, gpusPerPod: 4, cpuPerPod: 32, duration: 1h}]}\n"

		twoOld    = "cluster: {levels: [host], nodes: [{name: n0, gpus: 8, cpu: 64, gpuModel: a100}, {name: n1, gpus: 8, cpu: 64, gpuModel: a100}, "
		twoModels = twoOld + "{name: n2, gpus: 8, cpu: 64, gpuModel: h100}, {name: n3, gpus: 8, cpu: 64, gpuModel: h100}]}\n" +
			"flavors: [{name: any}, {name: old, gpuModels: [a100]}, {name: new, gpuModels: [h100]}]\n"
	)
	withOther := func(fields string) string { return twoOld + "{name: other, " + fields + "}]}\n" }
	for name, c := range map[string]struct {
		fields string
		want   []string // the paths and values, in the order in which they are applied
	}{
		"all resources of a queue": {nodes + kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 128, memory: 1024Gi}}]",
			[]string{"queues[0].quota.gpu", "32", "queues[0].quota.cpu", "256", "queues[0].quota.memory", "2048Gi"}},
		"no more than the nodes have": {nodes + kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 200}}]",
			[]string{"queues[0].quota.gpu", "32", "queues[0].quota.cpu", "256"}},
		"beside a queue without jobs": {nodes + kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 128}}, {name: b, quota: {gpu: 4, cpu: 64}}]",
			[]string{"queues[0].quota.gpu", "28", "queues[0].quota.cpu", "192"}},
		"in whole units": {nodes + kueue + "workload: {jobs: [{id: x, queue: a, pods: 1, gpusPerPod: 4, memoryPerPod: 8Gi, duration: 1h}]}\n" +
			"queues: [{name: a, quota: {gpu: 16, memory: 1000G}}]",
			[]string{"queues[0].quota.gpu", "32", "queues[0].quota.memory", "1862Gi"}},
		"CPUs alone": {nodes + kueue + ofA + "queues: [{name: a, quota: {gpu: 32, cpu: 128}}]", []string{"queues[0].quota.cpu", "256"}},
		"a cohort": {nodes + kueue + ofA + "queues: [{name: a, cohort: c, quota: {gpu: 0}}]\ncohorts: [{name: c, quota: {gpu: 16}}]",
			[]string{"cohorts[0].quota.gpu", "32"}},
		"a QOS": {nodes + slurm + ofLab + "slurm: {accounts: [{name: lab}], qos: [{name: normal, grpTRES: {gpu: 16}}]}",
			[]string{"slurm.qos[0].grpTRES.gpu", "32"}},
		"a parent before its child": {nodes + slurm + ofLab + "slurm: {qos: [{name: normal}], accounts: [{name: lab, parent: org, grpTRES: {gpu: 16}}, {name: org, grpTRES: {gpu: 24}}]}",
			[]string{"slurm.accounts[1].grpTRES.gpu", "32", "slurm.accounts[0].grpTRES.gpu", "32"}},
		"a resource group that two flavors share": {twoModels + kueue + ofA + "queues: [{name: a, resourceGroups: [{flavors: [{name: any, quota: {cpu: 128}}]}, " +
			"{flavors: [{name: old, quota: {gpu: 8}}, {name: new, quota: {gpu: 8}}]}]}]",
			[]string{"queues[0].resourceGroups[1].flavors[1].quota.gpu", "16", "queues[0].resourceGroups[1].flavors[0].quota.gpu", "16", "queues[0].resourceGroups[0].flavors[0].quota.cpu", "256"}},
		"a shared resource group once": {twoModels + kueue + ofA + "queues: [{name: a, resourceGroups: [{flavors: [{name: any, quota: {pods: 20}}]}, " +
			"{flavors: [{name: old, quota: {gpu: 12}}, {name: new, quota: {gpu: 8}}]}]}]",
			[]string{"queues[0].resourceGroups[1].flavors[1].quota.gpu", "16", "queues[0].resourceGroups[1].flavors[0].quota.gpu", "16", "queues[0].resourceGroups[0].flavors[0].quota.pods", "32"}},
		"not the CPUs of other nodes": {withOther("gpus: 0, cpu: 32, labels: {pool: cpu}") + kueue + ofA + "flavors: [{name: any}, {name: plain, nodeLabels: {pool: cpu}}, {name: old, gpuModels: [a100]}]\n" +
			"queues: [{name: a, resourceGroups: [{flavors: [{name: plain, quota: {cpu: 32}}, {name: old, quota: {cpu: 64}}]}, {flavors: [{name: any, quota: {gpu: 8}}]}]}]",
			[]string{"queues[0].resourceGroups[1].flavors[0].quota.gpu", "16", "queues[0].resourceGroups[0].flavors[1].quota.cpu", "128"}},
		"not the slices of other nodes": {withOther("gpus: 4, cpu: 64, gpuModel: a100, resources: {nvidia.com/mig-3g.20gb: 8}, gpuShares: {nvidia.com/mig-3g.20gb: 0.5}") + kueue + ofA +
			"queues: [{name: a, quota: {gpu: 8, resources: {nvidia.com/mig-3g.20gb: 8}}}]", []string{"queues[0].quota.gpu", "16"}},
		"no child above its parent": {nodes + "queues: [{name: root.org.a, unlimited: true}]\nworkload: {jobs: [{id: x, queue: root.org.a, pods: 1, gpusPerPod: 4, cpuPerPod: 8, duration: 1h}]}\n" +
			"policies: [{name: yunikorn, queues: [{name: root, queues: [{name: org, resources: {max: {gpu: 32, cpu: 150}}, queues: [{name: a, resources: {max: {gpu: 16, cpu: 100}}}]}]}]}]",
			[]string{"policies[0].queues[root.org.a].resources.max.gpu", "32", "policies[0].queues[root.org.a].resources.max.cpu", "150"}},
		"a QOS, and not the account that it overrides": {nodes + slurm + ofLab + "slurm: {accounts: [{name: lab, grpTRES: {gpu: 8}}], qos: [{name: normal, grpTRES: {gpu: 16}}]}",
			[]string{"slurm.qos[0].grpTRES.gpu", "32"}},
		"an account beside a QOS of other resources": {nodes + slurm + ofLab + "slurm: {accounts: [{name: lab, grpTRES: {gpu: 16}}], qos: [{name: normal, grpTRES: {cpu: 256}}]}",
			[]string{"slurm.accounts[0].grpTRES.gpu", "32"}},
		"not a limit for each user":       {nodes + slurm + ofLab + "slurm: {accounts: [{name: lab}], qos: [{name: normal, maxTRESPerUser: {gpu: 16}}]}", nil},
		"not quotas that cover the nodes": {nodes + kueue + ofA + "queues: [{name: a, quota: {gpu: 32, cpu: 256}}]", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			if gap := Of(resolved(t, c.fields)); gap != nil {
				got = gap.Pairs()
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("raise (-want +got):\n%s", diff)
			}
		})
	}
}

func TestARaiseMustShortenTheWaits(t *testing.T) {
	const hour = 3600
	today := metrics.Delays{WorkSeconds: hour, JobSeconds: hour, UndoneGPUHours: 8}
	for after, want := range map[metrics.Delays]bool{
		{WorkSeconds: hour / 2, JobSeconds: hour / 2, UndoneGPUHours: 8}:   true,
		{WorkSeconds: 2 * hour, JobSeconds: 2 * hour}:                      true,
		{WorkSeconds: hour - 30, JobSeconds: hour - 30, UndoneGPUHours: 8}: false,
		{WorkSeconds: 2 * hour, JobSeconds: 2 * hour, UndoneGPUHours: 8}:   false,
		{UndoneGPUHours: 16}: false,
	} {
		if got := RaiseHelps(today, after); got != want {
			t.Errorf("RaiseHelps(%+v) = %t, want %t", after, got, want)
		}
	}
}
