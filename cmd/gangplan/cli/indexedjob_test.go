//go:build !short

package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/yaml"
)

// The generated Indexed Job's commands, run per index with one retry and then merged, give the
// results of one process.
func TestIndexedJobRuns(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "study.yaml"), []byte(indexedStudy), 0o666); err != nil {
		t.Fatal(err)
	}
	text, err := commandIn(dir, nil, "gangplan", "sweep", "plan", "-f", "study.yaml", "--shards", "6", "-o", "indexed-job").Output()
	if err != nil {
		t.Fatal(err)
	}
	documents := strings.Split(string(text), "\n---\n")
	shards, merge := strictly[batchv1.Job](t, documents[0]), strictly[batchv1.CronJob](t, documents[1]).Spec.JobTemplate
	line := shards.Spec.Template.Spec.Containers[0].Command
	for index := range int(*shards.Spec.Completions) {
		env := []string{fmt.Sprintf("JOB_COMPLETION_INDEX=%d", index)}
		if index == 3 {
			// A file size limit of one block makes this attempt fail.
			failing := append([]string{"bash", "-c", `ulimit -f 1 && exec "$@"`, "bash"}, line...)
			if out, err := commandIn(dir, env, failing...).CombinedOutput(); err == nil {
				t.Fatalf("index 3 does not fail: %s", out)
			}
			if out, err := commandIn(dir, nil, merge.Spec.Template.Spec.Containers[0].Command...).CombinedOutput(); err == nil {
				t.Fatalf("half of a sweep was merged: %s", out)
			}
		}
		if out, err := commandIn(dir, env, line...).CombinedOutput(); err != nil {
			t.Fatalf("index %d: %v\n%s", index, err, out)
		}
	}
	for _, line := range [][]string{merge.Spec.Template.Spec.Containers[0].Command, {"gangplan", "sweep", "-f", "study.yaml", "--out", "single"}} {
		if out, err := commandIn(dir, nil, line...).CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", line, err, out)
		}
	}
	if out, err := commandIn(dir, nil, "diff", "-r", "single", "results").CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func strictly[T any](t *testing.T, document string) (j T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(document), &j); err != nil {
		t.Fatalf("%v in\n%s", err, document)
	}
	return j
}

func commandIn(dir string, env []string, line ...string) *exec.Cmd {
	c := exec.Command(line[0], line[1:]...)
	c.Dir, c.Env = dir, append(os.Environ(), env...)
	return c
}
