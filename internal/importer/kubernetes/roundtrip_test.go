package kubernetes

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// twin is one random cluster, written both as a scenario and as Kubernetes objects.
type twin struct {
	*rand.Rand
	scenario, objects strings.Builder
}

const kueueAPI = "kueue.x-k8s.io/v1beta2"

func (w *twin) line(format string, args ...any) { fmt.Fprintf(&w.scenario, format+"\n", args...) }

func (w *twin) object(api, kind, format string, args ...any) {
	fmt.Fprintf(&w.objects, "---\n{apiVersion: %s, kind: %s, %s}\n", api, kind, fmt.Sprintf(format, args...))
}

func (w *twin) pick(words ...string) string { return words[w.IntN(len(words))] }

func newTwin(seed uint64) *twin {
	w := &twin{Rand: rand.New(rand.NewPCG(seed, 17))}
	version, fair, config := w.pick("0.17.0", "0.19.9", "0.21.2"), w.pick("on", "off"), ""
	if fair == "on" {
		config = ", fairSharing: {preemptionStrategies: [LessThanOrEqualToFinalShare, LessThanInitialShare]}"
	}
	const ready = "waitForPodsReady: {timeout: 20m, requeuingStrategy: {backoffLimitCount: 3}}"
	w.line("apiVersion: gangplan/v1\nkind: Scenario\nkueue: %q\n%s", version, ready)
	w.object("config."+kueueAPI, "Configuration", "%s%s", ready, config)
	w.object("apps/v1", "Deployment", `spec: {template: {spec: {containers: [{image: "kueue:v%s"}]}}}`, version)
	leaf := w.pick("host", "host", "rack")
	w.line("policies:\n- {name: per-pod}\n- {name: gang, podPreemption: on, fairSharing: %s}", fair)
	w.line("- {name: gang-topology, mode: unconstrained, podPreemption: on, fairSharing: %s, leaf: %s}", fair, leaf)
	w.object(kueueAPI, "Topology", "metadata: {name: t}, spec: {levels: [{nodeLabel: example.com/rack}%s]}",
		map[string]string{"host": ", {nodeLabel: kubernetes.io/hostname}"}[leaf])
	w.nodes()
	w.queues()
	w.line("workload:\n jobs:")
	for i := range 16 {
		w.job(i)
	}
	return w
}

func (w *twin) nodes() {
	w.line("cluster:\n levels: [rack, host]\n nodes:")
	for i := range 4 + w.IntN(4) {
		gpus, disk := 4<<w.IntN(2), 4+w.IntN(6)
		w.line(" - {name: n%d, rack: r%d, labels: {pool: f%d}, gpus: %d, cpu: 32, memory: 1Ti, resources: {ephemeral-storage: %dGi}}",
			i, i/4, i%2, gpus, disk)
		w.object("v1", "Node", `metadata: {name: n%d, labels: {example.com/rack: r%d, pool: f%d}},
 status: {allocatable: {nvidia.com/gpu: %d, cpu: 32, memory: 1Ti, ephemeral-storage: %dGi}}`, i, i/4, i%2, gpus, disk)
	}
	w.line("flavors:")
	for i, name := range []string{", topologyName: t", w.pick("", ", topologyName: t")} {
		w.line("- {name: f%d, nodeLabels: {pool: f%[1]d}%s}", i, name)
		w.object(kueueAPI, "ResourceFlavor", "metadata: {name: f%d}, spec: {nodeLabels: {pool: f%[1]d}%s}", i, name)
	}
}

func (w *twin) queues() {
	w.line("queues:")
	for q := range 3 {
		var ours, theirs string
		for _, f := range w.Perm(2) {
			gpus, disk, borrow, lend := 2+w.IntN(10), 2+w.IntN(6), w.IntN(12), w.IntN(3)
			ours += fmt.Sprintf(`{name: f%d, quota: {gpu: %d, cpu: 40, resources: {ephemeral-storage: %dGi}},
   borrowingLimit: {resources: {ephemeral-storage: %dGi}}, lendingLimit: {gpu: %d}},`, f, gpus, disk, borrow, lend)
			theirs += fmt.Sprintf(`{name: f%d, resources: [{name: nvidia.com/gpu, nominalQuota: %d, lendingLimit: %d},
 {name: cpu, nominalQuota: 40}, {name: ephemeral-storage, nominalQuota: %dGi, borrowingLimit: %dGi}]},`, f, gpus, lend, disk, borrow)
		}
		same := fmt.Sprintf("preemption: {withinClusterQueue: %s, reclaimWithinCohort: %s}, flavorFungibility: {whenCanBorrow: %s}",
			w.pick("Never", "LowerPriority"), w.pick("Never", "LowerPriority", "Any"), w.pick("MayStopSearch", "TryNextFlavor"))
		if w.IntN(12) == 0 {
			same += ", stopPolicy: Hold"
		}
		strategy, weight := w.pick("BestEffortFIFO", "BestEffortFIFO", "StrictFIFO"), 1+w.IntN(3)
		w.line("- {name: q%d, cohort: c, strategy: %s, fairWeight: %d, %s, resourceGroups: [{flavors: [%s]}]}", q, strategy, weight, same, ours)
		w.object(kueueAPI, "ClusterQueue", `metadata: {name: q%d}, spec: {cohortName: c, queueingStrategy: %s, fairSharing: {weight: %d}, %s,
 namespaceSelector: {}, resourceGroups: [{coveredResources: [nvidia.com/gpu, cpu, ephemeral-storage], flavors: [%s]}]}`, q, strategy, weight, same, theirs)
		w.object(kueueAPI, "LocalQueue", "metadata: {name: main, namespace: team%d}, spec: {clusterQueue: q%[1]d}", q)
	}
}

// job writes a finished Workload or a batch Job.
func (w *twin) job(i int) {
	at := func(minutes int) string {
		return time.Date(2026, 1, 1, 0, minutes, 0, 0, time.UTC).Format(time.RFC3339)
	}
	q, length, pods, gpus, disk, priority, podPriority := w.IntN(3), 10+w.IntN(60), 1+w.IntN(3), 1+w.IntN(3), 1+w.IntN(3), w.IntN(3), w.IntN(2)
	selector, mode := w.pick("", "", "pool: f0", "pool: f1"), w.pick("", "required", "preferred")
	var ours, request, annotation string
	if mode != "" {
		ours, request = ", topology: {"+mode+": rack}", mode+": example.com/rack"
		annotation = "kueue.x-k8s.io/podset-" + mode + "-topology: example.com/rack"
	}
	w.line(` - {id: team%d/j%d, queue: q%[1]d, submit: %[3]dm, duration: %dm, priority: %d, podPriority: %d, nodeSelector: {%s},
    pods: %d, gpusPerPod: %d, cpuPerPod: 4, memoryPerPod: 0, resources: {ephemeral-storage: %dGi}%s}`,
		q, i, 3*i, length, priority, podPriority, selector, pods, gpus, disk, ours)
	meta := fmt.Sprintf("name: j%d, namespace: team%d, creationTimestamp: %q", i, q, at(3*i))
	spec := fmt.Sprintf(`spec: {priority: %d, nodeSelector: {%s},
 containers: [{resources: {limits: {nvidia.com/gpu: %d, cpu: 4, ephemeral-storage: %dGi}}}]}`, podPriority, selector, gpus, disk)
	if w.IntN(2) == 0 {
		w.object(kueueAPI, "Workload", `metadata: {%s}, spec: {queueName: main, priority: %d, podSets: [{count: %d, topologyRequest: {%s}, template: {%s}}]},
 status: {conditions: [{type: Admitted, status: "True", lastTransitionTime: %q}, {type: Finished, status: "True", lastTransitionTime: %q}]}`,
			meta, priority, pods, request, spec, at(100), at(100+length))
		return
	}
	w.object(kueueAPI, "WorkloadPriorityClass", "metadata: {name: p%d}, value: %[1]d", priority)
	w.object("batch/v1", "Job", `metadata: {%s, labels: {kueue.x-k8s.io/queue-name: main, kueue.x-k8s.io/priority-class: p%d}},
 spec: {parallelism: %d, template: {metadata: {annotations: {%s}}, %s}}, status: {startTime: %q, completionTime: %q}`,
		meta, priority, pods, annotation, spec, at(100), at(100+length))
}

func resolveText(t *testing.T, text string, im *Import) *scenario.Scenario {
	f, err := file.Parse("twin.yaml", []byte(text))
	check(t, err)
	s, err := scenario.ResolveWith(f, im.open)
	check(t, err)
	return s
}

// digests cover every admission, binding and eviction with its time.
func digests(t *testing.T, s *scenario.Scenario) (list []string) {
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	check(t, err)
	for _, o := range outcomes {
		list = append(list, fmt.Sprint(o.Result.Digest))
	}
	return list
}

func seeds() uint64 {
	if !fulltest.IsOn() {
		return 20
	}
	return 150
}

func TestImportedScenarioGivesTheSameAdmissions(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range seeds() {
		w, d := newTwin(seed), &kube.Dump{}
		check(t, d.Add("twin.yaml", strings.NewReader(w.objects.String())))
		im, err := New(d, "twin")
		check(t, err)
		makeExact(im.File)
		text, err := im.File.Text()
		check(t, err)
		got := digests(t, resolveText(t, string(text), im))
		// A twin's Workloads are all admitted at once, which no cluster could have done.
		notModelled := slices.DeleteFunc(im.File.NotModelled, func(s string) bool { return strings.Contains(s, "more GPUs in use") })
		if want := digests(t, resolveText(t, w.scenario.String(), nil)); !slices.Equal(got, want) || len(notModelled) > 0 {
			t.Fatalf("seed %d: digests %v, want %v\n%s\n%s", seed, got, want, text, &w.scenario)
		}
	}
}

// Memory is validated against recorded answers. If nodes are not scored by it, an extended resource
// in its place must give the same transitions.
func TestExtendedResourceBehavesAsMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const unscored = "profile: custom, resources: cpu=1, weights: NodeResourcesBalancedAllocation=0, "
	asMemory := strings.NewReplacer("memory: 1Ti, ", "", "memoryPerPod: 0, resources: {ephemeral-storage", "memoryPerPod",
		"resources: {ephemeral-storage", "memory", "Gi}", "Gi")
	for seed := range seeds() {
		text := strings.NewReplacer("{name: per-pod", "{"+unscored+"name: per-pod", "{name: gang", "{"+unscored+"name: gang").
			Replace(newTwin(seed).scenario.String())
		if seed%3 == 0 {
			text = inOwnGroup(text)
		}
		if seed%2 == 1 {
			text += "timing: kubernetes\n"
		}
		got, want := digests(t, resolveText(t, text, nil)), digests(t, resolveText(t, asMemory.Replace(text), nil))
		if !slices.Equal(got, want) {
			t.Fatalf("seed %d: digests %v, want %v\n%s", seed, got, want, text)
		}
	}
}

// inOwnGroup moves the extended resource to a second resource group with two flavors.
func inOwnGroup(text string) string {
	text = regexp.MustCompile(`cpu: 40, [^\n]*\n.*?lendingLimit`).ReplaceAllString(text, "cpu: 40}, lendingLimit")
	return strings.NewReplacer("\nflavors:\n", "\nflavors:\n- {name: d0, topologyName: t}\n- {name: d1, topologyName: t}\n",
		",]}]}", `]}, {flavors: [{name: d0, quota: {resources: {ephemeral-storage: 3Gi}}},
   {name: d1, quota: {resources: {ephemeral-storage: 4Gi}}}]}]}`).Replace(text)
}

// The engine fails a run in which a node gets more of an extended resource than it has.
func TestEveryPolicyRespectsExtendedResources(t *testing.T) {
	for seed := range seeds() / 3 {
		s := resolveText(t, newTwin(seed).scenario.String()+"until: 6h\n", nil)
		check(t, s.Select([]string{"all"}))
		digests(t, s)
	}
}
