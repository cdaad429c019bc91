package kube

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// outline gives a line per job, with PODSxGPUS and the role of each PodSet.
func outline(jobs []workloads.Job) string {
	var b strings.Builder
	add := func(set bool, format string, args ...any) {
		if set {
			fmt.Fprintf(&b, format, args...)
		}
	}
	for _, j := range jobs {
		add(true, "\n%s %gh", j.ID, time.Duration(j.Duration).Hours())
		add(j.Queue != "", " in %s", j.Queue)
		add(j.MinMember > 0, " minMember %d", j.MinMember)
		add(j.Completions > 0, " completions %d", j.Completions)
		for _, s := range j.PodSets {
			add(true, "; %s %dx%d", s.Name, s.Count, s.Request[topology.GPU]/1000)
			add(s.Request[topology.Memory] > 0, " %dMi", s.Request[topology.Memory]>>20)
			if r := s.Role; r != nil {
				for _, d := range r.After {
					add(true, " after %s", d.PodSet)
					add(d.Complete, ":complete")
				}
				add(r.MinReady > 0, " min %d", r.MinReady)
				add(r.Optional, " optional")
				add(r.IsTask(), " for %s", time.Duration(r.Duration))
				add(r.EndsJob, " ends")
			}
		}
	}
	return strings.TrimSpace(b.String())
}

func TestOperatorKinds(t *testing.T) {
	text, err := os.ReadFile("testdata/operators.yaml")
	if err != nil {
		t.Fatal(err)
	}
	m, d := mustMake(t, string(text), ManifestOptions{Duration: hour})
	// Spark's driver has 512 + 384 MiB, and an executor 10240 x 1.4 + 1024.
	const want = `torch 3h; master 1x2; worker 3x2 min 2
mpi 1h minMember 2; launcher 1x0 after worker ends; worker 2x2
set 1h; fetch 1x0 for 1m0s; train 4x2 after fetch:complete; score 1x2 after train:complete for 30m0s
tune 1h; node 2x4; launcher 1x4 after node ends
ray 1h; head 1x0; big 4x2; submitter 1x0 200Mi after head after big ends
serve 2h; head 1x0; big 4x2
etl 1h; driver 1x0 896Mi ends; executor 3x1 15360Mi after driver min 2
lws-0 1h; leader 1x0; worker 2x2 after leader
lws-1 1h; leader 1x0; worker 2x2 after leader
vc 2h in research; worker 4x2 min 2; ps 1x0
wrap 1h; workers-1 2x0; set-0-2 3x2`
	if diff := cmp.Diff(want, outline(m.Jobs)); diff != "" || len(d.NotModelled()) > 0 {
		t.Error(diff, d.NotModelled())
	}
}

const gpuSpec = `{restartPolicy: Never, containers: [{resources: {limits: {nvidia.com/gpu: 1}}}]}`

// document writes an object in whose spec TEMPLATE stands for a pod template of one GPU.
func document(apiVersion, kind, metadata, spec string) string {
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {%s}, spec: %s}\n", apiVersion, kind, metadata,
		strings.ReplaceAll(spec, "TEMPLATE", "template: {spec: "+gpuSpec+"}"))
}

func TestGroupsSchedulesAndUnknownKinds(t *testing.T) {
	pods := func(n int, metadata string) string {
		return strings.Repeat(document("v1", "Pod", "generateName: p, "+metadata, gpuSpec), n)
	}
	group := func(api, spec string) string { return document(api+"/v1beta1", "PodGroup", "name: g", spec) }
	const member = "labels: {scheduling.x-k8s.io/pod-group: g}"
	const task = "labels: {applicationId: g}, annotations: {" + taskGroups +
		`: '[{"name":"a","minMember":1},{"name":"b","minMember":2}]', ` + taskGroupName
	cron := document("batch/v1", "CronJob", "name: c", "{schedule: '@daily', jobTemplate: {spec: {parallelism: 2, TEMPLATE}}}")
	job := func(spec string) string { return document("batch/v1", "Job", "name: j", spec) }
	for _, c := range []struct{ text, want, note string }{
		{pods(3, member) + group("scheduling.x-k8s.io", "{minMember: 2}"), "g 1h; workers 3x1 min 2", ""},
		{pods(3, member) + group("scheduling.x-k8s.io", "{minMember: 4}"), "g 1h minMember 4; workers 3x1", ""},
		{pods(2, member) + group("scheduling.x-k8s.io", "{minMember: 1}"), "p1 1h; workers 1x1\np2 1h; workers 1x1", ""},
		{pods(3, member), "g 1h; workers 3x1", "the total count of pod group g"},
		{group("scheduling.volcano.sh", "{minMember: 4, queue: q}") + document("apps/v1", "Deployment",
			"name: d, annotations: {gangplan.io/duration: 2h}",
			"{replicas: 4, template: {metadata: {annotations: {scheduling.k8s.io/group-name: g}}}}"), "g 2h in q; workers 4x0", ""},
		{group("scheduling.k8s.io", "{schedulingPolicy: {gang: {minCount: 2}}}") +
			job("{parallelism: 3, template: {spec: {schedulingGroup: {podGroupName: g}}}}"), "g 1h; workers 3x0 min 2", ""},
		{pods(2, task+": a}") + pods(2, task+": b}"), "g 1h; workers 2x1 min 1; role-1 2x1", ""},
		{document("v1", "Pod", "name: driver", gpuSpec) + pods(1, "ownerReferences: [{kind: Pod, name: driver}]"),
			"driver 1h; workers 1x1\np2 1h; workers 1x1", ""},
		{job("{parallelism: 0, TEMPLATE}"), "", ""},
		{pods(1, "annotations: {gangplan.io/duration: 1d12h}"), "p1 36h; workers 1x1", ""},
		{pods(1, "labels: {gangplan.io/duration: 2h}"), "p1 1h; workers 1x1", "the label or annotation gangplan.io/duration"},
		{pods(1, "annotations: {gangplan.io/sumbit: 2h}"), "p1 1h; workers 1x1", "the label or annotation gangplan.io/sumbit"},
		{pods(1, "annotations: {provreq.kueue.x-k8s.io/a: b}"), "p1 1h; workers 1x1", "the label or annotation provreq"},
		{pods(1, "labels: {pod-group.scheduling.sigs.k8s.io/name: g}"), "p1 1h; workers 1x1", "the label or annotation pod-group"},
		{pods(1, "annotations: {kueue.x-k8s.io/retriable-in-group: 'false'}"), "p1 1h; workers 1x1", "the label or annotation kueue"},
		{pods(1, "annotations: {gpu-fraction: '0.5'}"), "p1 1h; workers 1x1", "the label or annotation gpu-fraction"},
		{pods(1, "annotations: {yunikorn.apache.org/schedulingPolicyParameters: gangSchedulingStyle=hard}"),
			"p1 1h; workers 1x1", `the parameter "gangSchedulingStyle=hard"`},
		{pods(1, "annotations: {yunikorn.apache.org/parentqueue: root.a}"),
			"p1 1h; workers 1x1", "the label or annotation yunikorn"},
		{document("serving.kserve.io/v1beta1", "InferenceService", "name: s", "{predictor: {model: {resources: {limits: {nvidia.com/gpu: 8}}}}}"),
			"", "lost work: InferenceService/s"},
		{document("autoscaling/v2", "HorizontalPodAutoscaler", "name: h", "{minReplicas: 3}"), "", "each HorizontalPodAutoscaler"},
		{document("v1", "ResourceQuota", "name: q", "{hard: {pods: 1}}"), "", "each ResourceQuota"},
		{job("{template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
			"[{topologyKey: rack, labelSelector: {matchLabels: {batch.kubernetes.io/job-completion-index: '0'}}}]}}}}}"),
			"j 1h; workers 1x0", "pod affinity or spreading that selects by batch"},
		{cron, "c 1h; workers 2x1", "the schedule of each CronJob"},
		{cron + document("batch/v1", "Job", "name: c-1, ownerReferences: [{kind: CronJob, name: c}]", "{TEMPLATE}"), "c-1 1h; workers 1x1", ""},
		{job("{parallelism: 8, completions: 9, TEMPLATE}"), "j 1h completions 9; workers 8x1", ""},
		{job("{parallelism: 4, completions: 40, TEMPLATE}"), "j 10h; workers 4x1", ""},
		{job("{TEMPLATE}") + document("batch.volcano.sh/v1alpha1", "Job", "name: j",
			"{tasks: [{name: a, replicas: 2, TEMPLATE}, {name: b, replicas: 1, dependsOn: {name: [a]}, TEMPLATE}]}"),
			"j 1h; workers 1x1\nj 1h minMember 3; a 2x1; b 1x1 after a", ""},
		{document("example.com/v1", "Solver", "name: s", "{roles: [{TEMPLATE}]}"), "", "lost work: Solver/s"},
		{document("trainer.kubeflow.org/v1alpha1", "TrainJob", "name: t", "{runtimeRef: {name: r}, trainer: {numNodes: 2}}"),
			"t 1h; node 2x0", "ClusterTrainingRuntime r, which is not among"},
	} {
		m, d := mustMake(t, c.text, ManifestOptions{Duration: hour})
		notes := strings.Join(d.NotModelled(), "; ")
		if got := outline(m.Jobs); got != c.want || !strings.HasPrefix(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%s got %q, %q\nwant %q, %q", c.text, got, notes, c.want, c.note)
		}
	}
}

func TestOperatorErrors(t *testing.T) {
	for _, c := range []struct{ group, kind, spec, want string }{
		{kubeflowGroup, "TFJob", "{}", "spec.tfReplicaSpecs: missing"},
		{sparkGroup, "SparkApplication", "{executor: {memory: lots}}", `spec.executor.memory: "lots": expected a size`},
		{sparkGroup, "SparkApplication", "{executor: {instances: -1}}", `spec.executor.instances: "-1"`},
		{"ray.io", "RayJob", "{}", "expected rayClusterSpec or clusterSelector"},
		{"jobset.x-k8s.io", "JobSet", "{replicatedJobs: [{name: a, replicas: 65536, template: {spec: {parallelism: 65536}}}]}", "4294967296 pods of a"},
		{volcanoGroup, "Job", "{tasks: [{name: a, replicas: 1, dependsOn: {name: [a]}, TEMPLATE}]}", "dependency cycle"},
		{"workload.codeflare.dev", "AppWrapper", "{components: [{}]}", "components[0].template: expected an object"},
		{"apps", "Deployment", "{replicas: 2147483647, TEMPLATE}", "more than 10000000 pods"},
		{volcanoGroup, "Job", "{tasks: [{replicas: 1, TEMPLATE}]}, status: {conditions: [{status: Running, lastTransitionTime: '2025-01-31 12:00'}]}", "expected a time"},
		{"batch", "CronJob", "{}", "spec.jobTemplate: missing"},
	} {
		_, _, err := manifests(t, document(c.group+"/v1", c.kind, "name: x", c.spec), ManifestOptions{Duration: hour})
		if err == nil || !strings.HasPrefix(err.Error(), "m.yaml:2:") || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s %s: got %v, want %s", c.kind, c.spec, err, c.want)
		}
	}
}

func TestATrainJobHasThePodsOfItsJobSet(t *testing.T) {
	const replicated = `{replicatedJobs: [{name: node, template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: trainer}},
  spec: {parallelism: %d, template: {spec: {containers: [{name: node, resources: {limits: {nvidia.com/gpu: %d}}}]}}}}}]}`
	const trainer = "trainer.kubeflow.org/v1alpha1"
	runtime := document(trainer, "ClusterTrainingRuntime", "name: tune", "{template: {spec: "+fmt.Sprintf(replicated, 1, 2)+"}}")
	job := document(trainer, "TrainJob", "name: train", "{runtimeRef: {name: tune}, trainer: {numNodes: 3}}")
	patched := func(container, resourcesPerNode string) string {
		pod := "{spec: {containers: [{name: " + container + ", resources: {limits: {nvidia.com/gpu: 8}}}]}}"
		patch := "{trainingRuntimeSpec: {template: {spec: {replicatedJobs: [{name: node, template: {spec: {template: " + pod + "}}}]}}}}"
		return document(trainer, "TrainJob", "name: train",
			"{runtimeRef: {name: tune}, trainer: {numNodes: 3, resourcesPerNode: {"+resourcesPerNode+"}}, runtimePatches: ["+patch+"]}")
	}
	jobSet := func(owner string, gpus int) string {
		metadata := "name: " + owner + ", ownerReferences: [{apiVersion: " + trainer + ", kind: TrainJob, name: " + owner + "}]"
		return document("jobset.x-k8s.io/v1alpha2", "JobSet", metadata, fmt.Sprintf(replicated, 3, gpus))
	}

	for name, c := range map[string]struct {
		objects string
		want    []int64 // the GPUs of each job
	}{
		"no JobSet":               {runtime + job, []int64{6}},
		"a patch of the GPUs":     {runtime + patched("node", ""), []int64{24}},
		"a patch of a sidecar":    {runtime + patched("other", ""), []int64{6}},
		"resourcesPerNode wins":   {runtime + patched("node", "limits: {nvidia.com/gpu: 1}"), []int64{3}},
		"an edited runtime":       {runtime + job + jobSet("train", 4), []int64{12}},
		"replaced resources":      {jobSet("train", 0) + runtime + job, []int64{0}},
		"a deleted runtime":       {job + jobSet("train", 4), []int64{12}},
		"the JobSet of other job": {runtime + job + jobSet("other", 4), []int64{6, 12}},
	} {
		m, d := mustMake(t, c.objects, ManifestOptions{Duration: hour})
		var got []int64
		for i := range m.Jobs {
			got = append(got, m.Jobs[i].TotalGPUs()/topology.Milli)
		}
		if !cmp.Equal(got, c.want) || d.NotModelled() != nil {
			t.Errorf("%s: GPUs = %v and not modelled = %q, want %v and nothing", name, got, d.NotModelled(), c.want)
		}
	}
}
