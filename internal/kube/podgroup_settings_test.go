package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestPodGroupSettings(t *testing.T) {
	const (
		native  = "template: {spec: {schedulingGroup: {podGroupName: g}}}"
		gang    = "schedulingPolicy: {gang: {minCount: 2}}, "
		plugins = "template: {metadata: {labels: {scheduling.x-k8s.io/pod-group: g}}}"
	)
	job := func(pods string) string { return document("batch/v1", "Job", "name: j", "{parallelism: 2, "+pods+"}") }
	jobSet := document("jobset.x-k8s.io/v1alpha2", "JobSet", "name: s",
		"{replicatedJobs: [{name: r, template: {spec: {parallelism: 2, "+native+"}}}]}")
	own := func(spec string) string {
		return document("scheduling.k8s.io/v1alpha2", "PodGroup", "name: g", "{"+spec+"}")
	}
	for _, c := range []struct{ text, want string }{
		{own(gang+"schedulingConstraints: {topology: [{key: a.io/rack}]}") + job(native), "required a.io/rack"},
		{own(gang+"schedulingConstraints: {topology: [{key: a.io/rack}]}") + jobSet, "required a.io/rack"},
		{own(gang+"disruptionMode: PodGroup") + job(native), "disruption PodGroup"},
		{own(gang+"disruptionMode: {all: {}}") + jobSet, "disruption PodGroup"},
		{own(gang+"disruptionMode: {single: {}}") + job(native), "disruption Pod"},
		{own(gang+"priority: 7") + job(native), "priority 7"},
		{own("schedulingPolicy: {basic: {}}") + job(native), "minMember 1"},
		{own("schedulingPolicy: {gang: {minCount: 3}}") + jobSet, "minMember 3"},
		{document("scheduling.x-k8s.io/v1alpha1", "PodGroup", "name: g", "{minMember: 2, minResources: {cpu: 0}}") + job(plugins),
			"minResources on"},
	} {
		m, _ := mustMake(t, c.text, ManifestOptions{Duration: hour})
		if got := groupSettings(&m.Jobs[0]); got != c.want {
			t.Errorf("%s\ngives %q, want %q", c.text, got, c.want)
		}
	}
}

func groupSettings(j *workloads.Job) string {
	var words []string
	add := func(set bool, name string, value any) {
		if set {
			words = append(words, name, fmt.Sprint(value))
		}
	}
	disruption, minResources := j.Labels[podsets.DisruptionModeLabel], j.Labels[podsets.MinResourcesLabel]
	add(j.PodSets[0].Topology.Mode == workloads.TopologyRequired, "required", j.PodSets[0].Topology.Level)
	add(disruption != "", "disruption", disruption)
	add(minResources != "", "minResources", minResources)
	add(j.Priority != 0, "priority", j.Priority)
	add(j.MinMember != 0, "minMember", j.MinMember)
	return strings.Join(words, " ")
}

func TestKueueBooksSparkWithoutOverhead(t *testing.T) {
	m, _ := mustMake(t, document("sparkoperator.k8s.io/v1beta2", "SparkApplication", "name: s",
		"{type: Python, driver: {cores: 2, memory: 4g}, executor: {coreRequest: '1', memory: 10g}}"), ManifestOptions{Duration: hour})
	driver, executor := m.Jobs[0].PodSets[0], m.Jobs[0].PodSets[1]
	if *driver.QuotaCPU != 0 || *driver.QuotaMemory != 4<<30 || driver.Request[topology.CPU] != 2000 {
		t.Errorf("the driver books %d millicores and %d bytes, and requests %v", *driver.QuotaCPU, *driver.QuotaMemory, driver.Request)
	}
	if executor.QuotaCPU != nil || *executor.QuotaMemory != 10<<30 || executor.Request[topology.Memory] != 14<<30 {
		t.Errorf("an executor books %d bytes, and requests %v", *executor.QuotaMemory, executor.Request)
	}
}
