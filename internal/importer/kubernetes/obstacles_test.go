package kubernetes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/traces/kube"
)

// A liveCluster is the dump of a cluster under YuniKorn, whose queue root.team has a max.
type liveCluster struct {
	nodes    int
	cordoned int // of the first nodes
	max      int
	running  []livePod
	waiting  int // jobs of 8 GPUs
}

// A livePod is the one pod of a Job.
type livePod struct{ node, gpus int }

func (c liveCluster) dump() string {
	var b strings.Builder
	fmt.Fprintf(&b, `--- {apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs, namespace: yunikorn}, data: {queues.yaml: `+
		`"partitions: [{name: default, queues: [{name: root, queues: [{name: team, resources: {max: {nvidia.com/gpu: %d}}}]}]}]"}}`+"\n", c.max)
	for n := range c.nodes {
		fmt.Fprintf(&b, "--- {apiVersion: v1, kind: Node, metadata: {name: n%d}, spec: {unschedulable: %t}, status: {allocatable: {cpu: 96, memory: 900Gi, "+
			"nvidia.com/gpu: 8}, conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T12:00:00Z'}]}}\n", n, n < c.cordoned)
	}

	job := func(name, hour, node, phase string, gpus int) {
		at := "creationTimestamp: '2026-03-02T" + hour + ":00:00Z'"
		labels := "labels: {queue: root.team, applicationId: " + name + "}"
		spec := fmt.Sprintf("schedulerName: yunikorn, restartPolicy: Never, containers: [{name: c, resources: {limits: {cpu: 1, nvidia.com/gpu: %d}}}]", gpus)
		fmt.Fprintf(&b, "--- {apiVersion: batch/v1, kind: Job, metadata: {name: %s, namespace: lab, uid: %[1]s, %s}, "+
			"spec: {completions: 1, template: {metadata: {%s}, spec: {%s}}}, status: {active: 1}}\n", name, at, labels, spec)
		fmt.Fprintf(&b, "--- {apiVersion: v1, kind: Pod, metadata: {name: %s-0, namespace: lab, uid: %[1]s-0, %s, %s, ownerReferences: [{kind: Job, name: %[1]s}]}, "+
			"spec: {%[4]s%[5]s}, status: {phase: %[6]s}}\n", name, at, labels, node, spec, phase)
	}
	for i, p := range c.running {
		job(fmt.Sprint("old", i), "06", fmt.Sprintf("nodeName: n%d, ", p.node), "Running", p.gpus)
	}
	for i := range c.waiting {
		job(fmt.Sprint("new", i), "09", "", "Pending", 8)
	}
	return b.String()
}

func importedText(t testing.TB, text string) *Import {
	t.Helper()
	d := &kube.Dump{}
	if err := d.Add("dump.yaml", strings.NewReader(text)); err != nil {
		t.Fatal(err)
	}
	im, err := New(d, "live")
	if err != nil {
		t.Fatal(err)
	}
	return im
}

func TestADumpsMomentIsRestored(t *testing.T) {
	const atLimit = "resources.max is 12 GPUs, 8 are in use, and the job needs 8."
	for name, c := range map[string]struct {
		liveCluster
		want, never string
	}{
		"a limit":                  {liveCluster{nodes: 2, max: 12, running: []livePod{{0, 8}}}, atLimit + " The nodes have room. With resources.max: 16 GPUs", "add nodes"},
		"pods keep their nodes":    {liveCluster{nodes: 2, max: 12, running: []livePod{{0, 4}, {1, 4}}}, atLimit, "would start"},
		"a cordoned node has pods": {liveCluster{nodes: 2, cordoned: 1, max: 12, running: []livePod{{0, 8}}}, atLimit + " The nodes have room.", "No rule"},
		"only nodes are lacking":   {liveCluster{nodes: 1, max: 16, running: []livePod{{0, 8}}}, "Wait for room or add nodes.", "No rule"},
		"the model starts the job": {liveCluster{nodes: 2, max: 16, running: []livePod{{0, 8}}}, "No rule is named, as the model would start the job.", "limit"},
		"a job exceeds its limit":  {liveCluster{nodes: 3, max: 12, running: []livePod{{0, 8}, {1, 8}}}, "is beyond its limit: resources.max is 12 GPUs, 16 are in use, and the job needs 8.", "add nodes"},
	} {
		c.waiting = 1
		im := importedText(t, c.dump())
		im.ExplainWaits()
		if got := strings.Join(im.Present.Sentences(), " "); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s: expected %q, and no %q, in %s", name, c.want, c.never, got)
		}
	}
}

func TestPodsOutsideTheTraceCountInTheirQueue(t *testing.T) {
	dump := liveCluster{nodes: 3, max: 16, running: []livePod{{0, 8}, {1, 8}}, waiting: 1}.dump()
	for name, c := range map[string]struct{ text, want string }{
		"a replica holds GPUs": {strings.Replace(dump, "{kind: Job, name: old0}", "{kind: ReplicaSet, name: serve}", 1), "Job lab/new0 has waited"},
		"a gang has some pods": {strings.NewReplacer("{kind: Job, name: new0}", "{kind: Job, name: old1}",
			"spec: {completions: 1,", "spec: {completions: 2, parallelism: 2, completionMode: Indexed,").Replace(dump), "Job lab/old1 is stuck"},
	} {
		im := importedText(t, c.text)
		im.ExplainWaits()
		got := strings.Join(im.Present.Sentences(), " ")
		if !strings.Contains(got, c.want) || !strings.Contains(got, "resources.max is 16 GPUs, 16 are in use, and the job needs 8. The nodes have room.") {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// The time of explain counts as a share of that of import, and as a multiple of that with a tenth of the pods.
func BenchmarkExplainWaits(b *testing.B) {
	for _, nodes := range []int{500, 5000} {
		c := liveCluster{nodes: nodes, max: 8 * (nodes - 10), waiting: nodes / 5}
		for n := range nodes - 10 {
			c.running = append(c.running, livePod{n, 4}, livePod{n, 4})
		}
		text := c.dump()
		b.Run(fmt.Sprint("import/", nodes), func(b *testing.B) {
			for b.Loop() {
				importedText(b, text)
			}
		})
		b.Run(fmt.Sprint("explain/", nodes), func(b *testing.B) {
			im := importedText(b, text)
			for b.Loop() {
				for i := range im.Present.Waits {
					im.Present.Waits[i].Obstacles = nil
				}
				im.ExplainWaits()
			}
			if im.Present.Waits[0].Remedy == nil {
				b.Fatal(im.Present.Sentences()[0])
			}
		})
	}
}

func TestADumpKeepsTheReasonsOfKAI(t *testing.T) {
	conditions := []any{object{"reasons": []any{object{"reason": "OverLimit"}}}}
	group := object{"apiVersion": "scheduling.run.ai/v2alpha2", "kind": "PodGroup", "status": object{"schedulingConditions": conditions}}
	if redactObject(group); !strings.Contains(fmt.Sprint(group), "OverLimit") {
		t.Errorf("the dump has %v", group)
	}
}
