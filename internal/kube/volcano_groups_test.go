package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

// specsOfKinds has a small spec for each kind that makes pods, in which TEMPLATE stands for a pod template.
func specsOfKinds() map[string]string {
	const (
		ray   = "{headGroupSpec: {TEMPLATE}, workerGroupSpecs: [{groupName: w, replicas: 2, TEMPLATE}]}"
		spark = "{type: Python, driver: {cores: 1, annotations: ANNOTATIONS}, executor: {cores: 1, instances: 1, annotations: ANNOTATIONS}}"
	)
	specs := map[string]string{
		"Pod": gpuSpec, "Job": "{TEMPLATE}", "JobSet": "{replicatedJobs: [{name: r, template: {spec: {TEMPLATE}}}]}",
		"TrainJob": "{runtimeRef: {name: runtime}}", "SparkApplication": spark, "ScheduledSparkApplication": "{template: " + spark + "}",
		"RayCluster": ray, "RayJob": "{rayClusterSpec: " + ray + "}", "RayService": "{rayClusterConfig: " + ray + "}",
		"RayCronJob": "{jobTemplate: {rayClusterSpec: " + ray + "}}", "CronJob": "{jobTemplate: {spec: {TEMPLATE}}}",
		"LeaderWorkerSet": "{leaderWorkerTemplate: {size: 2, workerTemplate: {metadata: {annotations: ANNOTATIONS}, spec: " + gpuSpec + "}}}",
		"AppWrapper":      "{components: [{template: {apiVersion: batch/v1, kind: Job, spec: {TEMPLATE}}}]}",
	}
	for _, kind := range strings.Fields("ReplicationController ReplicaSet Deployment StatefulSet") {
		specs[kind] = "{TEMPLATE}"
	}
	for kind, prefix := range map[string]string{"PyTorchJob": "pytorch", "TFJob": "tf", "XGBoostJob": "xgb", "PaddleJob": "paddle",
		"JAXJob": "jax", "MXJob": "mx", "MPIJob": "mpi"} {
		specs[kind] = "{" + prefix + "ReplicaSpecs: {Worker: {replicas: 2, TEMPLATE}}}"
	}
	return specs
}

const (
	groupOfVolcano = "queue: team, priorityClassName: high, networkTopology: {mode: hard, highestTierAllowed: 1}"
	highClass      = "--- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 7}\n"
	runtimeJobs    = "spec: {replicatedJobs: [{name: node, template: {spec: {TEMPLATE}}}]}"
)

type settingsOfVolcano struct {
	queue    string
	priority int32
	topology workloads.TopologyRequest
}

func settingsOf(j *workloads.Job) settingsOfVolcano {
	return settingsOfVolcano{j.Queue, j.Priority, j.PodSets[0].Topology}
}

var firstTier = workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: podsets.TierLabel(1)}

func TestEachKindObeysTheVolcanoPodGroupThatItNamesOrOwns(t *testing.T) {
	for _, kind := range jobKinds {
		spec := specsOfKinds()[kind.name]
		if kind.group == volcanoGroup { // its controller copies these settings to the PodGroup
			spec = "{" + groupOfVolcano + ", tasks: [{replicas: 2, TEMPLATE}]}"
		}
		if kind.group == volcanoGroup && kind.name == "CronJob" {
			spec = "{jobTemplate: {spec: " + spec + "}}"
		}
		apiVersion := strings.TrimPrefix(kind.group+"/v1", "/")

		for _, link := range []struct{ annotations, owners string }{
			{annotations: "{scheduling.k8s.io/group-name: g}", owners: "[]"},
			{annotations: "{}", owners: fmt.Sprintf("[{apiVersion: %s, kind: %s, name: j}]", apiVersion, kind.name)},
		} {
			fill := strings.NewReplacer("ANNOTATIONS", link.annotations,
				"TEMPLATE", "template: {metadata: {annotations: "+link.annotations+"}, spec: "+gpuSpec+"}").Replace
			metadata := "name: j"
			if kind.name == "Pod" {
				metadata += ", annotations: " + link.annotations
			}
			objects := highClass + document(apiVersion, kind.name, metadata, fill(spec)) +
				document(trainerGroup+"/v1alpha1", "ClusterTrainingRuntime", "name: runtime", fill("{template: {"+runtimeJobs+"}}")) +
				document(volcanoSchedulingGroup+"/v1beta1", "PodGroup", "name: g, ownerReferences: "+link.owners, "{"+groupOfVolcano+"}")

			m, _ := mustMake(t, objects, ManifestOptions{Duration: hour})
			got, want := settingsOf(&m.Jobs[0]), settingsOfVolcano{"team", 7, firstTier}
			if got != want {
				t.Errorf("%s %s with %+v: got %+v, want %+v", apiVersion, kind.name, link, got, want)
			}
		}
	}
}

func TestATrainJobTakesTheQueueAndTopologyOfItsRuntime(t *testing.T) {
	runtime := document(trainerGroup+"/v1alpha1", "ClusterTrainingRuntime", "name: runtime",
		"{podGroupPolicy: {volcano: {networkTopology: {highestTierAllowed: 1}}}, "+
			"template: {metadata: {annotations: {"+volcanoQueue+": team}}, "+runtimeJobs+"}}")
	const own = "annotations: {" + volcanoQueue + ": own}"
	for fields, queue := range map[string]string{
		"":  "team",
		own: "own",
		"runtimePatches: [{trainingRuntimeSpec: {template: {metadata: {" + own + "}}}}]": "own",
	} {
		job := document(trainerGroup+"/v1alpha1", "TrainJob", "name: j", "{runtimeRef: {name: runtime}, "+fields+"}")
		m, _ := mustMake(t, runtime+job, ManifestOptions{Duration: hour})
		got, want := settingsOf(&m.Jobs[0]), settingsOfVolcano{queue: queue, topology: firstTier}
		if got != want {
			t.Errorf("with %q: got %+v, want %+v", fields, got, want)
		}
	}
}

func TestOnlyAHardTopologyOfSeveralPodSetsIsShared(t *testing.T) {
	const two = "{name: a, replicas: 1, TEMPLATE}, {name: b, replicas: 2, TEMPLATE}"
	for _, c := range []struct {
		mode, tasks string
		isShared    bool
	}{
		{"hard", two, true},
		{"soft", two, false},
		{"hard", "{replicas: 2, TEMPLATE}", false},
	} {
		spec := fmt.Sprintf("{networkTopology: {mode: %s, highestTierAllowed: 1}, tasks: [%s]}", c.mode, c.tasks)
		m, _ := mustMake(t, document(volcanoGroup+"/v1alpha1", "Job", "name: j", spec), ManifestOptions{Duration: hour})
		if isShared := podsets.GroupLabel(&m.Jobs[0], podsets.SharedDomainLabel) == "on"; isShared != c.isShared {
			t.Errorf("%s: shared = %t", spec, isShared)
		}
	}
}
