package kubernetes

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

const (
	oneLargeNode = "{apiVersion: v1, kind: Node, metadata: {name: n}, status: {allocatable: {cpu: 96, memory: 768Gi, pods: 110, nvidia.com/gpu: 64}}}"

	// kindsOfJob has one object a line. jobOfKind replaces the words in capitals.
	kindsOfJob = `{apiVersion: v1, kind: Pod, META, spec: SPEC}
{apiVersion: batch/v1, kind: Job, META, spec: {parallelism: 2, template: POD}}
{apiVersion: jobset.x-k8s.io/v1alpha2, kind: JobSet, META, spec: {replicatedJobs: [{name: w, replicas: 2, template: {spec: {template: POD}}}]}}
{apiVersion: kubeflow.org/v1, kind: PyTorchJob, META, spec: {pytorchReplicaSpecs: {Worker: {replicas: 2, template: POD}}}}
{apiVersion: kubeflow.org/v1, kind: TFJob, META, spec: {tfReplicaSpecs: {PS: {template: POD}, Worker: {replicas: 2, template: POD}}}}
{apiVersion: kubeflow.org/v2beta1, kind: MPIJob, META, spec: {mpiReplicaSpecs: {Launcher: {template: POD}, Worker: {replicas: 2, template: POD}}}}
{apiVersion: ray.io/v1, kind: RayCluster, META, spec: RAY}
{apiVersion: ray.io/v1, kind: RayJob, META, spec: {shutdownAfterJobFinishes: true, rayClusterSpec: RAY}}
{apiVersion: sparkoperator.k8s.io/v1beta2, kind: SparkApplication, META, spec: {driver: SPARK, executor: SPARK}}
{apiVersion: leaderworkerset.x-k8s.io/v1, kind: LeaderWorkerSet, META, spec: {leaderWorkerTemplate: {size: 2, workerTemplate: POD}}}
{apiVersion: batch.volcano.sh/v1alpha1, kind: Job, META, spec: {schedulerName: SCHEDULER, tasks: [{name: w, replicas: 2, template: POD}]}}`
)

// configurations are by the name with which pods select their scheduler.
var configurations = map[string]string{
	"default-scheduler": "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration}",
	"volcano": "{apiVersion: v1, kind: ConfigMap, metadata: {name: volcano-scheduler-configmap}, " +
		"data: {volcano-scheduler.conf: '{actions: allocate, tiers: [{plugins: [{name: gang}]}]}'}}",
	"yunikorn": "{apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs}, " +
		"data: {queues.yaml: 'partitions: [{name: default, queues: [{name: root, queues: [{name: lab}]}]}]'}}",
	"": `{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: default, namespace: lab}, spec: {clusterQueue: lab}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: ClusterQueue, metadata: {name: lab}, spec: {namespaceSelector: {},
  resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: 64}]}]}]}}`,
}

func jobOfKind(object, name, scheduler, labels string) string {
	for _, pair := range [][2]string{
		{"RAY", "{headGroupSpec: {template: POD}, workerGroupSpecs: [{groupName: w, replicas: 2, template: POD}]}"},
		{"POD", "{metadata: {labels: LABELS}, spec: SPEC}"},
		{"SPEC", "{schedulerName: SCHEDULER, restartPolicy: Never, containers: [{name: c, resources: {limits: {nvidia.com/gpu: 1}}}]}"},
		{"SPARK", "{cores: 1, memory: 1g, labels: LABELS, schedulerName: SCHEDULER, gpu: {name: nvidia.com/gpu, quantity: 1}}"},
		{"META", "metadata: {name: " + name + ", namespace: lab, labels: LABELS, annotations: {gangplan.io/duration: 1h}}"},
		{"LABELS", labels},
		{"SCHEDULER", "'" + scheduler + "'"},
	} {
		object = strings.ReplaceAll(object, pair[0], pair[1])
	}
	return object
}

func TestEveryKindOfJobIsImportedBesideEveryScheduler(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const none, some = "{}", "{queue: root.lab, team: vision}"
	for scheduler, configuration := range configurations {
		for object := range strings.Lines(kindsOfJob) {
			for _, labels := range [][]string{{none}, {some}, {none, some}} {
				documents := []string{oneLargeNode, configuration}
				for i, set := range labels {
					documents = append(documents, jobOfKind(object, fmt.Sprint("job", i), scheduler, set))
				}
				kind := regexp.MustCompile(`kind: (\w+)`).FindStringSubmatch(object)[1]
				t.Run(fmt.Sprint(scheduler, " ", kind, " ", labels), func(t *testing.T) {
					dump := txtar.File{Name: "dump/all.yaml", Data: []byte(strings.Join(documents, "\n---\n"))}
					s, said := loadArchive(t, &txtar.Archive{Files: []txtar.File{dump}})
					if s.Config.NumJobs() != len(labels) {
						t.Errorf("got %d jobs, expected %d:\n%s", s.Config.NumJobs(), len(labels), said)
					}
					if scheduler == "yunikorn" && s.Policies[0].Params["style"] != "none" {
						t.Errorf("jobs without task groups have the policy %+v", s.Policies[0])
					}
				})
			}
		}
	}
}
