package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
)

func TestAJobIsFollowedToItsPodGroup(t *testing.T) {
	const (
		template = "template: {spec: {containers: [{resources: {limits: {nvidia.com/gpu: 8}}}]}}"
		gang     = "schedulingPolicy: {gang: {minCount: 4}}"
		rack     = ", schedulingConstraints: {topology: [{key: rack}]}"
	)
	object := func(apiVersion, kind, name, owner, spec string) string {
		if owner != "" {
			owner = ", ownerReferences: [{" + owner + "}]"
		}
		return fmt.Sprintf("--- {apiVersion: %s, kind: %s, metadata: {name: %s, namespace: default, uid: %[2]s-%[3]s, %s%s}, spec: {%s}}\n",
			apiVersion, kind, name, atEight, owner, spec)
	}
	const ofJob, ofSet = "apiVersion: batch/v1, kind: Job, name: j", "apiVersion: jobset.x-k8s.io/v1alpha2, kind: JobSet, name: s"
	job := func(owner, spec string) string { return object("batch/v1", "Job", "j", owner, "parallelism: 4, "+spec) }
	group := func(owner, spec string) string { return object(nativeGroup+"/v1beta1", "PodGroup", "g", owner, spec) }
	pod := func(spec string) string {
		return object("v1", "Pod", "p", ofJob, "schedulingGroup: {podGroupName: g}, containers: [{}]"+spec)
	}
	jobSet := object("jobset.x-k8s.io/v1alpha2", "JobSet", "s", "", "replicatedJobs: [{name: w, template: {spec: {parallelism: 4, "+template+"}}}]")
	workload := func(request string) string {
		return object(kueueGroup+"/v1beta2", "Workload", "w", ofJob, "queueName: q, podSets: [{name: main, count: 4, "+request+template+"}]")
	}
	annotated := "template: {metadata: {annotations: {" + required + ": rack}}, spec: {containers: [{}]}}"

	type result struct {
		policy, topology, level string
		minMember               int32
		hasPodRule              bool
	}
	inRack := result{podsets.GangPolicy, podsets.OfGroup, "rack", 0, true}
	withKueue := result{podsets.GangPolicy, podsets.OfGroupAndKueue, "rack", 0, false}
	for name, c := range map[string]struct {
		objects string
		want    result
	}{
		"a basic group":            {job("", template) + group(ofJob, "schedulingPolicy: {basic: {}}"), result{}},
		"the basic policy":         {job("", "scheduling: {schedulingPolicy: {basic: {}}}, "+template), result{}},
		"a basic group in a rack":  {job("", template) + group(ofJob, "schedulingPolicy: {basic: {}}"+rack), result{podsets.BasicPolicy, podsets.OfGroup, "rack", 1, true}},
		"the Job's own spec":       {job("", "scheduling: {"+gang+rack+"}, "+template), inRack},
		"a smaller minimum":        {job("", template) + group(ofJob, "schedulingPolicy: {gang: {minCount: 3}}"), result{policy: podsets.GangPolicy, minMember: 3}},
		"a JobSet that owns it":    {jobSet + group(ofSet, gang+rack), inRack},
		"the pods of a JobSet":     {jobSet + job(ofSet, template) + pod("") + group("", gang+rack), inRack},
		"the same annotation":      {job("", "scheduling: {"+gang+rack+"}, "+annotated), withKueue},
		"a Workload":               {workload("") + job("", template) + group(ofJob, gang+rack), inRack},
		"a Workload with the rack": {workload("topologyRequest: {required: rack}, ") + job("", template) + group(ofJob, gang+rack), withKueue},
		"a Workload that prefers":  {workload("topologyRequest: {preferred: rack}, ") + job("", template) + group(ofJob, gang+rack), inRack},
		"another priority":         {job("", template) + pod(", priority: 100") + group(ofJob, gang+", priority: 0"), result{policy: podsets.InvalidGroup}},
		"the same priority":        {job("", template) + pod(", priority: 100") + group(ofJob, gang+", priority: 100"), result{policy: podsets.GangPolicy}},
	} {
		demand, d := demandOfText(t, c.objects)
		if len(demand.Jobs) != 1 {
			t.Errorf("%s: %d jobs, want 1, without %v", name, len(demand.Jobs), d.NotModelled())
			continue
		}
		j := &demand.Jobs[0]
		got := result{podsets.GroupLabel(j, podsets.PolicyLabel), podsets.GroupLabel(j, podsets.TopologyLabel),
			j.PodSets[0].Topology.Level, j.MinMember, d.PodRules() != nil}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
		if notes := strings.Join(d.NotModelled(), "; "); strings.Contains(notes, "schedulingConstraints") {
			t.Errorf("%s: the rack is simulated, but the notes of what is not modelled are %q", name, notes)
		}
	}
}
