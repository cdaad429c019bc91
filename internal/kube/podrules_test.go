package kube

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestPodRulesOfEveryKindOfJob(t *testing.T) {
	const (
		plain    = "containers: [{name: c}], "
		term     = "{topologyKey: example.com/any, labelSelector: {}}"
		hard     = "{requiredDuringSchedulingIgnoredDuringExecution: [" + term + "]}"
		soft     = "{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: " + term + "}]}"
		spreads  = plain + "topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: "
		template = "template: {spec: {%[1]s}}"
		queued   = "metadata: {name: j, labels: {kueue.x-k8s.io/queue-name: a}}"
		job      = "--- {apiVersion: batch/v1, kind: Job, " + queued + ", spec: {" + template + "}}\n"
		scaled   = "--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: w, creationTimestamp: '2026-03-02T08:00:00Z', " +
			"ownerReferences: [{kind: Job, name: j}]}, spec: {podSets: [{count: 0, " + template + "}]}}\n"
		runtime = "--- {apiVersion: trainer.kubeflow.org/v1alpha1, kind: ClusterTrainingRuntime, metadata: {name: r}, " +
			"spec: {template: {spec: {replicatedJobs: [{name: node, template: {spec: {" + template + "}}}]}}}}\n"
	)
	pods := []struct{ spec, field string }{
		{plain + "affinity: {podAntiAffinity: " + hard + "}", "podAntiAffinity"},
		{plain + "affinity: {podAffinity: " + hard + "}", "podAffinity"},
		{plain + "affinity: {podAffinity: " + soft + ", podAntiAffinity: " + soft + "}", ""},
		{spreads + "DoNotSchedule}]", "topologySpreadConstraints"},
		{spreads + "ScheduleAnyway}]", ""},
		{"containers: [{name: c, ports: [{containerPort: 80, hostPort: 80}]}]", "hostPort"},
		{plain + "initContainers: [{name: i, ports: [{containerPort: 80, hostPort: 80}]}]", "hostPort"},
		{"containers: [{name: c, ports: [{containerPort: 80}]}], hostNetwork: true", "hostNetwork"},
		{"containers: [{name: c, ports: [{containerPort: 80, hostPort: 0}]}], hostNetwork: false", ""},
		{plain + "hostNetwork: true", ""},
	}
	for _, kind := range []struct {
		objects string
		isJob   bool
	}{
		{job, true},
		{scaled, true},
		{job + scaled, true},
		{"{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {" + template + "}}", true},
		{"{apiVersion: example.com/v1, kind: Custom, " + queued + ", spec: {" + template + "}}", true},
		{"{apiVersion: sparkoperator.k8s.io/v1beta2, kind: SparkApplication, metadata: {name: j}, spec: {executor: {%s}}}", true},
		{runtime + "--- {apiVersion: trainer.kubeflow.org/v1alpha1, kind: TrainJob, " + queued + ", spec: {runtimeRef: {name: r}}}", true},
		{runtime, false},
		{"{apiVersion: v1, kind: Pod, metadata: {name: exporter}, spec: {nodeName: n0, %s}}", false},
		{"{apiVersion: apps/v1, kind: Deployment, metadata: {name: dns}, spec: {" + template + "}}", false},
	} {
		for _, pod := range pods {
			var d Dump
			objects := fmt.Sprintf(kind.objects, pod.spec)
			if err := d.Add("dump", strings.NewReader(objects)); err != nil {
				t.Fatal(err)
			}
			if _, err := d.Demand(nil); err != nil {
				t.Fatal(err)
			}
			var want []PodRule
			if kind.isJob && pod.field != "" {
				want = []PodRule{{Job: "default/j", Field: pod.field}}
			}
			if got := d.PodRules(); !slices.Equal(got, want) {
				t.Errorf("got %v, want %v of\n%s", got, want, objects)
			}
		}
	}
}
