//go:build !short

package launch

import (
	"errors"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// objects decodes the Kubernetes objects of a launcher, strictly: a field that the API does
// not know is an error.
func objects(t *testing.T, text string) (shards batchv1.Job, merge batchv1.CronJob) {
	t.Helper()
	first, second, _ := strings.Cut(text, "\n---\n")
	if err := errors.Join(yaml.UnmarshalStrict([]byte(first), &shards), yaml.UnmarshalStrict([]byte(second), &merge)); err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	if shards.APIVersion != "batch/v1" || shards.Kind != "Job" || merge.APIVersion != "batch/v1" || merge.Kind != "CronJob" {
		t.Fatalf("objects = %v and %v, want a Job and a CronJob of batch/v1", shards.TypeMeta, merge.TypeMeta)
	}
	return shards, merge
}

func TestIndexedJob(t *testing.T) {
	shards, merge := objects(t, written(t, six(), "indexed-job"))
	spec := shards.Spec
	if *spec.CompletionMode != batchv1.IndexedCompletion || *spec.Completions != 6 || *spec.Parallelism != 6 || *spec.BackoffLimitPerIndex != 3 || spec.BackoffLimit != nil {
		t.Errorf("the shards are %+v", spec)
	}
	if shards.Labels["kueue.x-k8s.io/queue-name"] != "research" || !*spec.Suspend || shards.Namespace != "ml" {
		t.Errorf("Kueue would not take %+v", shards.ObjectMeta)
	}
	if !*merge.Spec.Suspend || merge.Namespace != "ml" || merge.Spec.JobTemplate.Labels["kueue.x-k8s.io/queue-name"] != "research" {
		t.Errorf("the merge would start by itself: %+v", merge)
	}
	for i, want := range [][]string{six().Shard(), six().Merge()} {
		pod := []batchv1.JobSpec{spec, merge.Spec.JobTemplate.Spec}[i].Template.Spec
		c := pod.Containers[0]
		if pod.RestartPolicy != corev1.RestartPolicyNever || c.Image != "registry/gangplan:1" || !slices.Equal(c.Command, want) {
			t.Errorf("the pod is %+v", pod)
		}
		if c.Resources.Requests.Cpu().Value() != 2 || c.Resources.Requests.Memory().Value() != 2<<30 {
			t.Errorf("it asks for %v", c.Resources.Requests)
		}
		if pod.Volumes[0].PersistentVolumeClaim.ClaimName != "traces" || c.VolumeMounts[0].Name != pod.Volumes[0].Name || c.WorkingDir != c.VolumeMounts[0].MountPath {
			t.Errorf("it does not run where the claim is: %+v", pod)
		}
	}
}

// Without Kueue the job starts at once.
func TestIndexedJobWithoutQueue(t *testing.T) {
	j := six()
	j.Queue, j.Namespace = "", ""
	shards, _ := objects(t, written(t, j, "indexed-job"))
	if *shards.Spec.Suspend || shards.Labels != nil || shards.Namespace != "" {
		t.Errorf("%+v", shards)
	}
}

func TestStrictDecodingIsStrict(t *testing.T) {
	text := strings.Replace(written(t, six(), "indexed-job"), "completionMode:", "completionmood:", 1)
	var j batchv1.Job
	if err := yaml.UnmarshalStrict([]byte(strings.Split(text, "\n---\n")[0]), &j); err == nil {
		t.Error("a field that does not exist was decoded")
	}
}
