package manifests

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestACutOfGPUsFailsInAnyKind(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	object := func(apiVersion, kind, spec string) string {
		return "---\n{apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: x}, spec: {" + spec + "}}\n"
	}
	var (
		shared  = object("quota.openshift.io/v1", "ClusterResourceQuota", "selector: {team: blue}, quota: {hard: {pods: 55, requests.nvidia.com/gpu: 77}}")
		queue   = object("scheduling.volcano.sh/v1beta1", "NamespaceQueue", "state: Open, deserved: {nvidia.com/gpu: 77}, capability: {cpu: 55}")
		ofKAI   = object("scheduling.run.ai/v2", "Queue", "resources: {gpu: {quota: 77, limit: -1}}")
		listed  = object("example.com/v1", "Tenant", "shares: [{name: nvidia.com/gpu, amount: 77}]")
		pool    = object("karpenter.sh/v1", "NodePool", "limits: {nvidia.com/gpu: 77}")
		server  = object("serving.kserve.io/v1beta1", "InferenceService", "predictor: {model: {resources: {limits: {nvidia.com/gpu: 77}}}}")
		trainer = object("example.com/v1", "Experiment", "gpus: 77")
		program = object("apps/v1", "Deployment", "template: {spec: {containers: [{name: c, resources: {limits: {nvidia.com/gpu: 77}}}]}}")
		project = object("run.ai/v1", "Project", "deservedGpus: 77, maxAllowedGpus: 99")
		ofTeam  = object("example.com/v1", "TeamQuota", "resources: {limits: {nvidia.com/gpu: 77}}")
		gang    = object("scheduling.volcano.sh/v1beta1", "PodGroup", "minMember: 2, minResources: {nvidia.com/gpu: 77}")
		newTeam = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: blue}}\n"
	)
	for name, c := range map[string]struct {
		before, after string
		fails         bool
	}{
		"a lower quota":            {shared, edited(shared, "77", "0"), true},
		"a higher quota":           {shared, edited(shared, "77", "78"), false},
		"fewer pods":               {shared, edited(shared, "55", "5"), false},
		"a first limit":            {edited(shared, ", requests.nvidia.com/gpu: 77", ""), shared, true},
		"a removed quota":          {shared, "", false},
		"a new quota":              {"", shared, true},
		"the quota of a new team":  {"", shared + newTeam, false},
		"a smaller queue":          {queue, edited(queue, "77", "8"), true},
		"a larger queue":           {queue, edited(queue, "77", "78", "55", "56"), false},
		"a lost claim":             {queue, edited(queue, "nvidia.com/gpu: 77", ""), true},
		"a closed queue":           {queue, edited(queue, "Open", "Closed"), true},
		"a new queue":              {"", queue, false},
		"a bare gpu":               {ofKAI, edited(ofKAI, "77", "8"), true},
		"a limit in place of none": {ofKAI, edited(ofKAI, "-1", "80"), true},
		"no limit any more":        {edited(ofKAI, "-1", "80"), ofKAI, false},
		"a named item":             {listed, edited(listed, "77", "8"), true},
		"a smaller pool":           {pool, edited(pool, "77", "8"), true},
		"a new pool":               {"", pool, false},
		"fewer deserved GPUs":      {project, edited(project, "77", "8"), true},
		"fewer allowed GPUs":       {project, edited(project, "99", "88"), true},
		"more allowed GPUs":        {project, edited(project, "99", "100"), false},
		"the limits of a quota":    {ofTeam, edited(ofTeam, "77", "8"), true},
		"a smaller gang":           {gang, edited(gang, "77", "8"), false},
		"a smaller server":         {server, edited(server, "77", "1"), false},
		"a smaller job":            {trainer, edited(trainer, "77", "1"), false},
		"a smaller Deployment":     {program, edited(program, "77", "1"), false},
	} {
		changes := changeOf(t, kueue+c.before, kueue+c.after).Review.Changes
		fails := slices.ContainsFunc(changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled })
		if fails != c.fails || changes == nil {
			t.Errorf("%s: got %+v, want a failure = %t", name, changes, c.fails)
		}
	}
}

func TestACutOfSlicesOrDevicesFails(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, resource := range []string{
		"requests.nvidia.com/mig-1g.10gb", "requests.nvidia.com/gpu.shared", "requests.google.com/tpu", "requests.cloud-tpus.google.com/v3",
		"requests.huawei.com/Ascend910", "gpu.nvidia.com.deviceclass.resource.k8s.io/devices",
	} {
		for _, object := range []string{
			"---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: x}, spec: {hard: {%s: %d}}}\n",
			"---\n{apiVersion: quota.openshift.io/v1, kind: ClusterResourceQuota, metadata: {name: x}, spec: {quota: {hard: {%s: %d}}}}\n",
		} {
			for after, want := range map[int]bool{0: true, 27: true, 29: false} {
				changes := changeOf(t, kueue+fmt.Sprintf(object, resource, 28), kueue+fmt.Sprintf(object, resource, after)).Review.Changes
				if fails := slices.ContainsFunc(changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled }); fails != want {
					t.Errorf("%s from 28 to %d: got %+v, want a failure = %t", resource, after, changes, want)
				}
			}
		}
	}
}
