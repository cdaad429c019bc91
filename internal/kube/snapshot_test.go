package kube

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/stuck"
)

const (
	eightGPUs    = "containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]"
	wholeNodePod = "template: {spec: {" + eightGPUs + "}}"
	atEight      = "creationTimestamp: '2026-03-02T08:00:00Z'"
)

// servedObject returns an object called j, as an API server prints it.
func servedObject(apiVersion, kind, spec string) string {
	return fmt.Sprintf("--- {apiVersion: %s, kind: %s, metadata: {name: j, uid: %[2]s, %s}, spec: {%s}}\n", apiVersion, kind, atEight, spec)
}

// podsInStates returns three nodes at 09:00, and a pod of a whole node for each letter.
func podsInStates(letters, metadata, spec string) (objects string) {
	const refused = "phase: Pending, conditions: [{type: PodScheduled, status: 'False'}]"
	for n := range 3 {
		objects += fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: n%d}, status: {allocatable: {nvidia.com/gpu: 8}, "+
			"conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T09:00:00Z'}]}}\n", n)
	}
	for i, letter := range letters {
		node := fmt.Sprintf("nodeName: n%d, ", i%3)
		state := map[rune][3]string{
			'R': {atEight, node, "phase: Running"},
			'I': {atEight, node, "phase: Pending, startTime: '2026-03-02T08:52:00Z'"}, // pulls its image
			'B': {atEight, node, "phase: Running, containerStatuses: [{name: c, restartCount: 12, state: {waiting: {reason: CrashLoopBackOff}}, " +
				"lastState: {terminated: {startedAt: '2026-03-02T08:58:00Z', finishedAt: '2026-03-02T08:59:00Z'}}}]"},
			'b': {atEight, node, "phase: Running, containerStatuses: [{name: sidecar, state: {waiting: {reason: CrashLoopBackOff}}}]"},
			'L': {atEight, "nodeName: lost, ", "phase: Running"},
			'E': {atEight, node, "phase: Pending, containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]"},
			'C': {atEight, node, "phase: Pending, containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]"},
			'S': {atEight, node, "phase: Succeeded"},
			'F': {atEight, node, "phase: Failed"},
			'T': {atEight + ", deletionTimestamp: '2026-03-02T09:00:20Z'", node, "phase: Running"},
			'W': {atEight, "", refused},
			'G': {atEight, "schedulingGates: [{name: g}], ", refused},
			'N': {"creationTimestamp: '2026-03-02T08:59:50Z'", "", refused + ", nominatedNodeName: n0"},
		}[letter]
		objects += fmt.Sprintf("--- {apiVersion: v1, kind: Pod, metadata: {name: p%d, uid: p%[1]d, %s, %s}, spec: {%s%s, %s}, status: {%s}}\n",
			i, state[0], strings.ReplaceAll(metadata, "PAIR", fmt.Sprint(i/2)), state[1], eightGPUs, strings.ReplaceAll(spec, "PAIR", fmt.Sprint(i/2)), state[2])
	}
	return objects
}

func demandOfText(t *testing.T, objects string) (*Demand, *Dump) {
	t.Helper()
	d := &Dump{}
	if err := d.Add("dump.yaml", strings.NewReader(objects)); err != nil {
		t.Fatal(err)
	}
	demand, err := d.Demand(nil)
	if err != nil {
		t.Fatal(err)
	}
	return demand, d
}

func TestWhichJobsAreIncomplete(t *testing.T) {
	const four, indexed = "replicas: 4, " + wholeNodePod, "completions: 4, completionMode: Indexed"
	const named, inWorkload = "schedulingGroup: {podGroupName: j}", "workloadRef: {name: j, podGroup: g, podGroupReplicaKey: rPAIR}"
	of := func(kind string) string { return "ownerReferences: [{kind: " + kind + ", name: j}]" }
	job := func(spec string) string {
		return servedObject("batch/v1", "Job", "parallelism: 4, "+wholeNodePod+", "+spec)
	}
	kubeflow := func(kind, prefix, spec string) string {
		return servedObject("kubeflow.org/v1", kind, prefix+"ReplicaSpecs: {Worker: {"+four+"}}, "+spec)
	}
	replicated := func(spec string) string {
		return "replicatedJobs: [{name: node, template: {spec: {parallelism: 4, " + wholeNodePod + ", " + spec + "}}}]"
	}
	ray := func(workers string) string {
		return "headGroupSpec: {" + wholeNodePod + "}, workerGroupSpecs: [{groupName: w, replicas: 3, " + wholeNodePod + ", " + workers + "}]"
	}
	volcano := func(spec string) string {
		return servedObject("batch.volcano.sh/v1alpha1", "Job", "tasks: [{"+four+"}], "+spec)
	}
	native := func(policy string) string {
		return servedObject("scheduling.k8s.io/v1beta1", "PodGroup", "schedulingPolicy: {"+policy+"}")
	}
	const inJobSet, inVolcano = "labels: {" + jobSetLabel + ": j}", "labels: {volcano.sh/job-name: j}"
	const inKueueGroup = "labels: {" + groupLabel + ": j}, annotations: {" + groupTotal + ": '4'}"
	for name, c := range map[string]struct {
		objects, metadata, spec string
		want                    stuck.Evidence // with three of four pods
	}{
		"Indexed Job":         {job(indexed), of("Job"), "", stuck.Likely},
		"parallel Job":        {job("completions: 4"), of("Job"), "", stuck.Unknown},
		"work queue":          {job(""), of("Job"), "", ""},
		"Job in rounds":       {job("completions: 40, completionMode: Indexed"), of("Job"), "", ""},
		"independent indexes": {job(indexed + ", backoffLimitPerIndex: 1"), of("Job"), "", ""},
		"suspended Job":       {job(indexed + ", suspend: true"), of("Job"), "", ""},
		"finishing Job":       {job(indexed + "}, status: {succeeded: 1"), of("Job"), "", ""},
		"Job with a gang":     {job("scheduling: {schedulingPolicy: {gang: {}}}"), of("Job"), "", stuck.Declared},
		"Job with a minimum":  {job("scheduling: {schedulingPolicy: {gang: {minCount: 3}}}"), of("Job"), "", ""},
		"Job with a PodGroup": {job("") + native("gang: {minCount: 4}"), of("Job"), named, stuck.Declared},
		"basic PodGroup":      {job(indexed) + native("basic: {}"), of("Job"), named, ""},
		"Deployment":          {servedObject("apps/v1", "Deployment", four), "ownerReferences: [{kind: ReplicaSet, name: j-1}]", "", ""},
		"StatefulSet":         {servedObject("apps/v1", "StatefulSet", four), of("StatefulSet") + ", " + inKueueGroup, "", ""},
		"single pods":         {"", "", "", ""},
		"Kueue's pod group":   {"", inKueueGroup, "", stuck.Declared},
		"PyTorchJob":          {kubeflow("PyTorchJob", "pytorch", ""), of("PyTorchJob"), "", stuck.Declared},
		"elastic PyTorchJob":  {kubeflow("PyTorchJob", "pytorch", "elasticPolicy: {minReplicas: 2}"), of("PyTorchJob"), "", ""},
		"suspended TFJob":     {kubeflow("TFJob", "tf", "runPolicy: {suspend: true}"), of("TFJob"), "", ""},
		"dynamic TFJob":       {kubeflow("TFJob", "tf", "enableDynamicWorker: true"), of("TFJob"), "", ""},
		"minimum under KAI":   {job(indexed) + servedObject("scheduling.run.ai/v2alpha2", "PodGroup", "minMember: 1"), of("Job") + ", annotations: {pod-group-name: j}", "", ""},
		"MPIJob":              {kubeflow("MPIJob", "mpi", ""), of("MPIJob"), "", stuck.Declared},
		"JobSet":              {servedObject("jobset.x-k8s.io/v1alpha2", "JobSet", replicated("completions: 4")), inJobSet, "", stuck.Likely},
		"JobSet in rounds":    {servedObject("jobset.x-k8s.io/v1alpha2", "JobSet", replicated("completions: 9")), inJobSet, "", ""},
		"Volcano Job":         {volcano(""), inVolcano, "", stuck.Declared},
		"elastic Volcano Job": {volcano("minAvailable: 3"), inVolcano, "", ""},
		"RayJob":              {servedObject("ray.io/v1", "RayJob", "rayClusterSpec: {"+ray("")+"}"), of("RayJob"), "", stuck.Declared},
		"autoscaled RayJob":   {servedObject("ray.io/v1", "RayJob", "rayClusterSpec: {enableInTreeAutoscaling: true, "+ray("")+"}"), of("RayJob"), "", ""},
		"RayCluster":          {servedObject("ray.io/v1", "RayCluster", ray("minReplicas: 1")), of("RayCluster"), "", ""},
		"small RayCluster":    {servedObject("ray.io/v1", "RayCluster", ray("minReplicas: 3")), of("RayCluster"), "", stuck.Unknown},

		"Spark": {servedObject(sparkGroup+"/v1beta2", "SparkApplication", "driver: {cores: 1}, executor: {instances: 3}"), of("SparkApplication"), "", ""},
		"TrainJob": {servedObject(trainerGroup+"/v1alpha1", "TrainJob", "runtimeRef: {name: j}, trainer: {numNodes: 4}") +
			servedObject(trainerGroup+"/v1alpha1", "ClusterTrainingRuntime", "template: {spec: {"+replicated("")+"}}"), inJobSet, "", stuck.Declared},
		"LeaderWorkerSet": {servedObject("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "replicas: 2, leaderWorkerTemplate: {size: 2, workerTemplate: {spec: {"+eightGPUs+"}}}"),
			"labels: {" + lwsPrefix + "name: j, " + lwsPrefix + "group-index: 'PAIR'}", "", stuck.Declared},
		"Coscheduling": {servedObject("scheduling.x-k8s.io/v1alpha1", "PodGroup", "minMember: 4"), "labels: {scheduling.x-k8s.io/pod-group: j}", "", stuck.Declared},
		"YuniKorn": {"", "labels: {applicationId: j}, annotations: {" + taskGroupName + ": w, " + taskGroups +
			`: '[{"name": "w", "minMember": 4, "minResource": {"nvidia.com/gpu": 8}}]'}`, "", stuck.Likely},
		"replicas of a group of 1.35": {servedObject("scheduling.k8s.io/v1alpha1", "Workload", "podGroups: [{name: g, policy: {gang: {minCount: 2}}}]"), "", inWorkload, stuck.Declared},
		"another kind under Kueue": {strings.Replace(servedObject("kueue.x-k8s.io/v1beta2", "Workload", "podSets: [{count: 4, "+wholeNodePod+"}]}, status: {admission: {clusterQueue: a}"),
			"uid:", of("Run")+", uid:", 1), of("Run"), "", stuck.Likely},
	} {
		t.Run(name, func(t *testing.T) {
			demand, d := demandOfText(t, c.objects+podsInStates("RRRW", c.metadata, c.spec))
			if d.leftOut > 0 {
				t.Fatal(d.NotModelled())
			}
			var got stuck.Evidence
			for _, g := range demand.Present.Gangs {
				got += g.Evidence
				if g.Needs != g.Running+1 || g.GPUHours != float64(8*g.Running) {
					t.Errorf("%v: expected one missing pod, for an hour", g)
				}
			}
			if got != c.want {
				t.Errorf("%v, expected the evidence %q", demand.Present.Gangs, c.want)
			}
			for _, healthy := range []string{"RRRR", "RRII", "RRRb", "WWWW", "RRRS", "RRSW", "RRRT", "RRRN"} {
				if name == "LeaderWorkerSet" && healthy == "RRRS" { // its pods always restart
					continue
				}
				if demand, _ := demandOfText(t, c.objects+podsInStates(healthy, c.metadata, c.spec)); demand.Present.Gangs != nil {
					t.Errorf("%s: %v", healthy, demand.Present.Gangs)
				}
			}
		})
	}
}

func wantReport(t *testing.T, objects, want string) {
	t.Helper()
	demand, _ := demandOfText(t, objects)
	got := fmt.Sprint(demand.Present.Sentences())
	if !strings.Contains(got, want) {
		t.Errorf("%s\nlacks %q", got, want)
	}
}

const nothingStuck = "No GPU job has been stuck"

func TestTheCauseIsTheStateOfTheMissingPod(t *testing.T) {
	const lost = "--- {apiVersion: v1, kind: Node, metadata: {name: lost}, status: {conditions: [{type: Ready, status: Unknown}]}}\n"
	job := servedObject("kubeflow.org/v1", "MPIJob", "launcherCreationPolicy: WaitForWorkersReady, mpiReplicaSpecs: "+
		"{Launcher: {"+wholeNodePod+"}, Worker: {replicas: 4, "+wholeNodePod+"}}")
	for states, want := range map[string]string{
		"RRRR": nothingStuck, // the launcher comes later
		"RRR":  "Its other pods do not exist",
		"RRRE": "cannot start (ImagePullBackOff)",
		"RRRC": "still starting on n0 (ContainerCreating)",
		"RRRB": "p3 keeps crashing",
		"RRRF": "p3 has failed",
		"RRRG": "scheduling gate (g)",
		"RRRL": "p3 is on lost, which is not ready",
		"WWWW": "it needs 4 pods, and they can hold 3",
	} {
		wantReport(t, lost+job+podsInStates(states, "ownerReferences: [{kind: MPIJob, name: j}]", ""), want)
	}
}

func TestAFailingContainerIsSeenInEachState(t *testing.T) {
	job := servedObject("kubeflow.org/v1", "PyTorchJob", "pytorchReplicaSpecs: {Worker: {replicas: 2, "+wholeNodePod+"}}")
	ended := func(code, from, to int) string {
		return fmt.Sprintf("{terminated: {exitCode: %d, startedAt: '2026-03-02T08:%d:00Z', finishedAt: '2026-03-02T08:%d:00Z'}}", code, from, to)
	}
	looping := "restartCount: 12, lastState: " + ended(1, 48, 50) + ", state: "
	for status, want := range map[string]string{
		looping + ended(1, 56, 58):                                 "p0 keeps crashing",
		looping + "{running: {startedAt: '2026-03-02T08:59:00Z'}}": "p0 keeps crashing",
		looping + "{running: {startedAt: '2026-03-02T08:55:00Z'}}": nothingStuck,
		"state: " + ended(1, 10, 30):                               "p0 has failed",
		"state: " + ended(1, 10, 59):                               nothingStuck,
		"state: " + ended(0, 10, 30):                               nothingStuck,
	} {
		pods := podsInStates("RR", "ownerReferences: [{kind: PyTorchJob, name: j}]", "")
		wantReport(t, job+strings.Replace(pods, "Running", "Running, containerStatuses: [{name: c, "+status+"}]", 1), want)
	}
}

func TestASoftGangIsStuckOnlyWithPlaceholders(t *testing.T) {
	const soft = "labels: {applicationId: j}, annotations: {" + policyParameters + ": gangSchedulingStyle=Soft, " + taskGroups + `: '[{"name": "w", "minMember": 4}]'`
	wantReport(t, podsInStates("RRRW", soft+"}", ""), "Job default/j runs, but 1 of its 4 pods")
	wantReport(t, podsInStates("RRRW", soft+", "+yunikornPrefix+"placeholder: 'true'}", ""), "3 placeholders. It has held 24 GPUs")
	afterRestart := strings.NewReplacer("name: p0", "name: q", "uid: p0", "uid: q").Replace(podsInStates("W", soft+", "+yunikornPrefix+"placeholder: 'true'}", ""))
	wantReport(t, podsInStates("RRRR", soft+"}", "")+afterRestart, nothingStuck)
	reserved := strings.NewReplacer("name: p", "name: q", "uid: p", "uid: q").Replace(podsInStates("RRRR", soft+", "+yunikornPrefix+"placeholder: 'true'}", ""))
	wantReport(t, podsInStates("WWWW", soft+"}", "")+reserved, "has not replaced a placeholder")
	justReserved := strings.Replace(reserved, "Running", "Running, startTime: '2026-03-02T08:59:58Z'", 1)
	wantReport(t, podsInStates("WWWW", soft+"}", "")+justReserved, nothingStuck)
}

func TestSparePodsDoNotWait(t *testing.T) {
	wantReport(t, podsInStates("RRRW", "", ""), "Pod default/p3 has waited")
	wantReport(t, podsInStates("RRRW", "ownerReferences: [{kind: ReplicaSet, name: j-1}]", ""), "1 of its 4 replicas (8 GPUs) has had no node")
	wantReport(t, podsInStates("RRRN", "ownerReferences: [{kind: StatefulSet, name: j}]", ""), nothingStuck)
	wantReport(t, podsInStates("RWW", "ownerReferences: [{kind: StatefulSet, name: j}]", ""), "The service default/j runs, but 2 of its 3 replicas")
	wantReport(t, podsInStates("RRRW", "labels: {spark-role: executor, spark-app-selector: etl}", ""), "application default/etl runs, but 1 of its 4 executors")
	for _, metadata := range []string{"ownerReferences: [{kind: StatefulSet, name: j}]", "labels: {spark-role: executor}"} {
		demand, _ := demandOfText(t, podsInStates("NWW", metadata, ""))
		waits := demand.Present.Waits
		if len(waits) != 1 || waits[0].Pod != "p1" || waits[0].OtherPods != 1 {
			t.Errorf("%s: %v, expected the oldest pod, and one more that is not young", metadata, waits)
		}
	}
}

func TestAJobWithoutPodsHasItsSchedulersReason(t *testing.T) {
	nodes := podsInStates("", "", "")
	wantReport(t, nodes+servedObject("kueue.x-k8s.io/v1beta2", "Workload", "podSets: [{count: 4, "+wholeNodePod+"}]}, "+
		"status: {conditions: [{type: QuotaReserved, status: 'False', message: no quota}]"), "says: no quota")
	wantReport(t, nodes+servedObject("scheduling.volcano.sh/v1beta1", "PodGroup", "minResources: {nvidia.com/gpu: 8}}, "+
		"status: {phase: Pending, conditions: [{type: Unschedulable, message: queue full}]"), "says: queue full")
}

func TestAnUnreadableJobMayBeStuck(t *testing.T) {
	job := servedObject("kubeflow.org/v1", "PyTorchJob", "pytorchReplicaSpecs: {Worker: {replicas: four}}")
	wantReport(t, job+podsInStates("RRR", "ownerReferences: [{kind: PyTorchJob, name: j}]", ""), "[]")
}

func TestALostGPUIsNamed(t *testing.T) {
	wantReport(t, strings.Replace(podsInStates("R", "", ""), "allocatable:", "capacity: {nvidia.com/gpu: 9}, allocatable:", 1), "n0 offers only 8 of its 9")
}

func TestANodeWithoutItsDevicePluginHasLostItsGPUs(t *testing.T) {
	const counted = "nvidia.com/gpu.count: '8'"
	slice := servedObject(draGroup+"/v1", "ResourceSlice", "driver: gpu.nvidia.com, nodeName: bare, devices: [{name: gpu-0}]")
	claim := servedObject(draGroup+"/v1", "ResourceClaimTemplate", "spec: {devices: {requests: [{deviceClassName: gpu.nvidia.com}]}}")
	for name, c := range map[string]struct {
		labels, offers, others string
		isLost                 bool
	}{
		"the plugin is gone":    {counted, "nvidia.com/gpu: 0", "", true},
		"it has never run":      {counted, "cpu: 96", "", true},
		"no label counts GPUs":  {"", "nvidia.com/gpu: 0", "", false},
		"MIG slices":            {counted, "nvidia.com/gpu: 0, nvidia.com/mig-1g.10gb: 56", "", false},
		"virtual machines":      {counted, "nvidia.com/gpu: 0, nvidia.com/GH100_H100_SXM5_80GB: 8", "", false},
		"DRA":                   {counted, "nvidia.com/gpu: 0", slice, false},
		"DRA without its slice": {counted, "cpu: 96", claim, false},
	} {
		node := fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: bare, labels: {%s}}, status: {capacity: {%s}, allocatable: {%[2]s}}}\n", c.labels, c.offers)
		demand, _ := demandOfText(t, podsInStates("R", "", "")+node+c.others)
		var want []stuck.DegradedNode
		if c.isLost {
			want = []stuck.DegradedNode{{Name: "bare", Capacity: 8}}
		}
		if got := demand.Present.Degraded; !slices.Equal(got, want) {
			t.Errorf("%s: degraded nodes %v, want %v", name, got, want)
		}
	}
}

func TestAClaimSelectsItsModel(t *testing.T) {
	slice := servedObject(draGroup+"/v1", "ResourceSlice", "driver: gpu.nvidia.com, nodeName: n1, devices: [{attributes: {productName: {string: NVIDIA L4}}}]")
	for comparison, want := range map[string]string{"== 'NVIDIA L4'": "n1", "== 'H100'": "", "!= 'NVIDIA L4'": "n0"} {
		claim := servedObject(draGroup+"/v1", "ResourceClaimTemplate", "spec: {devices: {requests: [{deviceClassName: gpu.nvidia.com, "+
			`selectors: [{cel: {expression: "device.attributes['gpu.nvidia.com'].productName `+comparison+`"}}]}]}}`)
		demand, _ := demandOfText(t, slice+claim+podsInStates("W", "", "resourceClaims: [{resourceClaimTemplateName: j}]"))
		if got := cmp.Or(demand.Present.Waits[0].Shortage, &stuck.Shortage{}).Node; got != want {
			t.Errorf("%s: the closest node is %q, want %q", comparison, got, want)
		}
	}
}

func TestEachFormOfANativeGang(t *testing.T) {
	const policy, named = "schedulingPolicy: {gang: {minCount: 2}}", "schedulingGroup: {podGroupName: j}"
	const later = policy + ", workloadRef: {workloadName: j, templateName: g}, disruptionMode: {all: {}}, preemptionPolicy: Never"
	job := func(spec, pod string) string {
		return servedObject("batch/v1", "Job", "parallelism: 8, template: {spec: {"+eightGPUs+", "+pod+"}}, "+spec)
	}
	withGroup := func(version, spec string) string {
		return job("", named) + servedObject(nativeGroup+version, "PodGroup", spec) +
			servedObject(nativeGroup+version, "Workload", "podGroupTemplates: [{name: g, "+policy+"}]")
	}
	for _, c := range []struct{ release, objects string }{
		{"1.35", job("", "workloadRef: {name: j, podGroup: g}") +
			servedObject(nativeGroup+"/v1alpha1", "Workload", "podGroups: [{name: f, policy: {basic: {}}}, {name: g, policy: {gang: {minCount: 2}}}]")},
		{"1.36", withGroup("/v1alpha2", policy+", disruptionMode: PodGroup")},
		{"1.37", withGroup("/v1alpha3", later)},
		{"1.37", withGroup("/v1beta1", later)},
		{"1.37", job("scheduling: {"+policy+", disruptionMode: {all: {}}}", "")},
	} {
		demand, d := demandOfText(t, c.objects)
		minimum := demand.Jobs[0].PodSets[0].BarrierPods()
		if demand.NativeGangs != c.release || minimum != 2 || len(d.NotModelled())+len(d.Ignored) > 0 {
			t.Errorf("%s\nhas the release %q and the minimum %d, without %v %v", c.objects, demand.NativeGangs, minimum, d.NotModelled(), d.Ignored)
		}
	}
}

// BenchmarkPresent grows the nodes and the stuck gangs with the pods.
func BenchmarkPresent(b *testing.B) {
	gang := podsInStates("RRRW", "labels: {"+groupLabel+": j}, annotations: {"+groupTotal+": '4'}", "")
	for _, pods := range []int{1_000, 10_000} {
		b.Run(fmt.Sprint("pods=", pods), func(b *testing.B) {
			d := &Dump{}
			for i := range pods / 4 {
				own := strings.NewReplacer("ame: n", fmt.Sprintf("ame: n%d-", i), "uid: ", fmt.Sprintf("namespace: t%d, uid: ", i))
				if err := d.Add("dump.yaml", strings.NewReader(own.Replace(gang))); err != nil {
					b.Fatal(err)
				}
			}
			for b.Loop() {
				if found := len(d.present().Gangs); found != pods/4 {
					b.Fatalf("%d gangs are stuck", found)
				}
			}
		})
	}
}

func TestVolcanoJobsShowTheirScheduler(t *testing.T) {
	_, d := demandOfText(t, servedObject("batch.volcano.sh/v1alpha1", "Job", "queue: q, schedulerName: volcano, tasks: [{replicas: 2, "+wholeNodePod+"}]"))
	if got := d.SchedulerName(); got != volcanoScheduler {
		t.Errorf("the scheduler is %q", got)
	}
}
