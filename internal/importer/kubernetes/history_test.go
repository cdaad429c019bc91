package kubernetes

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/staging"
)

// dumpOfJobs is a dump of a cluster with a finished Job of each number.
func dumpOfJobs(cluster string, numbers ...int) []staging.File {
	const nodes = `{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}, "status": {"allocatable": {"nvidia.com/gpu": "8"}}}`
	const namespaces = `{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "kube-system", "uid": %q}}`
	const job = `{"apiVersion": "batch/v1", "kind": "Job",
"metadata": {"name": "j%d", "uid": "%[1]d", "creationTimestamp": "2026-01-0%[1]dT00:00:00Z"},
"spec": {"template": {"spec": {"containers": [{"resources": {"limits": {"nvidia.com/gpu": "8"}}}]}}},
"status": {"completionTime": "2026-01-0%[1]dT01:00:00Z"}}`
	var jobs []string
	for _, n := range numbers {
		jobs = append(jobs, fmt.Sprintf(job, n))
	}
	return []staging.File{
		{Name: "nodes.json", Data: []byte(nodes)},
		{Name: "namespaces.json", Data: fmt.Appendf(nil, namespaces, cluster)},
		{Name: "jobs.batch.json", Data: fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "List", "items": [%s]}`, strings.Join(jobs, ","))},
	}
}

func wantHistory(t *testing.T, dir string, jobs, earlierDumps int) {
	t.Helper()
	d, err := Read(dir)
	check(t, err)
	im, err := New(d, "")
	check(t, err)
	folders, err := filepath.Glob(filepath.Join(dir, earlierFolder, "*"))
	check(t, err)
	if len(im.Jobs) != jobs || len(folders) != earlierDumps {
		t.Errorf("%d jobs and the earlier dumps %q, want %d and %d", len(im.Jobs), folders, jobs, earlierDumps)
	}
}

func TestADumpStaysOnlyIfItsJobsHaveExpired(t *testing.T) {
	dir := t.TempDir()
	check(t, writeDump(dir, dumpOfJobs("c", 1)))
	check(t, writeDump(dir, dumpOfJobs("c", 1, 2)))
	wantHistory(t, dir, 2, 0)
	for range 2 {
		check(t, writeDump(dir, dumpOfJobs("c", 2, 3)))
		wantHistory(t, dir, 3, 1)
	}
	check(t, writeDump(dir, dumpOfJobs("c")))
	wantHistory(t, dir, 3, 2)
}

func TestADumpOfAnotherClusterIsRefused(t *testing.T) {
	dir := t.TempDir()
	check(t, writeDump(dir, dumpOfJobs("c", 1)))
	if writeDump(dir, dumpOfJobs("other", 1, 2)) == nil {
		t.Error("the dump was written")
	}
	wantHistory(t, dir, 1, 0)

	ofSlurm := t.TempDir()
	check(t, staging.WriteListed(ofSlurm, []staging.File{{Name: "nodes.txt"}}))
	if writeDump(ofSlurm, dumpOfJobs("c", 1)) == nil {
		t.Error("the dump was written beside one of Slurm")
	}
}

func TestAFailureAfterTheCopyLosesNothing(t *testing.T) {
	dir := t.TempDir()
	check(t, writeDump(dir, dumpOfJobs("c", 1)))
	obstacle := filepath.Join(dir, timesFile)
	check(t, os.Mkdir(obstacle, 0o777))
	for range 2 {
		if writeDump(dir, dumpOfJobs("c", 2)) == nil {
			t.Fatal("the dump was written")
		}
		wantHistory(t, dir, 1, 1)
	}
	check(t, os.Remove(obstacle))
	check(t, writeDump(dir, dumpOfJobs("c", 2)))
	wantHistory(t, dir, 2, 1)
}
