package kubernetes

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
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

// kueueDump has a node, the ClusterQueues, LocalQueues of the namespace llm that lead to the first of those, and some Workloads.
func kueueDump(clusterQueues, localQueues string, workloads ...string) []staging.File {
	const api = `"apiVersion": "kueue.x-k8s.io/v1beta2"`
	items := append(workloads, `{`+api+`, "kind": "ResourceFlavor", "metadata": {"name": "gpu"}}`)
	for name := range strings.FieldsSeq(clusterQueues) {
		items = append(items, fmt.Sprintf(`{`+api+`, "kind": "ClusterQueue", "metadata": {"name": %q}, "spec": {"namespaceSelector": {}, "resourceGroups":
[{"coveredResources": ["nvidia.com/gpu"], "flavors": [{"name": "gpu", "resources": [{"name": "nvidia.com/gpu", "nominalQuota": 8}]}]}]}}`, name))
	}
	for name := range strings.FieldsSeq(localQueues) {
		items = append(items, fmt.Sprintf(`{`+api+`, "kind": "LocalQueue", "metadata": {"name": %q, "namespace": "llm"}, "spec": {"clusterQueue": %q}}`,
			name, strings.Fields(clusterQueues)[0]))
	}
	list := fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "List", "items": [%s]}`, strings.Join(items, ","))
	return append(dumpOfJobs("c"), staging.File{Name: "kueue.json", Data: list})
}

// workloadOn ran for an hour on a day of January, or still waits if it has no ClusterQueue.
func workloadOn(day int, localQueue, clusterQueue string) string {
	status := ""
	if clusterQueue != "" {
		status = fmt.Sprintf(`"admission": {"clusterQueue": %q}, "conditions": [
{"type": "Admitted", "status": "True", "lastTransitionTime": "2026-01-0%dT00:00:00Z"},
{"type": "Finished", "status": "True", "lastTransitionTime": "2026-01-0%[2]dT01:00:00Z"}]`, clusterQueue, day)
	}
	return fmt.Sprintf(`{"apiVersion": "kueue.x-k8s.io/v1beta2", "kind": "Workload",
"metadata": {"name": "w%d", "namespace": "llm", "uid": "%[1]d", "creationTimestamp": "2026-01-0%[1]dT00:00:00Z"},
"spec": {"queueName": %q, "podSets": [{"name": "main", "template": {"spec": {"containers": [{"resources": {"limits": {"nvidia.com/gpu": "8"}}}]}}}]},
"status": {%s}}`, day, localQueue, status)
}

func TestAHistorySurvivesTheLossOfItsQueues(t *testing.T) {
	for name, c := range map[string]struct {
		next      []staging.File
		want      []string // the queues of the jobs
		lacksLoad bool
	}{
		"unchanged":               {kueueDump("llm", "gpus", workloadOn(2, "gpus", "llm")), []string{"llm/gpus", "llm/gpus"}, false},
		"a renamed LocalQueue":    {kueueDump("llm", "new", workloadOn(2, "new", "llm")), []string{"llm/new", "llm/new"}, false},
		"two in its place":        {kueueDump("llm", "a b", workloadOn(2, "a", "llm")), []string{"llm", "llm/a"}, false},
		"a job waits in the old":  {kueueDump("llm", "new", workloadOn(2, "gpus", "")), []string{"llm/new"}, false},
		"no LocalQueue is left":   {kueueDump("llm", "", workloadOn(2, "gpus", "")), []string{"llm"}, false},
		"the ClusterQueue is new": {kueueDump("lab", "new", workloadOn(2, "new", "lab")), []string{"llm/new"}, true},
		"Kueue has gone":          {kueueDump("", ""), []string{"llm/gpus"}, false},
	} {
		dir := t.TempDir()
		check(t, writeDump(dir, kueueDump("llm", "gpus", workloadOn(1, "gpus", "llm"))))
		check(t, writeDump(dir, c.next))
		im, err := New(mustRead(t, dir), "")
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}

		got := lists.Map(im.Jobs, func(j workloads.Job) string { return j.Queue })
		lacksLoad := im.Scenario.Warnings.Has(coverage.Hole{Lacks: coverage.Load}.Note().Code)
		if !slices.Equal(got, c.want) || lacksLoad != c.lacksLoad {
			t.Errorf("%s: queues = %q and lacks load = %v, want %q and %v", name, got, lacksLoad, c.want, c.lacksLoad)
		}
	}
}

func TestADumpAsALogHasItsHistory(t *testing.T) {
	dir := t.TempDir()
	for day := 1; day <= 3; day++ {
		check(t, writeDump(dir, kueueDump("llm", fmt.Sprint("q", day), workloadOn(day, fmt.Sprint("q", day), "llm"))))
		log, err := traces.Open(dir, "", traces.Options{})
		check(t, err)

		got := lists.Map(log.Jobs, func(j workloads.Job) string { return j.Queue })
		if want := slices.Repeat([]string{fmt.Sprint("llm/q", day)}, day); !slices.Equal(got, want) || log.Began().Day() != 1 {
			t.Errorf("on day %d, the log began on %s with the queues %q, want day 1 and %q", day, log.Began(), got, want)
		}
	}
}

func TestAnOperatorsJobWithoutGPUsIsNoHousekeeping(t *testing.T) {
	const pod = `template: {spec: {containers: [{name: main}]}}`
	const metadata = `metadata: {name: a, annotations: {gangplan.io/duration: 1h}}`
	for object, want := range map[string]int{
		`--- {apiVersion: batch/v1, kind: Job, ` + metadata + `, spec: {` + pod + `}}`:                                                                     0,
		`--- {apiVersion: jobset.x-k8s.io/v1alpha2, kind: JobSet, ` + metadata + `, spec: {replicatedJobs: [{name: a, template: {spec: {` + pod + `}}}]}}`: 1,
	} {
		if got := len(importedText(t, racksOf(1, 1)+object).Jobs); got != want {
			t.Errorf("%d jobs, want %d of %s", got, want, object)
		}
	}
}
