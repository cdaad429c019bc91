package kube

import (
	"fmt"
	"strings"
	"testing"
)

// podsOfRole is podsInStates without the nodes, for pods that are named after their role and have it in a label.
func podsOfRole(letters, kind, label, role string) string {
	metadata := fmt.Sprintf("ownerReferences: [{kind: %s, name: j}], labels: {%s: %s}", kind, label, role)
	pods := strings.TrimPrefix(podsInStates(letters, metadata, ""), podsInStates("", "", ""))
	return strings.NewReplacer("name: p", "name: "+role, "uid: p", "uid: "+role).Replace(pods)
}

func withoutGPUs(objects string) string { return strings.ReplaceAll(objects, "nvidia.com/gpu: 8", "") }

func TestTheLifeOfEachOperatorsJob(t *testing.T) {
	const lost = "--- {apiVersion: v1, kind: Node, metadata: {name: lost}, status: {allocatable: {nvidia.com/gpu: 8}, conditions: [{type: Ready, status: Unknown}]}}\n"
	const status, replicatedJob = "}, status: {", "jobset.sigs.k8s.io/replicatedjob-name"
	ownedBy := func(kind, object string) string {
		return strings.Replace(object, "uid:", "ownerReferences: [{kind: "+kind+", name: j}], uid:", 1)
	}

	stage := func(name, after string) string {
		if after != "" {
			after = "{name: " + after + ", status: Complete}"
		}
		return fmt.Sprintf("{name: %s, dependsOn: [%s], template: {spec: {parallelism: 2, completions: 2, %s}}}, ", name, after, wholeNodePod)
	}
	jobSet := servedObject("jobset.x-k8s.io/v1alpha2", "JobSet", "replicatedJobs: ["+stage("fetch", "")+stage("train", "fetch")+stage("export", "train")+"]")
	inStage := func(letters, role string) string { return podsOfRole(letters, "JobSet", replicatedJob, role) }
	job := func(rest string) string {
		return servedObject("batch/v1", "Job", "parallelism: 2, completions: 2, completionMode: Indexed, "+wholeNodePod+rest)
	}
	inJob := func(letters string) string { return podsOfRole(letters, "Job", "app", "p") }
	fetching := strings.Replace(ownedBy("JobSet", job(status+"succeeded: 1")), "uid:", "labels: {"+replicatedJob+": fetch}, uid:", 1)

	trainJob := servedObject(trainerGroup+"/v1alpha1", "TrainJob", "runtimeRef: {name: absent}, "+
		"trainer: {numNodes: 4, resourcesPerNode: {limits: {nvidia.com/gpu: 8}}}")
	volcano := servedObject(volcanoGroup+"/v1alpha1", "Job", "tasks: [{name: a, replicas: 1, "+wholeNodePod+"}, {name: b, replicas: 2, "+wholeNodePod+"}]")
	inVolcano := func(letters, task string) string {
		return podsOfRole(letters, "Job, apiVersion: "+volcanoGroup+"/v1alpha1", "volcano.sh/task-spec", task)
	}

	rayJob := func(rest string) string {
		return servedObject("ray.io/v1", "RayJob", "rayClusterSpec: {headGroupSpec: {"+wholeNodePod+"}, "+
			"workerGroupSpecs: [{groupName: w, replicas: 3, minReplicas: 1, "+wholeNodePod+"}]}"+rest)
	}
	inRay := func(head, workers string) string {
		return podsOfRole(head, "RayJob", "ray.io/group", "headgroup") + podsOfRole(workers, "RayJob", "ray.io/group", "w")
	}
	spark := servedObject(sparkGroup+"/v1beta2", "SparkApplication", "driver: {cores: 1}, dynamicAllocation: {enabled: true, minExecutors: 0}, "+
		"executor: {instances: 2, gpu: {name: nvidia.com/gpu, quantity: 8}}")
	inSpark := func(letters, role string) string { return podsOfRole(letters, "SparkApplication", "spark-role", role) }

	const workers, role = "Worker: {replicas: 2, " + wholeNodePod + "}", "training.kubeflow.org/replica-type"
	mpi := servedObject("kubeflow.org/v2beta1", "MPIJob", "mpiReplicaSpecs: {Launcher: {"+withoutGPUs(wholeNodePod)+"}, "+workers+"}")
	inMPI := func(launcher, workers string) string {
		return withoutGPUs(podsOfRole(launcher, "MPIJob", role, "launcher")) + podsOfRole(workers, "MPIJob", role, "worker")
	}
	tf := servedObject("kubeflow.org/v1", "TFJob", "tfReplicaSpecs: {Evaluator: {"+wholeNodePod+"}, "+workers+"}")

	lws := servedObject("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "leaderWorkerTemplate: {size: 4, workerTemplate: {spec: {"+eightGPUs+"}}}")
	inOldGroup := func(letters string) string {
		return strings.ReplaceAll(podsOfRole(letters, "LeaderWorkerSet", "app", "p"), "labels:", "annotations: {"+lwsPrefix+"size: '2'}, labels:")
	}

	workload := func(state string) string {
		return ownedBy("Job", servedObject("kueue.x-k8s.io/v1beta2", "Workload", "podSets: [{count: 2, "+wholeNodePod+"}]"+status+state))
	}
	podGroup := func(rest string) string {
		return ownedBy("Job", servedObject("scheduling.volcano.sh/v1beta1", "PodGroup", "minMember: 2, minResources: {nvidia.com/gpu: 16}"+status+rest))
	}
	inPodGroup := strings.ReplaceAll(inJob("R"), "labels:", "annotations: {scheduling.k8s.io/group-name: j}, labels:")
	const begun = status + "startTime: '2026-03-02T08:00:00Z'"
	child := strings.Replace(ownedBy("JobSet", job(begun)), "name: j,", "name: child,", 1)
	const suspended, lately = ", suspend: true", "'2026-03-02T08:55:00Z'"

	lateLauncher := strings.Replace(mpi, "spec: {", "spec: {launcherCreationPolicy: WaitForWorkersReady, runPolicy: {schedulingPolicy: {minAvailable: 2}}, ", 1)
	inStages := strings.NewReplacer("tasks:", "minAvailable: 1, tasks:", "name: b,", "name: b, dependsOn: {name: [a]},").Replace(volcano)
	elastic := servedObject("kubeflow.org/v1", "PyTorchJob", "elasticPolicy: {minReplicas: 2}, pytorchReplicaSpecs: {Master: {"+wholeNodePod+"}, "+workers+"}")
	inPyTorch := func(master, workers string) string {
		return podsOfRole(master, "PyTorchJob", role, "master") + podsOfRole(workers, "PyTorchJob", role, "worker")
	}
	behind := func(container, pods string) string {
		return strings.ReplaceAll(pods, "containers: [", "containers: [{name: "+container+"}, ")
	}
	fromZero := strings.Replace(rayJob(status+"jobStatus: RUNNING"), "minReplicas: 1", "minReplicas: 0", 1) +
		withoutGPUs(inRay("R", ""))
	replicas := func(letters, version string) string {
		return strings.ReplaceAll(podsOfRole(letters, "ReplicaSet", "app", version), "name: j}]",
			"name: j-"+version+"}], annotations: {scheduling.k8s.io/group-name: "+version+"}")
	}
	groupOfUpdate := strings.NewReplacer("kind: Job, name: j", "kind: ReplicaSet, name: j-new", "name: j,", "name: new,", "minMember: 2", "minMember: 1").
		Replace(podGroup("phase: Pending"))
	const ranBefore = "phase: Pending, conditions: [{type: Scheduled, status: 'True', lastTransitionTime: '2026-03-02T08:10:00Z'}]"

	for name, c := range map[string]struct{ objects, want string }{
		"a failed pod was replaced":         {jobSet + inStage("SS", "fetch") + inStage("RRF", "train"), nothingStuck},
		"an earlier stage had a retry":      {jobSet + inStage("SSF", "fetch") + inStage("RR", "train"), nothingStuck},
		"a first stage without GPUs":        {jobSet + withoutGPUs(inStage("RR", "fetch")), nothingStuck},
		"a TrainJob fetches its data":       {trainJob + withoutGPUs(podsOfRole("R", "TrainJob", replicatedJob, "fetch")), nothingStuck},
		"a Volcano task has finished":       {volcano + inVolcano("S", "a") + inVolcano("RR", "b"), nothingStuck},
		"a Volcano task lost a node":        {volcano + inVolcano("S", "a") + inVolcano("RL", "b"), "b1 is on lost"},
		"a later stage lacks a pod":         {jobSet + inStage("SS", "fetch") + inStage("R", "train"), "with 1 of 2 pods running"},
		"a later stage has a failed pod":    {jobSet + inStage("SS", "fetch") + inStage("RF", "train"), "train1 has failed"},
		"a finished pod of a stage is gone": {jobSet + fetching + inStage("R", "fetch"), nothingStuck},
		"a finished pod of a group is gone": {job(status+"succeeded: 1") + podGroup("phase: Running") + inPodGroup, nothingStuck},

		"Ray works without a worker":     {rayJob(status+"jobStatus: RUNNING") + inRay("R", "RRW"), "runs, but 1 of its"},
		"Ray lost its head":              {rayJob(status+"jobStatus: RUNNING") + inRay("L", "RRN"), "headgroup0 is on lost"},
		"Spark lost its driver":          {spark + inSpark("L", "driver") + inSpark("RR", "executor"), "driver0 is on lost"},
		"Spark released its executors":   {spark + inSpark("R", "driver"), nothingStuck},
		"Spark keeps a failed executor":  {spark + inSpark("R", "driver") + inSpark("F", "executor"), nothingStuck},
		"an evaluator is no worker":      {tf + podsOfRole("R", "TFJob", role, "evaluator") + podsOfRole("RE", "TFJob", role, "worker"), "worker1 has its node"},
		"an evaluator may crash":         {tf + podsOfRole("B", "TFJob", role, "evaluator") + podsOfRole("RR", "TFJob", role, "worker"), nothingStuck},
		"the launcher awaits an image":   {mpi + inMPI("B", "RC"), "stuck or slow to start"},
		"only the launcher was created":  {mpi + inMPI("R", ""), "Its other pods do not exist"},
		"a rolling update changes sizes": {lws + inOldGroup("RR"), nothingStuck},
		"an old group lacks a pod":       {lws + inOldGroup("RE"), "with 1 of 2 pods running"},

		"a launcher's sidecar crashes": {mpi + inMPI("b", "RR"), nothingStuck},
		"a launcher behind a proxy":    {mpi + behind("istio-proxy", inMPI("B", "RR")), "launcher0 keeps crashing"},
		"a driver behind a sidecar":    {spark + behind("sidecar}, {name: spark-kubernetes-driver", withoutGPUs(inSpark("b", "driver"))) + inSpark("R", "executor"), nothingStuck},
		"a claim behind a sidecar":     {mpi + behind("sidecar}, {name: d, resources: {claims: [{name: g}]}", inMPI("b", "RR")), nothingStuck},
		"a late launcher is to come":   {lateLauncher + inMPI("", "RR"), nothingStuck},
		"a late launcher is no worker": {lateLauncher + inMPI("R", "RL"), "worker1 is on lost"},
		"a late launcher is refused":   {lateLauncher + inMPI("", "RR") + ownedBy("MPIJob", withoutGPUs(job(begun))), "Its other pods do not exist"},
		"a later Volcano task waits":   {inStages + inVolcano("S", "a") + inVolcano("WW", "b"), "has waited"},
		"a later task may be needless": {inStages + inVolcano("R", "a") + inVolcano("EE", "b"), "if its pods need each other"},
		"an elastic master counts":     {elastic + inPyTorch("R", "RW"), "runs, but 1 of its"},
		"an elastic master is lost":    {elastic + inPyTorch("L", "RR"), "master0 is on lost"},
		"Ray gets no first GPU":        {fromZero + inRay("", "WW"), "has waited"},
		"Ray has a first GPU":          {fromZero + inRay("", "RW"), "runs, but 1 of its"},

		"a rolling update under Volcano":   {groupOfUpdate + replicas("R", "old") + replicas("W", "new"), "1 of its 2 replicas"},
		"a PodGroup and its pod wait once": {groupOfUpdate + replicas("W", "new"), "[Job default/new has waited for 1.0 hours, since 2026-03-02 08:00:00 UTC. Its queue has not admitted it.]"},
		"a PodGroup outlives its pods":     {podGroup(ranBefore), nothingStuck},
		"a PodGroup of a restarted job":    {job(begun) + podGroup(ranBefore), "has not admitted it"},
		"a PodGroup names no GPUs":         {job(begun) + strings.Replace(podGroup("phase: Pending"), "nvidia.com/gpu", "cpu", 1), "has not admitted it"},
		"a Workload was just reactivated":  {workload("conditions: [{type: Requeued, status: 'True', reason: Reactivated, lastTransitionTime: " + lately + "}]"), nothingStuck},
		"a RayJob failed its validation":   {rayJob(status + "failed: 0"), nothingStuck},
		"a RayJob gets no pods":            {rayJob(begun), "It has no pods"},
		"Spark failed its submission":      {strings.Replace(spark, "spec:", "status: {submissionAttempts: 1}, spec:", 1), nothingStuck},

		"no pod was created":          {job(begun), "has waited for 1.0 hours, since 2026-03-02 08:00:00 UTC. It has no pods"},
		"no pod of a JobSet":          {child + strings.Replace(jobSet, "spec:", "status: {restarts: 0}, spec:", 1), "[Job default/j has waited"},
		"no pod of a later stage":     {child + jobSet + inStage("SS", "fetch"), "[Job default/j has waited"},
		"a PodGroup without replicas": {strings.Replace(podGroup("phase: Pending"), "kind: Job", "kind: ReplicaSet", 1), nothingStuck},
		"no pod yet after a resume":   {job(status + "startTime: " + lately), nothingStuck},
		"no pod, and no GPUs":         {withoutGPUs(job(begun)), nothingStuck},
		"the dump lacks the pods":     {job(status + "active: 2"), nothingStuck},
		"the pods run elsewhere":      {job(", managedBy: kueue.x-k8s.io/multikueue" + begun), nothingStuck},
		"suspended by its user":       {job(suspended + begun), nothingStuck},
		"requeued after a lost node":  {job(suspended) + workload("") + inJob("L"), "has not admitted it"},
		"an admission check is open":  {job(suspended) + workload("admission: {clusterQueue: a}, admissionChecks: [{name: nodes, state: Pending}]"), "admission check nodes is Pending"},
		"a PodGroup outlives its job": {job(status+"completionTime: "+lately) + podGroup("phase: Pending"), nothingStuck},
		"a PodGroup of a paused job":  {job(suspended) + podGroup("phase: Pending"), nothingStuck},
		"a PodGroup has just run":     {job(begun) + podGroup("phase: Pending, conditions: [{type: Scheduled, status: 'True', lastTransitionTime: "+lately+"}]"), nothingStuck},
	} {
		t.Run(name, func(t *testing.T) {
			otherPod := withoutGPUs(podsOfRole("R", "DaemonSet", "app", "agent"))
			wantReport(t, podsInStates("", "", "")+lost+otherPod+c.objects, c.want)
		})
	}
}
