package kube

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnAdmittedJobThatStaysSuspendedIsNamed(t *testing.T) {
	dump := func(jobSpec, workloadSpec, admitted string) string {
		workload := servedObject("kueue.x-k8s.io/v1beta2", "Workload", workloadSpec+"podSets: [{name: main, count: 2, "+wholeNodePod+"}]}, "+
			"status: {admission: {clusterQueue: q}, conditions: [{type: Admitted, status: 'True', lastTransitionTime: '2026-03-02T"+admitted+":00Z'}]")
		return podsInStates("R", "", "") + servedObject("batch/v1", "Job", jobSpec+"parallelism: 2, "+wholeNodePod) +
			strings.Replace(workload, "name: j,", "name: job-j, ownerReferences: [{kind: Job, name: j}],", 1)
	}
	const suspended = "suspend: true, "
	wantReport(t, dump(suspended, "", "08:00"), "Kueue has admitted it and books 16 GPUs")
	wantReport(t, dump(suspended, "", "08:55"), nothingStuck)
	wantReport(t, dump(suspended, "active: false, ", "08:00"), nothingStuck)
	wantReport(t, dump(suspended+"managedBy: kueue.x-k8s.io/multikueue, ", "", "08:00"), nothingStuck)
}

func TestAStalledRolloutIsNamed(t *testing.T) {
	replicas := func(states, hash string) string {
		pods := podsInStates(states, fmt.Sprintf("labels: {pod-template-hash: %s}, ownerReferences: [{kind: ReplicaSet, name: serve-%[1]s}]", hash), "")
		return strings.NewReplacer("name: p", "name: "+hash, "uid: p", "uid: "+hash).Replace(pods[strings.Index(pods, "--- {apiVersion: v1, kind: Pod"):])
	}
	const old, next = "5d7f9c8b6", "7b64c5d9f"
	nodes := podsInStates("", "", "")
	wantReport(t, nodes+replicas("RRR", old)+replicas("W", next), "The rollout of default/serve has stalled")
	wantReport(t, nodes+replicas("RRR", old)+replicas("W", next), "With maxUnavailable: 1")
	wantReport(t, nodes+replicas("RRR", old)+replicas("N", next), nothingStuck)
	wantReport(t, nodes+replicas("RRRW", old)+replicas("N", next), "1 pod with GPUs has no node")
	wantReport(t, nodes+replicas("RRRW", old), "The service default/serve runs, but 1 of its 4 replicas")
}

func TestPendingWorkersOfRayAreNamed(t *testing.T) {
	cluster := servedObject("ray.io/v1", "RayCluster", "enableInTreeAutoscaling: true, headGroupSpec: {"+wholeNodePod+"}, "+
		"workerGroupSpecs: [{groupName: w, replicas: 4, minReplicas: 1, "+wholeNodePod+"}]")
	const owned = "ownerReferences: [{kind: RayCluster, name: j}]"
	wantReport(t, cluster+podsInStates("RRRWW", owned, ""), "runs, but 2 of its 5 pods with GPUs (16 GPUs) have had no node")
	wantReport(t, cluster+podsInStates("RRRN", owned, ""), nothingStuck)
}

func TestPendingPodsOfAnElasticJobAreNamedAfterWaitingJobs(t *testing.T) {
	job := servedObject("kubeflow.org/v1", "PyTorchJob", "elasticPolicy: {minReplicas: 2}, pytorchReplicaSpecs: {Worker: {replicas: 5, "+wholeNodePod+"}}")
	const owned = "ownerReferences: [{kind: PyTorchJob, name: j}]"
	wantReport(t, job+podsInStates("RRRWW", owned, ""), "Job default/j runs, but 2 of its 5 pods with GPUs (16 GPUs) have had no node")
	wantReport(t, job+podsInStates("RRRNN", owned, ""), nothingStuck)
	wantReport(t, job+podsInStates("RNWWW", owned, ""), nothingStuck) // it is below its minimum, but only just now

	later := strings.NewReplacer("name: p0", "name: q", "uid: p0", "uid: q", "T08:00", "T08:30").Replace(podsInStates("W", "", ""))
	wantReport(t, job+podsInStates("RRRWW", owned, "")+later, "[Pod default/q has waited")
}

func TestTheReasonOfKAIIsQuoted(t *testing.T) {
	dump := func(reason string) string {
		return servedObject("batch/v1", "Job", wholeNodePod) +
			servedObject("scheduling.run.ai/v2alpha2", "PodGroup", "minMember: 1}, status: {schedulingConditions: [{reasons: [{"+reason+"}]}]") +
			podsInStates("W", "annotations: {pod-group-name: j}, ownerReferences: [{kind: Job, name: j}]", "")
	}
	wantReport(t, dump("reason: OverLimit, details: {queueDetails: {name: team, queueResourceLimits: {nvidia.com/gpu: '12'}, "+
		"queueAllocatedResources: {nvidia.com/gpu: '8'}, podGroupRequestedResources: {nvidia.com/gpu: '8'}}}"),
		"KAI reports OverLimit: Queue team may have 12 GPUs, 8 are in use, and the job needs 8.")
	wantReport(t, dump("reason: QueueDoesNotExist, message: no queue team"), "says: QueueDoesNotExist: no queue team")
}

func TestAPodGroupKeepsThePhaseInqueue(t *testing.T) {
	for phase, want := range map[string]bool{"Inqueue": true, "Pending": false} {
		group := servedObject("scheduling.volcano.sh/v1beta1", "PodGroup", "minMember: 1}, status: {phase: "+phase)
		demand, _ := demandOfText(t, group+podsInStates("W", "annotations: {scheduling.k8s.io/group-name: j}", ""))
		if got := demand.Present.Jobs[0].IsEnqueued; got != want {
			t.Errorf("%s: IsEnqueued is %t", phase, got)
		}
	}
}

func TestAFailedAdmissionCheckIsAReasonWithoutQuota(t *testing.T) {
	for state, want := range map[string]bool{"Retry": true, "Rejected": true, "Pending": false} {
		workload := servedObject("kueue.x-k8s.io/v1beta2", "Workload", "podSets: [{name: main, count: 2, "+wholeNodePod+"}]}, "+
			"status: {admissionChecks: [{name: provision, state: "+state+"}]")
		demand, _ := demandOfText(t, podsInStates("R", "", "")+workload)
		if g := demand.Present.Waits[0]; g.IsReasonUnmodelled != want || g.Demand.GPUs != 16 {
			t.Errorf("%s: reason %q for %g GPUs, want 16 GPUs and the check: %t", state, g.Reason, g.Demand.GPUs, want)
		}
	}
}
