package kube

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"
)

// The objects of these tests take times in minutes, and none for one that has not come.
const none = -1

func minute(n int) string {
	if n == none {
		return "null"
	}
	return time.Date(2026, 1, 1, 0, n, 0, 0, time.UTC).Format(`"` + time.RFC3339 + `"`)
}

func nodeAt(heartbeat, gpus int) string {
	return fmt.Sprintf(`---
{apiVersion: v1, kind: Node, metadata: {name: n}, status: {allocatable: {nvidia.com/gpu: %d},
 conditions: [{type: Ready, status: "True", lastHeartbeatTime: %s}]}}
`, gpus, minute(heartbeat))
}

const fourGPUs = `{restartPolicy: Never, containers: [{resources: {limits: {nvidia.com/gpu: 4}}}]}`

func operatorJob(apiVersion, kind, name, uid string, created int, spec, status string) string {
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {name: %s, uid: %q, creationTimestamp: %s}, spec: {%s}, status: {%s}}\n",
		apiVersion, kind, name, uid, minute(created), strings.ReplaceAll(spec, "TEMPLATE", "template: {spec: "+fourGPUs+"}"), status)
}

func batchJob(name, uid string, created, ended, pods int, spec string) string {
	return operatorJob("batch/v1", "Job", name, uid, created, fmt.Sprintf("%s parallelism: %d, TEMPLATE", spec, pods),
		fmt.Sprintf("startTime: %s, completionTime: %s", minute(created), minute(ended)))
}

func conditionAt(kind, status string, at int) string {
	return fmt.Sprintf("{type: %q, status: %q, lastTransitionTime: %s},", kind, status, minute(at))
}

func workloadOf(job string, created, admitted, ended int) string {
	text := operatorJob("kueue.x-k8s.io/v1beta2", "Workload", "job-"+job+"-x", "w", created, "podSets: [{TEMPLATE}]",
		"conditions: ["+conditionAt("Admitted", "True", admitted)+conditionAt("Finished", "True", ended)+"]")
	return strings.Replace(text, "metadata: {", "metadata: {ownerReferences: [{kind: Job, name: "+job+"}], ", 1)
}

// podOf writes a pod whose owner is KIND/NAME, or "". It is bound when it starts.
func podOf(owner, name string, created, started, ended int) string {
	if kind, job, ok := strings.Cut(owner, "/"); ok {
		owner = fmt.Sprintf("{kind: %s, name: %s}", kind, job)
	}
	status := "phase: Pending"
	if ended != none {
		status = fmt.Sprintf("phase: Succeeded, containerStatuses: [{state: {terminated: {startedAt: %s, finishedAt: %s}}}]",
			minute(started), minute(ended))
	} else if started != none {
		status = fmt.Sprintf("phase: Running, containerStatuses: [{state: {running: {startedAt: %s}}}]", minute(started))
	}
	return fmt.Sprintf(`---
{apiVersion: v1, kind: Pod, metadata: {name: %s, uid: %[1]s-%d, creationTimestamp: %s, labels: {}, ownerReferences: [%s]},
 spec: %s, status: {startTime: %s, %s}}
`, name, created, minute(created), owner, fourGPUs, minute(started), status)
}

func failed(pod string) string { return strings.Replace(pod, "Succeeded", "Failed", 1) }

// historyOf describes each job as "ID WORK after WAIT" in minutes, with ? for a guess.
func historyOf(t *testing.T, d *Dump) (jobs, said string) {
	t.Helper()
	demand, err := d.Demand(nil)
	if err != nil {
		t.Fatal(err)
	}
	var list []string
	for _, j := range demand.Jobs {
		text := fmt.Sprint(j.ID, " ", time.Duration(j.Duration).Minutes())
		if j.Guessed {
			text += "?"
		}
		if j.RecordedWait != 0 {
			text += fmt.Sprint(" after ", time.Duration(j.RecordedWait.Or(0)).Minutes())
		}
		list = append(list, text)
	}
	return strings.Join(list, "; "), fmt.Sprintln(d.TypedNotes().Strings(), d.NotModelled())
}

func TestRunTimesComeFromEvidence(t *testing.T) {
	type objects = []string
	gang := batchJob("a", "1", 0, 100, 2, "")
	kubeflow := func(version, kind, specs string) string {
		return operatorJob("kubeflow.org/"+version, kind, "a", "1", 0, specs+"ReplicaSpecs: {Worker: {replicas: 2, TEMPLATE}}",
			"startTime: "+minute(0)+", conditions: ["+conditionAt("Running", "False", 30)+conditionAt("Succeeded", "True", 100)+"]")
	}
	volcano := func(conditions ...string) string {
		return operatorJob("batch.volcano.sh/v1alpha1", "Job", "a", "1", 0, "tasks: [{replicas: 2, TEMPLATE}]",
			"conditions: ["+strings.Join(conditions, "")+"]")
	}
	ray := func(status string) string {
		return operatorJob("ray.io/v1", "RayJob", "a", "1", 0, "rayClusterSpec: {headGroupSpec: {TEMPLATE}}",
			fmt.Sprintf("startTime: %s, endTime: %s, %s", minute(0), minute(100), status))
	}
	jobSet := operatorJob("jobset.x-k8s.io/v1alpha2", "JobSet", "a", "1", 0, "replicatedJobs: [{name: w, template: {spec: {TEMPLATE}}}]",
		"conditions: ["+conditionAt("Completed", "True", 100)+"]")
	trainJob := operatorJob("trainer.kubeflow.org/v1alpha1", "TrainJob", "a", "1", 0, "runtimeRef: {name: r}",
		"conditions: ["+conditionAt("Complete", "True", 100)+"]")
	ofJobSet := strings.Replace(podOf("Job/a-w-0", "p", 0, 40, 100), "labels: {", "labels: {"+jobSetLabel+": a", 1)
	spark := operatorJob("sparkoperator.k8s.io/v1beta2", "SparkApplication", "a", "1", 0, "executor: {instances: 1}",
		fmt.Sprintf("lastSubmissionAttemptTime: %s, terminationTime: %s", minute(0), minute(100)))
	withoutContainers := func(pod string) string { return pod[:strings.Index(pod, ", containerStatuses")] + "}}\n" }
	evicted := strings.Replace(failed(podOf("Job/a", "p", 0, 10, 20)), "phase:", "reason: Evicted, phase:", 1)
	single := batchJob("a", "1", 0, 100, 1, "")
	for _, c := range []struct {
		name    string
		objects objects
		want    string
	}{
		{"a gang starts with its last pod", objects{gang, podOf("Job/a", "p", 0, 10, 100), podOf("Job/a", "q", 0, 40, 99)}, "a 60 after 40"},
		{"an older dump", objects{gang, withoutContainers(podOf("Job/a", "p", 0, 10, 100)),
			withoutContainers(podOf("Job/a", "q", 0, 40, 100))}, "a 60 after 40"},
		{"no pod is left", objects{gang}, "a 100?"},
		{"one pod is left", objects{gang, podOf("Job/a", "p", 0, 10, 100)}, "a 90?"},
		{"pods ran one after another", objects{gang, podOf("Job/a", "p", 0, 0, 70), podOf("Job/a", "q", 0, 90, 100)}, "a 40 after 0"},
		{"rounds", objects{batchJob("a", "1", 0, 100, 1, "completions: 2,"), podOf("Job/a", "p", 0, 10, 30),
			podOf("Job/a", "q", 30, 80, 100)}, "a 40 after 10"},
		{"a failed attempt is work", objects{single, failed(podOf("Job/a", "p", 0, 10, 20)), podOf("Job/a", "q", 20, 70, 100)}, "a 40 after 10"},
		{"an evicted attempt is not", objects{single, evicted, podOf("Job/a", "q", 20, 70, 100)}, "a 30? after 10"},
		{"pods of an earlier job of the name", objects{batchJob("a", "1", 50, 100, 1, ""), podOf("Job/a", "p", 0, 0, 20),
			podOf("Job/a", "q", 50, 60, 100)}, "a 40 after 10"},
		{"running", objects{batchJob("a", "1", 0, none, 1, ""), podOf("Job/a", "p", 0, 30, none)}, "a 90? after 30"},
		{"half placed", objects{batchJob("a", "1", 0, none, 2, ""), podOf("Job/a", "p", 0, 0, none), podOf("Job/a", "q", 0, none, none)}, "a 60?"},
		{"a Workload", objects{workloadOf("a", 0, 5, 100), single, podOf("Job/a", "p", 5, 40, 100)}, "default/job-a-x 60 after 40"},
		{"a PyTorchJob without pods", objects{kubeflow("v1", "PyTorchJob", "pytorch")}, "a 70?"},
		{"an MPIJob without pods", objects{kubeflow("v2beta1", "MPIJob", "mpi")}, "a 70 after 30"},
		{"a Volcano Job without pods", objects{volcano(conditionAt("", "Pending", 30), conditionAt("", "Running", 100),
			conditionAt("", "Completed", 100))}, "a 70?"},
		{"aborted while it waited", objects{volcano(conditionAt("", "Pending", 0), conditionAt("", "Aborted", 100))}, ""},
		{"a RayJob", objects{ray(fmt.Sprintf("rayJobInfo: {startTime: %s, endTime: %s}", minute(30), minute(99)))}, "a 69 after 30"},
		{"a RayJob that keeps its cluster", objects{ray(""), podOf("RayCluster/a-x1", "p", 0, 30, none)}, "a 70 after 30"},
		{"a JobSet", objects{jobSet, ofJobSet}, "a 60 after 40"},
		{"a TrainJob", objects{trainJob, ofJobSet}, "a 60 after 40"},
		{"Spark's driver", objects{spark, podOf("SparkApplication/a", "p", 0, 30, 100)}, "a 70?"},
		{"a bare pod that runs", objects{podOf("", "p", 0, 30, none)}, "p 90? after 30"},
		{"a bare pod", objects{podOf("", "p", 0, 30, 100)}, "p 70 after 30"},
	} {
		if got, said := historyOf(t, mustMerge(t, dumpAt(120, c.objects...))); got != c.want {
			t.Errorf("%s: got %q, want %q\n%s", c.name, got, c.want, said)
		}
	}
}

func TestLongStartupIsKept(t *testing.T) {
	pod := strings.Replace(podOf("Job/a", "p", 0, 30, 100), "startTime: "+minute(30), "startTime: "+minute(10), 1)
	demand, err := mustMerge(t, dumpAt(120, batchJob("a", "1", 0, 100, 1, ""), pod)).Demand(nil)
	if err != nil {
		t.Fatal(err)
	}
	if j := demand.Jobs[0]; j.Startup != int64(20*time.Minute) || j.Duration != int64(70*time.Minute) {
		t.Errorf("a start-up of %v and %v of work", time.Duration(j.Startup), time.Duration(j.Duration))
	}
}

func TestHistoryChecksItself(t *testing.T) {
	type objects = []string
	const excess, empty, expired = "more GPUs in use than exist", "seem free", "expired jobs"
	ran := func(name string, started, ended int, spec string) string {
		return batchJob(name, name, 0, ended, 2, spec) + podOf("Job/"+name, name+"0", 0, started, ended) +
			podOf("Job/"+name, name+"1", 0, started, ended)
	}
	retention := "---\n{apiVersion: config.kueue.x-k8s.io/v1beta2, kind: Configuration, objectRetentionPolicies: {workloads: {afterFinished: 10m}}}\n"
	ofCron := strings.Replace(ran("a", 0, 60, ""), "metadata: {", "metadata: {ownerReferences: [{kind: CronJob, name: c}], ", 1)
	hook := strings.ReplaceAll(ran("a", 0, 60, "ttlSecondsAfterFinished: 600,"), "nvidia.com/gpu", "cpu")
	for _, c := range []struct {
		name    string
		objects objects
		want    string
	}{
		{"one job after another", objects{ran("a", 0, 60, ""), ran("b", 60, 120, "")}, ""},
		{"waits as work", objects{batchJob("a", "1", 0, 60, 2, ""), batchJob("b", "2", 0, 120, 2, "")}, excess},
		{"the first job is missing", objects{ran("b", 60, 120, "")}, empty},
		{"a short TTL", objects{ran("a", 0, 115, "ttlSecondsAfterFinished: 600,")}, expired},
		{"a TTL that covers the trace", objects{ran("a", 0, 115, "ttlSecondsAfterFinished: 86400,")}, ""},
		{"the TTL of a job without GPUs", objects{hook}, ""},
		{"Kueue's retention", objects{retention, workloadOf("a", 0, 0, 115)}, expired},
		{"a CronJob", objects{ofCron}, expired},
	} {
		_, said := historyOf(t, mustMerge(t, dumpAt(120, c.objects...)))
		for _, sign := range []string{excess, empty, expired} {
			if strings.Contains(said, sign) != (sign == c.want) {
				t.Errorf("%s: want only %q, got %s", c.name, c.want, said)
			}
		}
	}
}

func TestHistoryCountsGPUsThatAreNamedAfterAModel(t *testing.T) {
	text := nodeAt(120, 8) + batchJob("a", "1", 0, 60, 2, "") + batchJob("b", "2", 0, 120, 2, "")
	for resource, wantsExcess := range map[string]bool{"nvidia.com/gpu": true, "nvidia.com/a100": true, "example.com/licence": false} {
		renamed := func(add func(string, io.Reader) error) error {
			return add("dump.yaml", strings.NewReader(strings.ReplaceAll(text, "nvidia.com/gpu", resource)))
		}
		d := mustMerge(t, renamed)
		historyOf(t, d)
		if excess := d.history.excess(d.gpuCapacity()); (excess != "") != wantsExcess {
			t.Errorf("%s: excess = %q, want one = %v", resource, excess, wantsExcess)
		}
	}
}
