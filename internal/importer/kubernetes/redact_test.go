package kubernetes

import (
	"bytes"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/gangplan/gangplan/internal/kube"
)

func TestRedactionKeepsTheJobsOfOperators(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	demand := func(text []byte) *kube.Demand {
		var d kube.Dump
		check(d.Add("dump", bytes.NewReader(text)))
		out, err := d.Demand(nil)
		check(err)
		return out
	}
	text, err := os.ReadFile("../../../internal/kube/testdata/operators.yaml")
	check(err)
	list, err := yaml.YAMLToJSON(text)
	check(err)
	items, err := redactList(bytes.NewReader(list))
	check(err)
	redacted := bytes.Join(items, []byte("\n"))
	if bytes.Contains(redacted, []byte("hunter2")) {
		t.Errorf("private text remains:\n%s", redacted)
	}
	want := demand(text)
	if diff := cmp.Diff(want, demand(redacted)); diff != "" || len(want.Jobs) != 11 {
		t.Errorf("%d jobs, want 11\n%s", len(want.Jobs), diff)
	}
}

func TestRedactionKeepsEvidenceAndNoIdentities(t *testing.T) {
	list, err := yaml.YAMLToJSON([]byte(`items:
- apiVersion: v1
  kind: Pod
  metadata:
    labels: {yunikorn.apache.org/username: hidden, queue: kept1}
    annotations: {yunikorn.apache.org/user.info: hidden, notvolcano.sh/a: hidden, volcano.sh/preemptable: kept2}
  spec: {serviceAccountName: hidden}
  status:
    podIP: hidden
    conditions: [{type: PodScheduled, message: hidden, lastTransitionTime: kept3}]
    containerStatuses:
    - state: {waiting: {reason: kept12, message: hidden}}
    - containerID: hidden
      state: {terminated: {containerID: hidden, message: hidden, finishedAt: kept4}}
      lastState: {terminated: {startedAt: kept5}, waiting: {reason: hidden}}
- apiVersion: v1
  kind: Pod
  status: {conditions: [{type: PodScheduled, status: "False", message: 'Post "https://hidden/?token=hidden": kept13'}, {type: Ready, status: "False", message: hidden}]}
- apiVersion: kueue.x-k8s.io/v1beta2
  kind: Workload
  status: {admissionChecks: [{state: Retry, message: kept14}, {state: Ready, message: hidden}]}
- apiVersion: batch.volcano.sh/v1alpha1
  kind: Job
  metadata: {uid: kept6}
  spec:
    plugins: {ssh: [hidden]}
    policies: [{event: kept7, action: kept8, timeout: kept9}]
    tasks: [{policies: [{events: [kept10]}]}]
  status: {state: {phase: kept11, message: hidden}}
`))
	check(t, err)
	got := redacted(t, list)
	if bytes.Contains(got, []byte("hidden")) || bytes.Count(got, []byte("kept")) != bytes.Count(list, []byte("kept")) {
		t.Errorf("got %s", got)
	}
}

func TestRedactionKeepsTheMarkOfClusterAutoscaler(t *testing.T) {
	annotations := object{scaleDownDisabled: "true", "example.com/owner": "someone"}
	redactObject(object{"kind": "Node", "metadata": object{"annotations": annotations}})
	if len(annotations) != 1 || annotations[scaleDownDisabled] == nil {
		t.Errorf("the dump keeps %v", annotations)
	}
}

func TestRedactionKeepsRulesBetweenPods(t *testing.T) {
	for field, pod := range map[string]string{
		"podAntiAffinity":           "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}",
		"topologySpreadConstraints": "topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]",
		"hostPort":                  "initContainers: [{name: i, ports: [{containerPort: 80, hostPort: 80}]}]",
		"hostNetwork":               "hostNetwork: true, containers: [{name: c, ports: [{containerPort: 80}]}]",
	} {
		list, err := yaml.YAMLToJSON([]byte(`items: [{apiVersion: kubeflow.org/v1, kind: PyTorchJob,
  metadata: {name: j, labels: {kueue.x-k8s.io/queue-name: a}}, spec: {pytorchReplicaSpecs: {Worker: {template: {spec: {` + pod + `}}}}}}]`))
		check(t, err)
		var d kube.Dump
		check(t, d.Add("dump", bytes.NewReader(redacted(t, list))))
		if diff := cmp.Diff([]kube.PodRule{{Job: "default/j", Field: field}}, d.PodRules()); diff != "" {
			t.Error(diff)
		}
	}
}

func TestRedactionKeepsWhetherAndWhereAJobRuns(t *testing.T) {
	spec, status := object{"managedBy": "kueue.x-k8s.io/multikueue"}, object{"jobStatus": "RUNNING"}
	redactObject(object{"apiVersion": "ray.io/v1", "kind": "RayJob", "spec": spec, "status": status})
	if len(spec) == 0 || len(status) == 0 {
		t.Errorf("the RayJob keeps %v and %v", spec, status)
	}
}

// clusterWithCredentials is what kubectl prints of a cluster.
const clusterWithCredentials = `apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: a, annotations: {volcano.sh/hook: "https://a:hidden@b"}}
  spec: {providerID: hidden, taints: [{key: gpu, effect: PreferNoSchedule}]}
  status: {addresses: [{address: hidden}], nodeInfo: {machineID: hidden}, allocatable: {nvidia.com/gpu: "8"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: p, namespace: lab, uid: p, creationTimestamp: "2026-03-02T08:00:00Z"}
  spec: {restartPolicy: Never, containers: [{resources: {limits: {nvidia.com/gpu: "1"}}}]}
  status:
    phase: Pending
    conditions: [{type: PodScheduled, status: "False", lastTransitionTime: "2026-03-02T09:00:00Z", message: "Post https://a:hidden@b: timeout"}]
- apiVersion: scheduling.run.ai/v2alpha2
  kind: PodGroup
  metadata: {name: g, namespace: lab}
  status: {schedulingConditions: [{message: "https://a:hidden@b", reasons: [{reason: Error, message: "https://a:hidden@b"}]}]}
- apiVersion: trainer.kubeflow.org/v1alpha1
  kind: ClusterTrainingRuntime
  metadata: {name: torch}
  spec: {template: {spec: {replicatedJobs: [{name: node, template: {spec: {template: {spec: {containers: [{name: c, env: [{name: A, value: hidden}]}]}}}}}]}}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: volcano-scheduler-configmap}
  data:
    volcano-scheduler.conf: |
      actions: allocate
      tiers:
      - plugins:
        - {name: binpack, arguments: {binpack.weight: 7, token: hidden}}
        - {name: extender, arguments: {extender.urlPrefix: "https://a:hidden@b"}}
`

func TestNoCredentialReachesADumpOrAnImport(t *testing.T) {
	list, err := yaml.YAMLToJSON([]byte(clusterWithCredentials))
	check(t, err)
	dumped := redacted(t, list)
	if bytes.Contains(dumped, []byte("hidden")) {
		t.Errorf("the dump has %s", dumped)
	}

	var scenarios [][]byte
	for _, input := range [][]byte{list, dumped} {
		var d kube.Dump
		check(t, d.Add("dump", bytes.NewReader(input)))
		im, err := New(&d, "")
		check(t, err)
		paths, err := im.Save(t.TempDir())
		check(t, err)
		for _, path := range paths {
			saved, err := os.ReadFile(path)
			check(t, err)
			if bytes.Contains(saved, []byte("hidden")) {
				t.Errorf("%s has\n%s", path, saved)
			}
		}
		scenario, err := im.File.Text()
		check(t, err)
		scenarios = append(scenarios, scenario)
	}
	if diff := cmp.Diff(string(scenarios[0]), string(scenarios[1])); diff != "" {
		t.Errorf("the dump gives another scenario than its objects: %s", diff)
	}
}
