package kubernetes

import (
	"fmt"
	"strings"
	"testing"
)

// A kueueJob has a Workload, and pods of 8 GPUs for the scheduler behind Kueue.
type kueueJob struct {
	name        string
	nodes       []string // of its pods, or "" for a pending one
	priority    int
	phase       string // of its PodGroup; "" until Kueue admits it
	annotations string
	hasNoPods   bool
}

func (j kueueJob) objects(scheduler string) string {
	const at, since = "namespace: lab, creationTimestamp: '2026-03-02T06:00:00Z'", "lastTransitionTime: '2026-03-02T06:00:00Z'"
	owned := at + ", ownerReferences: [{apiVersion: batch/v1, kind: Job, name: " + j.name + "}]"
	spec := "schedulerName: " + scheduler + ", containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]"
	pods := len(j.nodes)

	status := "conditions: [{type: QuotaReserved, status: 'False', " + since + "}]"
	if j.phase != "" {
		status = "admission: {clusterQueue: k}, conditions: [{type: QuotaReserved, status: 'True', " + since + "}, {type: Admitted, status: 'True', " + since + "}]"
	}
	all := fmt.Sprintf("--- {apiVersion: batch/v1, kind: Job, metadata: {name: %s, uid: %[1]s, %s}, spec: {suspend: %t, parallelism: %d, completions: %[4]d, "+
		"template: {spec: {%s}}}}\n", j.name, at, j.phase == "", pods, spec)
	all += fmt.Sprintf("--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: job-%s, %s}, spec: {queueName: k, "+
		"podSets: [{name: main, count: %d, template: {spec: {%s}}}]}, status: {%s}}\n", j.name, owned, pods, spec, status)
	if j.phase == "" {
		return all
	}

	annotations := j.annotations
	if scheduler == "volcano" {
		group := fmt.Sprintf("podgroup-%036x", j.name)
		annotations += "scheduling.k8s.io/group-name: " + group
		all += fmt.Sprintf("--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: PodGroup, metadata: {name: %s, %s}, "+
			"spec: {queue: team, minMember: %d, minResources: {nvidia.com/gpu: %d}}, status: {phase: %s}}\n", group, owned, pods, 8*pods, j.phase)
	} else {
		annotations += "yunikorn.apache.org/queue: root.team"
	}
	for i := 0; i < pods && !j.hasNoPods; i++ {
		phase := map[bool]string{true: "Pending", false: "Running"}[j.nodes[i] == ""]
		all += fmt.Sprintf("--- {apiVersion: v1, kind: Pod, metadata: {name: %s-%d, uid: %[1]s-%[2]d, %s, annotations: {%s}}, "+
			"spec: {nodeName: '%s', priority: %d, %s}, status: {phase: %s}}\n", j.name, i, owned, annotations, j.nodes[i], j.priority, spec, phase)
	}
	return all
}

// volcanoCluster has the queue team, and no jobs.
func volcanoCluster(nodes, capability int, actions string) string {
	return without(liveCluster{nodes: nodes}.dump(), "ConfigMap") +
		fmt.Sprintf("--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: team}, spec: {capability: {nvidia.com/gpu: %d}}}\n", capability) +
		`--- {apiVersion: v1, kind: ConfigMap, metadata: {name: volcano-scheduler-configmap, namespace: volcano-system}, data: {volcano-scheduler.conf: ` +
		`"{actions: '` + actions + `', tiers: [{plugins: [{name: priority}, {name: gang}]}, ` +
		`{plugins: [{name: overcommit}, {name: predicates}, {name: proportion}]}]}"}}` + "\n"
}

const ofKueue = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "

// kueueObjects are the queue k with its flavor.
const kueueObjects = ofKueue + "kind: ResourceFlavor, metadata: {name: any}}\n" +
	ofKueue + "kind: LocalQueue, metadata: {name: k, namespace: lab}, spec: {clusterQueue: k}}\n" +
	ofKueue + "kind: ClusterQueue, metadata: {name: k}, spec: {namespaceSelector: {}, resourceGroups: [{coveredResources: [nvidia.com/gpu], " +
	"flavors: [{name: any, resources: [{name: nvidia.com/gpu, nominalQuota: 24}]}]}]}}\n"

func TestTheSchedulerBehindKueueNamesItsObstacles(t *testing.T) {
	limited, full := volcanoCluster(4, 20, "enqueue, allocate"), volcanoCluster(2, 64, "allocate, preempt")

	old := kueueJob{name: "old", nodes: []string{"n0", "n1"}, phase: "Running"}
	protected := old
	protected.annotations = "volcano.sh/preemptable: 'false', "
	pending := kueueJob{name: "new", nodes: []string{""}, phase: "Pending"}
	withoutPods := pending
	withoutPods.hasNoPods = true
	urgent := kueueJob{name: "new", nodes: []string{""}, phase: "Inqueue", priority: 10}
	queued := kueueJob{name: "last", nodes: []string{""}}

	const atLimit = "Queue team is at its limit: capability is 20 GPUs, 16 are in use, and the job needs 8. The nodes have room. With capability: 24 GPUs"
	for name, c := range map[string]struct {
		scheduler, cluster string
		jobs               []kueueJob
		want               string
	}{
		"a capability":                 {"volcano", limited, []kueueJob{old, pending, queued}, atLimit},
		"pods wait for enqueue":        {"volcano", limited, []kueueJob{old, withoutPods}, atLimit},
		"pending pods hold quota":      {"volcano", limited, []kueueJob{old, pending, queued}, "nominalQuota is 24 GPUs, 16 are in use, 8 are booked"},
		"the minimum of a PodGroup":    {"volcano", full, []kueueJob{old, urgent}, "gang spares a job at its minAvailable (2 of 2 pods)"},
		"a protected holder":           {"volcano", full, []kueueJob{protected, urgent}, "volcano.sh/preemptable of its pods is false"},
		"the dump lacks second queues": {"volcano", without(limited, "kind: Queue"), []kueueJob{old, pending}, "the dump lacks the scheduler's queues"},
		"a max":                        {"yunikorn", liveCluster{nodes: 4, max: 20}.dump(), []kueueJob{old, pending}, "With resources.max: 24 GPUs"},
	} {
		dump := c.cluster + kueueObjects
		for _, j := range c.jobs {
			dump += j.objects(c.scheduler)
		}
		if got := answerTo(t, dump); !strings.Contains(got, c.want) {
			t.Errorf("%s: expected %q in %s", name, c.want, got)
		}
	}
}
