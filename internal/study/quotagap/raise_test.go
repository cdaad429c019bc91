package quotagap

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestARaiseReachesEveryLimitThatHoldsTheJobsBack(t *testing.T) {
	const (
		nodes = "cluster: {synthetic: {hosts: 4, gpus: 8, cpu: 64, memory: 512Gi}}\n"
		kueue = "policies: [gang]\n"
		slurm = "policies: [slurm]\n"
		ofA   = "workload: {jobs: [{id: x, queue: a, pods: 1, gpusPerPod: 4, cpuPerPod: 32, duration: 1h}]}\n"
		ofLab = "workload: {jobs: [{id: x, tenant: lab, qos: normal, pods: 1, gpusPerPod: 4, cpuPerPod: 32, duration: 1h}]}\n"
	)
	for name, c := range map[string]struct {
		fields string
		want   []string // the paths and values, in the order in which they are applied
	}{
		"all resources of a queue": {kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 128, memory: 1024Gi}}]",
			[]string{"queues[0].quota.gpu", "32", "queues[0].quota.cpu", "256", "queues[0].quota.memory", "2048Gi"}},
		"no more than the nodes have": {kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 200}}]",
			[]string{"queues[0].quota.gpu", "32", "queues[0].quota.cpu", "256"}},
		"beside a queue without jobs": {kueue + ofA + "queues: [{name: a, quota: {gpu: 16, cpu: 128}}, {name: b, quota: {gpu: 4, cpu: 64}}]",
			[]string{"queues[0].quota.gpu", "28", "queues[0].quota.cpu", "192"}},
		"CPUs alone": {kueue + ofA + "queues: [{name: a, quota: {gpu: 32, cpu: 128}}]", []string{"queues[0].quota.cpu", "256"}},
		"a cohort": {kueue + ofA + "queues: [{name: a, cohort: c, quota: {gpu: 0}}]\ncohorts: [{name: c, quota: {gpu: 16}}]",
			[]string{"cohorts[0].quota.gpu", "32"}},
		"a QOS": {slurm + ofLab + "slurm: {accounts: [{name: lab}], qos: [{name: normal, grpTRES: {gpu: 16}}]}",
			[]string{"slurm.qos[0].grpTRES.gpu", "32"}},
		"a parent before its child": {slurm + ofLab + "slurm: {qos: [{name: normal}], accounts: [{name: lab, parent: org, grpTRES: {gpu: 16}}, {name: org, grpTRES: {gpu: 24}}]}",
			[]string{"slurm.accounts[1].grpTRES.gpu", "32", "slurm.accounts[0].grpTRES.gpu", "32"}},
		"not a limit for each user":       {slurm + ofLab + "slurm: {accounts: [{name: lab}], qos: [{name: normal, maxTRESPerUser: {gpu: 16}}]}", nil},
		"not quotas that cover the nodes": {kueue + ofA + "queues: [{name: a, quota: {gpu: 32, cpu: 256}}]", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			if gap := Of(resolved(t, nodes+c.fields)); gap != nil {
				got = gap.Pairs()
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("raise (-want +got):\n%s", diff)
			}
		})
	}
}
