package kubernetes

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/topology"
)

// besideLog returns the scenario of a dump for a log with one job.
func besideLog(t *testing.T, dump, loggedJob string) *scenario.Scenario {
	t.Helper()
	dir := t.TempDir()
	_, err := importedText(t, dump).Save(dir)
	check(t, err)
	check(t, os.WriteFile(filepath.Join(dir, "log.csv"), []byte("id,submit_seconds,duration_seconds,gpus,queue\n"+loggedJob+",0,60,8,train\n"), 0o600))
	f, err := file.Load(filepath.Join(dir, ScenarioFile))
	check(t, err)
	log, err := file.Set("--trace", "workload.trace.file", "log.csv")
	check(t, err)
	withLog, err := f.With(log)
	check(t, err)

	f, err = ForLog(f, withLog, dir, nil)
	check(t, err)
	f, err = f.With(log)
	check(t, err)
	s, err := scenario.Resolve(f, dir)
	check(t, err)
	return s
}

func TestAServiceKeepsItsGPUsAndItsQuotaBesideALog(t *testing.T) {
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	kueue := func(train, serve int) string {
		objects := racksOf(1, 4) + api + "kind: ResourceFlavor, metadata: {name: f}}\n"
		for name, gpus := range map[string]int{"train": train, "serve": serve} {
			objects += fmt.Sprintf(api+"kind: ClusterQueue, metadata: {name: %s}, spec: {cohortName: all, namespaceSelector: {}, resourceGroups: "+
				"[{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: %d}]}]}]}}\n"+
				api+"kind: LocalQueue, metadata: {name: %[1]s, namespace: lab}, spec: {clusterQueue: %[1]s}}\n", name, gpus)
		}
		return objects
	}
	service := func(node, queue string) string {
		return lonePod("model", node, "labels: {kueue.x-k8s.io/queue-name: "+queue+"}", "")
	}
	workload := func(restartPolicy string) string {
		return api + `kind: Workload, metadata: {name: pod-model-1, namespace: lab, uid: w, creationTimestamp: '2026-03-02T06:00:00Z',
  ownerReferences: [{apiVersion: v1, kind: Pod, name: model, uid: model}]}, spec: {queueName: serve, podSets: [{name: main, template:
  {spec: {restartPolicy: ` + restartPolicy + `, containers: [{resources: {limits: {nvidia.com/gpu: 8}}}]}}}]},
  status: {admission: {clusterQueue: serve}, conditions: [{type: Admitted, status: 'True', lastTransitionTime: '2026-03-02T06:00:00Z'}]}}
`
	}

	type gpus = map[string]int64 // of the nodes, and of each quota
	whole := gpus{"nodes": 32, "train": 24, "serve": 8}
	for name, c := range map[string]struct {
		dump, loggedJob string
		want            gpus
	}{
		"its own queue":        {kueue(24, 8) + service("n0", "serve"), "a", gpus{"nodes": 24, "train": 24, "serve": 0}},
		"that of the jobs":     {kueue(24, 8) + service("n0", "train"), "a", gpus{"nodes": 24, "train": 16, "serve": 8}},
		"it borrows":           {kueue(30, 2) + service("n0", "serve"), "a", gpus{"nodes": 24, "train": 24, "serve": 0}},
		"with a Workload":      {kueue(24, 8) + service("n0", "serve") + workload("Always"), "a", gpus{"nodes": 24, "train": 24, "serve": 0}},
		"a Workload that ends": {kueue(24, 8) + service("n0", "serve") + workload("Never"), "a", whole},
		"it waits":             {kueue(24, 8) + service("", "serve"), "a", whole},
		"the log has it":       {kueue(24, 8) + service("n0", "serve"), "lab/model", whole},
	} {
		s := besideLog(t, c.dump, c.loggedJob)
		cfg := s.Config
		if got, want := s.Parsed().Cluster.Nodes[0].HasServices, c.want["nodes"] < whole["nodes"]; got != want {
			t.Errorf("%s: the first node has services = %t, want %t", name, got, want)
		}
		got := gpus{"nodes": cfg.Cluster.Capacity()[topology.GPU] / topology.Milli}
		for i := range cfg.Queues {
			got[cfg.Queues[i].Name] = quotas.GPUsOf(&cfg.Queues[i]) / topology.Milli
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: GPUs = %v, want %v", name, got, c.want)
		}

		stated := importedText(t, c.dump).File
		for _, q := range stated.Queues {
			withServices := float64(got[q.Name]) + s.Parsed().ServiceQuota(q.Name)
			if want := float64(*flavorQuotas(q.ResourceGroups)[0].Quota.GPU) / topology.Milli; withServices != want {
				t.Errorf("%s: with its services, %s has %g GPUs, want the %g of the dump", name, q.Name, withServices, want)
			}
		}
	}
}

func TestAServiceLowersTheMaxOfItsQueueAndOfItsParent(t *testing.T) {
	const queues = `--- {partitions: [{name: default, queues: [{name: root, queues: [{name: org, resources: {max: {nvidia.com/gpu: 32}},
  queues: [{name: train, resources: {max: {nvidia.com/gpu: 24}}}, {name: other, resources: {max: {nvidia.com/gpu: 4}}}]}]}]}]}
`
	service := lonePod("model", "n0", "labels: {applicationId: m, queue: root.org.train}, annotations: {yunikorn.apache.org/task-group-name: g, "+
		`yunikorn.apache.org/task-groups: '[{"name": "g", "minMember": 1}]'}`, "schedulerName: yunikorn,")
	entries := besideLog(t, racksOf(1, 4)+queues+service, "a").Policies[0].Params["queues"]
	for _, want := range []string{"root.org(max.gpu=24)", "root.org.train(max.gpu=16)", "root.org.other(max.gpu=4)"} {
		if !strings.Contains(entries, want) {
			t.Errorf("the queues %s lack %s", entries, want)
		}
	}
}

func TestADeploymentKeepsItsGPUsAndItsQuotaBesideALog(t *testing.T) {
	const owner = "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: serve-1, uid: rs, controller: true}]"
	quotaOf := func(namespace string) string {
		return "--- {apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: " + namespace + "}, spec: {hard: {requests.nvidia.com/gpu: 24}}}\n"
	}
	const yunikorn = "--- {partitions: [{name: default, queues: [{name: root, queues: [{name: train, resources: {max: {nvidia.com/gpu: 24}}}]}]}]}\n"
	const volcano = `--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: train}, spec: {capability: {nvidia.com/gpu: 24}}}
--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: PodGroup, metadata: {name: podgroup-rs, namespace: lab, ` + owner + `},
  spec: {minMember: 1, queue: train}, status: {phase: Running}}
`
	pods := func(metadata, spec string) string {
		return lonePod("a", "n0", metadata+owner, spec) + lonePod("b", "n1", metadata+owner, spec)
	}

	for name, c := range map[string]struct {
		objects string
		held    float64
	}{
		"a ResourceQuota":   {quotaOf("lab") + pods("", ""), 16},
		"another namespace": {quotaOf("web") + pods("", ""), 0},
		"YuniKorn":          {yunikorn + pods("labels: {applicationId: m, queue: root.train}, ", "schedulerName: yunikorn,"), 16},
		"beside YuniKorn":   {yunikorn + pods("", ""), 0},
		"Volcano":           {volcano + pods("annotations: {scheduling.k8s.io/group-name: podgroup-rs}, ", "schedulerName: volcano,"), 16},
	} {
		s := besideLog(t, racksOf(1, 4)+c.objects, "logged")
		free := s.Config.Cluster.Capacity()[topology.GPU] / topology.Milli
		held := s.Parsed().ServiceQuota("lab") + s.Parsed().ServiceQuota("train") // the namespace, or the scheduler's queue
		if free != 16 || held != c.held {
			t.Errorf("%s: the nodes have %d GPUs, and services hold %g of the quota; want 16 and %g", name, free, held, c.held)
		}
	}
}

func TestAServiceBorrowsWithoutLoweringWhatALenderCanUse(t *testing.T) {
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	queue := func(name, amounts string) string {
		return fmt.Sprintf(api+"kind: ClusterQueue, metadata: {name: %s}, spec: {cohortName: all, namespaceSelector: {}, resourceGroups: "+
			"[{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, %s}]}]}]}}\n"+
			api+"kind: LocalQueue, metadata: {name: %[1]s, namespace: lab}, spec: {clusterQueue: %[1]s}}\n", name, amounts)
	}
	rest := racksOf(1, 4) + api + "kind: ResourceFlavor, metadata: {name: f}}\n" + queue("other", "nominalQuota: 8") +
		queue("serve", "nominalQuota: 0") + lonePod("model", "n0", "labels: {kueue.x-k8s.io/queue-name: serve}", "")

	type gpus struct{ Quota, BorrowingLimit, OfOther file.Milli }
	for limits, want := range map[string]gpus{
		"borrowingLimit: 0":                  {16_000, 8_000, 8_000},
		"borrowingLimit: 0, lendingLimit: 0": {24_000, 0, 0},
		"borrowingLimit: 4, lendingLimit: 2": {22_000, 6_000, 2_000},
	} {
		quotaOf := map[string]file.FlavorQuota{}
		for _, q := range besideLog(t, rest+queue("train", "nominalQuota: 24, "+limits), "a").Parsed().Queues {
			quotaOf[q.Name] = flavorQuotas(q.ResourceGroups)[0]
		}
		train := quotaOf["train"]
		if got := (gpus{*train.Quota.GPU, *train.BorrowingLimit.GPU, *quotaOf["other"].Quota.GPU}); got != want {
			t.Errorf("%s: milli-GPU = %+v, want %+v", limits, got, want)
		}
	}
}

func TestAnImportThatListsNoServiceOfAQueueStillKeepsItsGPUs(t *testing.T) {
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	const queue = api + "kind: ResourceFlavor, metadata: {name: f}}\n" +
		api + "kind: ClusterQueue, metadata: {name: serve}, spec: {namespaceSelector: {}, resourceGroups: " +
		"[{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: 8}]}]}]}}\n" +
		api + "kind: LocalQueue, metadata: {name: serve, namespace: lab}, spec: {clusterQueue: serve}}\n"

	for node, want := range map[string]float64{"n0": 8, "": 0} {
		pod := lonePod("model", node, "labels: {kueue.x-k8s.io/queue-name: serve}", "")
		pod = strings.Replace(pod, "uid: model, ", "", 1) // so that its job keeps the node
		dir := t.TempDir()
		_, err := importedText(t, racksOf(1, 4)+queue+pod).Save(dir)
		check(t, err)
		check(t, os.WriteFile(filepath.Join(dir, "log.csv"), []byte("submit_seconds,duration_seconds,gpus\n0,60,8\n"), 0o600))
		f, err := file.Load(filepath.Join(dir, ScenarioFile))
		check(t, err)
		asOlderImport, err := file.Set("--set", "workload.services.pods", "null")
		check(t, err)
		f, err = f.With(asOlderImport)
		check(t, err)

		f, err = ForLog(f, &file.File{Workload: file.Workload{Trace: &file.Trace{File: "log.csv"}}}, dir, nil)
		check(t, err)
		if got := f.ServiceQuota("serve"); got != want {
			t.Errorf("with the pod on the node %q, services hold %g GPUs of the quota, want %g", node, got, want)
		}
		namesService := func(fact notice.Fact) bool { return strings.Contains(fact.Value, "lab/model") }
		if slices.ContainsFunc(f.Facts, namesService) != (want == 0) {
			t.Errorf("with the pod on the node %q, the facts are %+v", node, f.Facts)
		}
	}
}
