package kubernetes

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/kube"
)

// A liveCluster is the dump of a cluster under YuniKorn, whose queue root.team has a max.
type liveCluster struct {
	nodes    int
	cordoned int // of the first nodes
	max      int
	running  []livePod
	waiting  int // jobs of 8 GPUs
}

// A livePod is the one pod of a Job.
type livePod struct{ node, gpus int }

func (c liveCluster) dump() string {
	var b strings.Builder
	fmt.Fprintf(&b, `--- {apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs, namespace: yunikorn}, data: {queues.yaml: `+
		`"partitions: [{name: default, queues: [{name: root, queues: [{name: team, resources: {max: {nvidia.com/gpu: %d}}}]}]}]"}}`+"\n", c.max)
	for n := range c.nodes {
		fmt.Fprintf(&b, "--- {apiVersion: v1, kind: Node, metadata: {name: n%d}, spec: {unschedulable: %t}, status: {allocatable: {cpu: 96, memory: 900Gi, "+
			"nvidia.com/gpu: 8}, conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T12:00:00Z'}]}}\n", n, n < c.cordoned)
	}

	job := func(name, hour, node, phase string, gpus int) {
		at := "creationTimestamp: '2026-03-02T" + hour + ":00:00Z'"
		labels := "labels: {queue: root.team, applicationId: " + name + "}"
		spec := fmt.Sprintf("schedulerName: yunikorn, restartPolicy: Never, containers: [{name: c, resources: {limits: {cpu: 1, nvidia.com/gpu: %d}}}]", gpus)
		fmt.Fprintf(&b, "--- {apiVersion: batch/v1, kind: Job, metadata: {name: %s, namespace: lab, uid: %[1]s, %s}, "+
			"spec: {completions: 1, template: {metadata: {%s}, spec: {%s}}}, status: {active: 1}}\n", name, at, labels, spec)
		fmt.Fprintf(&b, "--- {apiVersion: v1, kind: Pod, metadata: {name: %s-0, namespace: lab, uid: %[1]s-0, %s, %s, ownerReferences: [{kind: Job, name: %[1]s}]}, "+
			"spec: {%[4]s%[5]s}, status: {phase: %[6]s}}\n", name, at, labels, node, spec, phase)
	}
	for i, p := range c.running {
		job(fmt.Sprint("old", i), "06", fmt.Sprintf("nodeName: n%d, ", p.node), "Running", p.gpus)
	}
	for i := range c.waiting {
		job(fmt.Sprint("new", i), "09", "", "Pending", 8)
	}
	return b.String()
}

func importedText(t testing.TB, text string) *Import {
	t.Helper()
	d := &kube.Dump{}
	if err := d.Add("dump.yaml", strings.NewReader(text)); err != nil {
		t.Fatal(err)
	}
	im, err := New(d, "live")
	if err != nil {
		t.Fatal(err)
	}
	return im
}

func TestADumpsMomentIsRestored(t *testing.T) {
	const atLimit = "resources.max is 12 GPUs, 8 are in use, and the job needs 8."
	for name, c := range map[string]struct {
		liveCluster
		want, never string
	}{
		"a limit":                  {liveCluster{nodes: 2, max: 12, running: []livePod{{0, 8}}}, atLimit + " The nodes have room. With resources.max: 16 GPUs", "add nodes"},
		"pods keep their nodes":    {liveCluster{nodes: 2, max: 12, running: []livePod{{0, 4}, {1, 4}}}, atLimit, "would start"},
		"a cordoned node has pods": {liveCluster{nodes: 2, cordoned: 1, max: 12, running: []livePod{{0, 8}}}, atLimit + " The nodes have room.", "No rule"},
		"only nodes are lacking":   {liveCluster{nodes: 1, max: 16, running: []livePod{{0, 8}}}, "Wait for room or add nodes.", "No rule"},
		"the model starts the job": {liveCluster{nodes: 2, max: 16, running: []livePod{{0, 8}}}, "No rule is named, as the model would start the job.", "limit"},
		"a job exceeds its limit":  {liveCluster{nodes: 3, max: 12, running: []livePod{{0, 8}, {1, 8}}}, "is beyond its limit: resources.max is 12 GPUs, 16 are in use, and the job needs 8.", "add nodes"},
	} {
		c.waiting = 1
		im := importedText(t, c.dump())
		im.ExplainWaits()
		if got := strings.Join(im.Present.Sentences(), " "); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s: expected %q, and no %q, in %s", name, c.want, c.never, got)
		}
	}
}

func TestPodsOutsideTheTraceCountInTheirQueue(t *testing.T) {
	dump := liveCluster{nodes: 3, max: 16, running: []livePod{{0, 8}, {1, 8}}, waiting: 1}.dump()
	for name, c := range map[string]struct{ text, want string }{
		"a replica holds GPUs": {strings.Replace(dump, "{kind: Job, name: old0}", "{kind: ReplicaSet, name: serve}", 1), "Job lab/new0 has waited"},
		"a gang has some pods": {strings.NewReplacer("{kind: Job, name: new0}", "{kind: Job, name: old1}",
			"spec: {completions: 1,", "spec: {completions: 2, parallelism: 2, completionMode: Indexed,").Replace(dump), "Job lab/old1 is stuck"},
	} {
		im := importedText(t, c.text)
		im.ExplainWaits()
		got := strings.Join(im.Present.Sentences(), " ")
		if !strings.Contains(got, c.want) || !strings.Contains(got, "resources.max is 16 GPUs, 16 are in use, and the job needs 8.") || !strings.Contains(got, "With resources.max: 24") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// answerTo returns what cluster inspect says first about a dump.
func answerTo(t *testing.T, dump string) string {
	im := importedText(t, dump)
	im.ExplainWaits()
	return strings.Join(im.Present.Sentences(), " ")
}

// without drops the objects of a dump that contain a text.
func without(dump, text string) string {
	return strings.Join(lists.Filter(strings.Split(dump, "\n"), func(line string) bool { return !strings.Contains(line, text) }), "\n")
}

func TestOnlyTheJobsOfAQueueCountInIt(t *testing.T) {
	dump := liveCluster{nodes: 4, max: 16, running: []livePod{{0, 8}, {1, 8}, {2, 8}}, waiting: 1}.dump()
	edit := func(job, from, to string) string {
		return strings.Join(lists.Map(strings.Split(dump, "\n"), func(line string) string {
			if strings.Contains(line, job) {
				return strings.ReplaceAll(line, from, to)
			}
			return line
		}), "\n")
	}
	const atLimit = "resources.max is 16 GPUs, 16 are in use, and the job needs 8. "
	for name, c := range map[string]struct{ dump, want, never string }{
		"kube-scheduler has a holder":  {edit("old2", "schedulerName: yunikorn, ", ""), atLimit + "The nodes have room. With", "24 are"},
		"kube-scheduler has the job":   {edit("new0", "schedulerName: yunikorn, ", ""), "Job lab/new0 has waited", "root.team"},
		"a holder has a dynamic queue": {edit("old2", "root.team", "root.ann"), atLimit + "No change is tried, as gangplan cannot tell which queue has lab/old2.", "room"},
		"the job has a dynamic queue":  {edit("new0", "root.team", "root.ann"), "it names the queue root.ann, which is no leaf queue in the dump.", "root.team"},
		"the queues are unknown":       {without(dump, "ConfigMap"), "the dump lacks the scheduler's ConfigMap: add yunikorn-defaults and yunikorn-configs.", "limit"},
	} {
		if got := answerTo(t, c.dump); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s: expected %q, and no %q, in %s", name, c.want, c.never, got)
		}
	}
}

func TestALimitIsRaisedEnoughForTheJobsAhead(t *testing.T) {
	im := importedText(t, liveCluster{nodes: 4, max: 8, running: []livePod{{0, 8}}, waiting: 3}.dump())
	im.ExplainWaits()
	for i, gpus := range []int{16, 24, 32} {
		want := fmt.Sprintf("With resources.max: %d GPUs for Queue root.team, it would start and evict nothing.", gpus)
		if got := im.Present.Waits[i].String(); !strings.HasSuffix(got, want) {
			t.Errorf("expected %q at the end of %s", want, got)
		}
	}
}

func TestALimitIsNamedForOneSparePod(t *testing.T) {
	dump := liveCluster{nodes: 2, max: 8, running: []livePod{{0, 8}}, waiting: 3}.dump()
	ofOneJob := regexp.MustCompile(`kind: Job, name: new\d`).ReplaceAllString(dump, "kind: Job, name: old0")
	ofOneJob = strings.ReplaceAll(without(ofOneJob, "kind: Job, metadata: {name: new"), "completions: 1,", "completions: 40, parallelism: 4,")
	executors := regexp.MustCompile(`applicationId: \w+`).ReplaceAllString(without(dump, "batch/v1"), "spark-role: executor, spark-app-selector: etl")

	const want = "a further pod would start and evict nothing."
	for subject, dump := range map[string]string{"Job lab/old0": ofOneJob, "The Spark application lab/etl": executors} {
		got := answerTo(t, dump)
		if !strings.HasPrefix(got, subject+" runs, but 3 of its 4") || !strings.Contains(got, "resources.max: 16 GPUs") || !strings.HasSuffix(got, want) {
			t.Errorf("%s: %s", subject, got)
		}
	}
}

func TestReplicasShareThePodGroupThatVolcanoGenerates(t *testing.T) {
	replicas := kueueJob{name: "serve", nodes: []string{"n0", "n1", ""}, phase: "Running"}.objects("volcano")
	replicas = without(without(replicas, "kind: Workload"), "kind: Job, metadata")
	replicas = strings.NewReplacer("batch/v1, kind: Job", "apps/v1, kind: ReplicaSet", "minMember: 3", "minMember: 1").Replace(replicas)

	if got := answerTo(t, volcanoCluster(3, 16, "enqueue, allocate")+replicas); !strings.Contains(got, "With capability: 24 GPUs") {
		t.Errorf("at the queue's limit: %s", got)
	}
	if got := answerTo(t, volcanoCluster(2, 64, "enqueue, allocate")+replicas); !strings.HasSuffix(got, "Wait for room or add nodes.") {
		t.Errorf("on full nodes, where overcommit would not enqueue a new group: %s", got)
	}
}

func TestKueuesWorkloadsShowALimitWithoutPods(t *testing.T) {
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	workload := func(name, status string) string {
		return api + "kind: Workload, metadata: {name: " + name + ", namespace: lab, creationTimestamp: '2026-03-02T06:00:00Z'}, spec: {queueName: a, " +
			"podSets: [{name: main, count: 1, template: {spec: {containers: [{name: c, resources: {requests: {nvidia.com/gpu: 8}}}]}}}]}, status: {" + status + "}}\n"
	}
	const condition = "{lastTransitionTime: '2026-03-02T06:00:00Z', type: "
	dump := without(liveCluster{nodes: 2}.dump(), "ConfigMap") +
		api + "kind: ResourceFlavor, metadata: {name: any}}\n" +
		api + "kind: LocalQueue, metadata: {name: a, namespace: lab}, spec: {clusterQueue: a}}\n" +
		api + "kind: ClusterQueue, metadata: {name: a}, spec: {namespaceSelector: {}, resourceGroups: [{coveredResources: [nvidia.com/gpu], " +
		"flavors: [{name: any, resources: [{name: nvidia.com/gpu, nominalQuota: 12}]}]}]}}\n" +
		workload("old", "admission: {clusterQueue: a}, conditions: ["+condition+"QuotaReserved, status: 'True'}, "+condition+"Admitted, status: 'True'}]") +
		workload("new", "conditions: ["+condition+"QuotaReserved, status: 'False', message: insufficient quota}]")
	const volcano = "--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: default}, spec: {weight: 1}}\n"

	const addPods = "as the dump has no pods: add those of all namespaces."
	const atLimit = "ClusterQueue a is at its limit: nominalQuota is 12 GPUs, 8 are in use, and the job needs 8. No change is tried, " + addPods
	for name, c := range map[string]struct{ dump, end string }{
		"the quota binds":         {dump, atLimit},
		"Volcano places the pods": {dump + volcano, atLimit},
		"the quota suffices":      {strings.Replace(dump, "nominalQuota: 12", "nominalQuota: 16", 1), "No rule is named, " + addPods},
		"Kueue has another cause": {strings.Replace(dump, "insufficient quota", "resources validation failed", 1), "The scheduler says: resources validation failed."},
	} {
		if got := answerTo(t, c.dump); !strings.HasSuffix(got, c.end) {
			t.Errorf("%s: expected %q at the end of %s", name, c.end, got)
		}
	}
}

// The time of explain counts as a share of that of import, and as a multiple of that with a tenth of the pods.
func BenchmarkExplainWaits(b *testing.B) {
	for _, nodes := range []int{500, 5000} {
		c := liveCluster{nodes: nodes, max: 8 * (nodes - 10), waiting: nodes / 5}
		for n := range nodes - 10 {
			c.running = append(c.running, livePod{n, 4}, livePod{n, 4})
		}
		benchmarkDump(b, nodes, c.dump())
	}
}

func benchmarkDump(b *testing.B, nodes int, text string) {
	b.Run(fmt.Sprint("import/", nodes), func(b *testing.B) {
		for b.Loop() {
			importedText(b, text)
		}
	})
	b.Run(fmt.Sprint("explain/", nodes), func(b *testing.B) {
		im := importedText(b, text)
		for b.Loop() {
			for i := range im.Present.Waits {
				im.Present.Waits[i].Obstacles = nil
			}
			im.ExplainWaits()
		}
		if im.Present.Waits[0].Remedy == nil {
			b.Fatal(im.Present.Sentences()[0])
		}
	})
}

func TestADumpKeepsTheReasonsOfKAI(t *testing.T) {
	conditions := []any{object{"reasons": []any{object{"reason": "OverLimit"}}}}
	group := object{"apiVersion": "scheduling.run.ai/v2alpha2", "kind": "PodGroup", "status": object{"schedulingConditions": conditions}}
	if redactObject(group); !strings.Contains(fmt.Sprint(group), "OverLimit") {
		t.Errorf("the dump has %v", group)
	}
}

func TestALimitThatTheModelLacksIsNamed(t *testing.T) {
	const applications, users = "maxapplications: 1, ", "limits: [{users: ['*'], maxresources: {nvidia.com/gpu: 8}}], "
	for _, c := range []struct {
		nodes, max         int
		queue, limit, want string
	}{
		{2, 16, "root", applications, "The likely cause is the maxapplications of Queue root, which gangplan does not model. The nodes have room."},
		{2, 16, "team", users, "The likely cause is the user or group limits of Queue root.team"},
		{2, 16, "team", "maxapplications: 2, ", "the model would start the job"},
		{2, 12, "team", applications, "evict nothing, unless it is held by the maxapplications of Queue root.team."},
		{1, 16, "team", users, "it would have room. No rule is named, as gangplan does not model the user or group limits"},
	} {
		dump := liveCluster{nodes: c.nodes, max: c.max, running: []livePod{{0, 8}}, waiting: 1}.dump()
		queue := "{name: " + c.queue + ", "
		if got := answerTo(t, strings.Replace(dump, queue, queue+c.limit, 1)); !strings.Contains(got, c.want) {
			t.Errorf("expected %q in %s", c.want, got)
		}
	}
}

// lonePod has 8 GPUs, and runs on a node unless that is "". A pending pod is the younger.
func lonePod(name, node, metadata, spec string) string {
	hour, phase := "06", "Running"
	if node == "" {
		hour, phase = "09", "Pending"
	}
	return fmt.Sprintf("--- {apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: lab, uid: %[1]s, creationTimestamp: '2026-03-02T%s:00:00Z', %s}, "+
		"spec: {nodeName: '%s', %s containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]}, status: {phase: %s}}\n", name, hour, metadata, node, spec, phase)
}

func ofRevision(hash string) string {
	return fmt.Sprintf("labels: {queue: root.team, pod-template-hash: %s}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: serve-%[1]s}]", hash)
}

const oldRevision, newRevision = "5d7f9c8b6", "7b64c5d9f"

func TestALimitIsNamedForARollout(t *testing.T) {
	const yunikorn = "schedulerName: yunikorn,"
	pods := lonePod("old", "n0", ofRevision(oldRevision), yunikorn) + lonePod("new", "", ofRevision(newRevision), yunikorn)
	for nodes, want := range map[int]string{2: "With resources.max: 16 GPUs", 1: "With maxUnavailable: 1"} {
		got := answerTo(t, liveCluster{nodes: nodes, max: 8}.dump()+pods)
		if !strings.HasPrefix(got, "The rollout of lab/serve has stalled") || !strings.Contains(got, want) {
			t.Errorf("on %d nodes, expected %q in %s", nodes, want, got)
		}
	}
}

func TestARemedyForTheFirstOfSeveralPodsSaysSo(t *testing.T) {
	dump := liveCluster{nodes: 3, max: 8, running: []livePod{{0, 8}}}.dump()
	for owner, metadata := range map[string]string{"serve": ofRevision(newRevision), "etl": "labels: {queue: root.team, spark-role: executor, spark-app-selector: etl}"} {
		got := answerTo(t, dump+lonePod("a", "", metadata, "schedulerName: yunikorn,")+lonePod("b", "", metadata, "schedulerName: yunikorn,"))
		if !strings.HasPrefix(got, "Pod a and 1 more pod of lab/"+owner) || !strings.Contains(got, "16 GPUs for Queue root.team, the first pod would start") {
			t.Errorf("%s: %s", owner, got)
		}
	}
}

func TestKueuesLimitIsNamedForAGatedPod(t *testing.T) {
	const api, since = "--- {apiVersion: kueue.x-k8s.io/v1beta2, ", "lastTransitionTime: '2026-03-02T06:00:00Z'"
	cluster := without(liveCluster{nodes: 3}.dump(), "ConfigMap") +
		api + "kind: ResourceFlavor, metadata: {name: any}}\n" +
		api + "kind: LocalQueue, metadata: {name: a, namespace: lab}, spec: {clusterQueue: a}}\n" +
		api + "kind: ClusterQueue, metadata: {name: a}, spec: {namespaceSelector: {}, resourceGroups: [{coveredResources: [nvidia.com/gpu], " +
		"flavors: [{name: any, resources: [{name: nvidia.com/gpu, nominalQuota: 16}]}]}]}}\n"
	pod := func(name, node, metadata string) string {
		gate, status := "schedulingGates: [{name: kueue.x-k8s.io/admission}],", "conditions: [{type: QuotaReserved, status: 'False', "+since+"}]"
		if node != "" {
			gate, status = "", "admission: {clusterQueue: a}, conditions: [{type: QuotaReserved, status: 'True', "+since+"}, {type: Admitted, status: 'True', "+since+"}]"
		}
		return lonePod(name, node, metadata, gate) + api + "kind: Workload, metadata: {name: pod-" + name + ", namespace: lab, " +
			"creationTimestamp: '2026-03-02T06:00:00Z', ownerReferences: [{apiVersion: v1, kind: Pod, name: " + name + "}]}, spec: {queueName: a, " +
			"podSets: [{name: main, count: 1, template: {spec: {containers: [{name: c, resources: {requests: {nvidia.com/gpu: 8}}}]}}}]}, status: {" + status + "}}\n"
	}

	const executor = "labels: {spark-role: executor, spark-app-selector: etl}, ownerReferences: [{apiVersion: v1, kind: Pod, name: p0}]"
	const inJob = "ownerReferences: [{apiVersion: batch/v1, kind: Job, name: sweep}]"
	const job = "--- {apiVersion: batch/v1, kind: Job, metadata: {name: sweep, namespace: lab, creationTimestamp: '2026-03-02T06:00:00Z'}, " +
		"spec: {parallelism: 3, template: {spec: {containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]}}}}\n"
	for name, pods := range map[string]string{
		"a rollout": pod("p0", "n0", ofRevision(oldRevision)) + pod("p1", "n1", ofRevision(oldRevision)) + pod("p2", "", ofRevision(newRevision)),
		"executors": pod("p0", "n0", "labels: {spark-role: driver}") + pod("p1", "n1", executor) + pod("p2", "", executor),
		"a Job":     job + pod("p0", "n0", inJob) + pod("p1", "n1", inJob) + pod("p2", "", inJob),
	} {
		got := answerTo(t, cluster+pods)
		if !strings.Contains(got, "lab/p2 has waited") || !strings.Contains(got, "nominalQuota is 16 GPUs, 16 are in use") || !strings.Contains(got, "With nominalQuota: 24 GPUs") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

func TestAMissingClaimTakesBackTheRemedy(t *testing.T) {
	const message = `0/2 nodes are available: persistentvolumeclaim "home" not found.`
	dump := liveCluster{nodes: 2, max: 12, running: []livePod{{0, 8}}, waiting: 1}.dump()
	im := importedText(t, strings.Replace(dump, "phase: Pending",
		"phase: Pending, conditions: [{type: PodScheduled, status: 'False', message: '"+message+" preemption: not helpful'}]", 1))
	im.ExplainWaits()
	if g := im.Present.Waits[0]; g.Reason != message || g.Remedy != nil || len(g.Obstacles) != 1 {
		t.Errorf("reason %q and answer %+v, want the message and the limit without a remedy", g.Reason, g.Answer)
	}
}
