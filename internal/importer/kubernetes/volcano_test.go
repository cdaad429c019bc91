package kubernetes

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
)

// volcanoJobOf returns a Volcano Job of one pod that runs for an hour.
func volcanoJobOf(name, queue, limits string) string {
	return fmt.Sprintf(`{apiVersion: batch.volcano.sh/v1alpha1, kind: Job,
  metadata: {name: %s, annotations: {gangplan.io/duration: 1h}},
  spec: {queue: %s, tasks: [{replicas: 1, template: {spec: {containers: [{resources: {limits: {%s}}}]}}}]}}`, name, queue, limits)
}

func volcanoQueueOf(name, spec, state string) string {
	return fmt.Sprintf(`{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: %s},
  spec: {%s}, status: {state: %s}}`, name, spec, state)
}

// importAndRun returns the import, and the hour in which each job starts under volcano, or -1.
func importAndRun(t *testing.T, objects ...string) (*Import, []int64) {
	t.Helper()
	var d kube.Dump
	check(t, d.Add("dump.yaml", strings.NewReader("---\n"+strings.Join(objects, "\n---\n"))))
	im, err := New(&d, "")
	check(t, err)
	dir := t.TempDir()
	_, err = im.Save(dir)
	check(t, err)
	s, err := scenario.Load(filepath.Join(dir, ScenarioFile))
	check(t, err)
	e, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
	check(t, err)
	result := e.Run()
	var hours []int64
	for j := range result.NumJobs() {
		start := result.Row(j).FirstStart
		hours = append(hours, min(start, start/3600e9))
	}
	return im, hours
}

func TestClosedQueueIsImported(t *testing.T) {
	_, hours := importAndRun(t, oneNode, volcanoQueueOf("old", "weight: 1", "Closing"), volcanoQueueOf("new", "weight: 1", "Open"),
		volcanoJobOf("a", "old", "nvidia.com/gpu: 1"), volcanoJobOf("b", "new", "nvidia.com/gpu: 1"))
	if !slices.Equal(hours, []int64{-1, 0}) {
		t.Errorf("starts in the hours %v, want never and 0", hours)
	}
}

func TestUnknownQueueIsReportedBesideASingleOne(t *testing.T) {
	for queue, want := range map[string]bool{"team": false, "default": false, "lab": true, "absent": true} {
		im, _ := importAndRun(t, oneNode, volcanoQueueOf("lab", "weight: 1", "Open"),
			volcanoQueueOf("team", "parent: lab", "Open"), volcanoJobOf("a", queue, "nvidia.com/gpu: 1"))
		notModelled := strings.Join(im.File.NotModelled, "; ")
		if strings.Contains(notModelled, "name no known one") != want {
			t.Errorf("a job in the queue %s: not modelled %q", queue, notModelled)
		}
	}
}

func TestVGPUsShareSingleGPUs(t *testing.T) {
	node := func(annotations string) string {
		return `{apiVersion: v1, kind: Node, metadata: {name: n, annotations: {` + annotations + `}}, status: {allocatable:
  {cpu: 8, memory: 8Gi, volcano.sh/vgpu-number: 20, volcano.sh/vgpu-memory: 60000, volcano.sh/vgpu-cores: 200}}}`
	}
	// Any two fill most of a GPU each, so one of the three waits although the node has room in total.
	objects := []string{volcanoQueueOf("default", "weight: 1", "Open"),
		volcanoJobOf("a", "default", "volcano.sh/vgpu-number: 1, volcano.sh/vgpu-memory: 18000"),
		volcanoJobOf("b", "default", "volcano.sh/vgpu-number: 1, volcano.sh/vgpu-memory: 3000, volcano.sh/vgpu-cores: 70"),
		volcanoJobOf("c", "default", "volcano.sh/vgpu-number: 1, volcano.sh/vgpu-memory: 15000"),
	}
	const register = `volcano.sh/node-vgpu-register: "GPU-0,10,30000,A,true,hami-core:GPU-1,10,30000,A,true,hami-core:"`
	im, hours := importAndRun(t, append(objects, node(register))...)
	slices.Sort(hours)
	var milli []int64
	for i := range im.Jobs {
		milli = append(milli, im.Jobs[i].TotalGPUs())
	}
	if !slices.Equal(milli, []int64{600, 700, 500}) || !slices.Equal(hours, []int64{0, 0, 1}) || len(im.File.NotModelled) > 0 {
		t.Errorf("milli-GPUs %v, starts in the hours %v, not modelled %q", milli, hours, im.File.NotModelled)
	}

	im, _ = importAndRun(t, append(objects, node(""))...)
	if got := strings.Join(im.File.NotModelled, "; "); !strings.Contains(got, "how vGPUs share single GPUs") {
		t.Errorf("without registered devices, not modelled: %q", got)
	}
}
