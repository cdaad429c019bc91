package advise

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// These tests check what advise decides and writes. .ci/kueue runs the scripts on a real Kueue.

// A site is the parts of a small cluster with Kueue that a test varies. Each is YAML.
type site struct {
	node, nodeSpec string // more labels and the spec of the second node
	flavor         string // the spec of the flavor gpu
	groups, queue  string // the resource groups and more of the spec of the ClusterQueue a
	objects        string
}

const (
	gpuQuota  = "{name: nvidia.com/gpu, nominalQuota: 8}"
	gpuGroup  = "{coveredResources: [nvidia.com/gpu], flavors: [{name: gpu, resources: [" + gpuQuota + "]}]}"
	v1beta2   = "--- {apiVersion: config.kueue.x-k8s.io/v1beta2, kind: Configuration%s}\n"
	rackLabel = "cloud.provider.com/topology-rack"
)

func kueueObject(kind, name, spec string) string {
	return fmt.Sprintf("--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: %s, metadata: {name: %s}, spec: {%s}}\n", kind, name, spec)
}

func workload(name string, pods int, requests string) string {
	return fmt.Sprintf("--- {apiVersion: kueue.x-k8s.io/v1beta2, kind: Workload, metadata: {name: %s, creationTimestamp: '2026-03-02T08:00:00Z'}, "+
		"spec: {queueName: a, podSets: [{name: main, count: %d, template: {spec: {containers: [{name: c, resources: {requests: {%s}}}]}}}]}}\n",
		name, pods, requests)
}

func (s site) manifests() string {
	const node = "--- {apiVersion: v1, kind: Node, metadata: {name: %[1]s, labels: {kubernetes.io/hostname: %[1]s, pool: gpu, %[2]s}}, " +
		"spec: {%[3]s}, status: {allocatable: {cpu: 64, memory: 512Gi, nvidia.com/gpu: 8}}}\n"
	const usual = "kubernetes.io/os: linux, " + rackLabel + ": r0"
	return fmt.Sprintf(node, "n0", usual, "") + fmt.Sprintf(node, "n1", usual, "") + fmt.Sprintf(node, "n2", cmp.Or(s.node, usual), s.nodeSpec) +
		kueueObject("ResourceFlavor", "gpu", s.flavor) +
		kueueObject("ClusterQueue", "a", "namespaceSelector: {}, resourceGroups: ["+cmp.Or(s.groups, gpuGroup)+"], "+s.queue) +
		kueueObject("ClusterQueue", "b", "namespaceSelector: {}, resourceGroups: ["+gpuGroup+"]") +
		kueueObject("LocalQueue", "a", "clusterQueue: a") + kueueObject("LocalQueue", "b", "clusterQueue: b") + s.objects
}

// answerWith imports a site, and returns an answer that advises some candidates, or the refusal of one.
func (s site) answerWith(t *testing.T, names ...string) (*Answer, error) {
	t.Helper()
	dir := t.TempDir()
	manifests := filepath.Join(dir, "cluster.yaml")
	if err := os.WriteFile(manifests, []byte(s.manifests()), 0o666); err != nil {
		t.Fatal(err)
	}
	dump, err := kubernetes.Read(manifests)
	if err != nil {
		t.Fatal(err)
	}
	imported, err := kubernetes.New(dump, "site")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := imported.Save(dir); err != nil {
		t.Fatal(err)
	}
	f, err := file.Load(filepath.Join(dir, kubernetes.ScenarioFile))
	if err != nil {
		t.Fatal(err)
	}
	q := Of(&study.Evaluator{Base: f, Dir: dir})
	gang := &imported.Scenario.Policies[1]
	today, err := new(levers.Setup).With(q.resolve, levers.OnlyPolicy(gang))
	if err != nil {
		t.Fatal(err)
	}
	a := &Answer{advised: today, dir: dir}
	for _, name := range names {
		st, err := q.apply(name, a.advised)
		if err != nil {
			return nil, err
		}
		if st == nil {
			t.Fatalf("%s does not apply", name)
		}
		a.advised, a.edits = st.to, append(a.edits, st.edits...)
		a.Changes = append(a.Changes, Advice{Name: name})
	}
	return a, nil
}

func TestPreconditionsOfKueue(t *testing.T) {
	const hostGroup = "{coveredResources: [cpu], flavors: [{name: host, resources: [{name: cpu, nominalQuota: 64}]}]}"
	const withSpot = "{coveredResources: [nvidia.com/gpu], flavors: [{name: gpu, resources: [" + gpuQuota + "]}, {name: spot, resources: [" + gpuQuota + "]}]}"
	const taint = "taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]"
	tooLarge := workload("typo", 2, "nvidia.com/gpu: 8")
	withPort := strings.Replace(workload("ring", 2, "nvidia.com/gpu: 1"), "name: c,", "name: c, ports: [{hostPort: 80}],", 1)
	const flagged = "--- {apiVersion: apps/v1, kind: Deployment, metadata: {name: kueue}, spec: {template: {spec: {containers: " +
		"[{name: manager, image: 'kueue:v0.19.2', args: [--feature-gates=DisableWaitForPodsReady=true]}]}}}}\n"
	for _, c := range []struct {
		candidate string
		site      site
		refusal   string // empty if the candidate applies
	}{
		{"topology", site{}, ""},
		{"topology", site{groups: gpuGroup + ", " + hostGroup, objects: kueueObject("ResourceFlavor", "host", "")}, "queue a has several resource groups"},
		{"topology", site{groups: withSpot, objects: kueueObject("ResourceFlavor", "spot", "nodeLabels: {pool: spot}")}, "no nodes now (spot)"},
		{"topology", site{objects: kueueObject("ResourceFlavor", "unused", "nodeLabels: {pool: spot}")}, ""},
		{"topology", site{node: "kubernetes.io/os: linux"}, "node n2 of flavor gpu, which lacks the label " + rackLabel},
		{"topology", site{node: rackLabel + ": r0"}, "lacks kubernetes.io/os=linux"},
		{"topology", site{node: rackLabel + ": r0", flavor: "nodeLabels: {pool: gpu}"}, ""},
		{"topology", site{nodeSpec: taint}, "the taint nvidia.com/gpu"},
		{"topology", site{nodeSpec: taint, flavor: "tolerations: [{key: nvidia.com/gpu, operator: Exists}]"}, ""},
		{"topology", site{queue: "admissionChecksStrategy: {admissionChecks: [{name: provisioning}]}"}, "admission checks"},
		{"topology", site{objects: fmt.Sprintf(v1beta2, ", featureGates: {TopologyAwareScheduling: false}")}, "TopologyAwareScheduling is off"},
		{"topology", site{objects: workload("launcher", 1, "")}, "default/launcher has pods without requests"},
		{"topology", site{queue: "queueingStrategy: StrictFIFO", objects: tooLarge}, "default/typo in it can never run"},
		{"topology", site{objects: withPort}, "the hostPort of job default/ring"},
		{"borrowing", site{objects: withPort}, ""},

		{"strategy", site{objects: workload("fits", 1, "nvidia.com/gpu: 8")}, ""},
		{"strategy", site{objects: tooLarge}, "the import saw 1 such Workload: default/typo"},
		{"strategy", site{objects: workload("cpu", 1, "cpu: 1")}, "default/cpu"},
		{"strategy", site{objects: strings.Replace(tooLarge, "queueName", "active: false, queueName", 1)}, ""},
		{"strategy", site{queue: "queueingStrategy: StrictFIFO", objects: tooLarge}, ""},

		{"timeout", site{objects: fmt.Sprintf(v1beta2, "")}, ""},
		{"timeout", site{}, "did not see Kueue's configuration"},
		{"timeout", site{objects: fmt.Sprintf(v1beta2, "") + flagged}, "--feature-gates"},
	} {
		_, err := c.site.answerWith(t, c.candidate)
		reason, isRefused := errors.AsType[levers.Refusal](err)
		if err != nil && !isRefused || isRefused != (c.refusal != "") || !strings.Contains(string(reason), c.refusal) {
			t.Errorf("%s on %+v: %v, want %q", c.candidate, c.site, err, c.refusal)
		}
	}
}

func TestWhatTheScriptsHold(t *testing.T) {
	const limited = "{coveredResources: [nvidia.com/gpu], flavors: [{name: gpu, resources: [{name: nvidia.com/gpu, nominalQuota: 8, borrowingLimit: 0}]}]}"
	const rackOnly = "levels: [{nodeLabel: " + rackLabel + "}]"
	const irreversible, evictions = "\n  accept --allow-irreversible", "\n  accept --allow-evictions"
	for _, c := range []struct {
		name             string
		site             site
		candidates       []string
		has, lacks, undo []string
	}{
		{name: "a limit", site: site{groups: limited, queue: "cohortName: lab"}, candidates: []string{"borrowing"},
			has:   []string{`{"op":"remove","path":"/spec/resourceGroups/0/flavors/0/resources/0/borrowingLimit"}`, `{"spec":{"cohortName":"lab"}}`},
			lacks: []string{evictions, irreversible},
			undo:  []string{`borrowingLimit","value":"0"}`, `{"spec":{"cohortName":null}}`}},
		{name: "dormant preemption", site: site{queue: "preemption: {reclaimWithinCohort: LowerPriority}"}, candidates: []string{"borrowing"},
			has: []string{evictions}},
		{name: "preemption since the dump", candidates: []string{"borrowing"}, has: []string{"\n  accept_preemption\n"}},
		{name: "an undo to StrictFIFO", site: site{queue: "queueingStrategy: StrictFIFO"}, candidates: []string{"strategy"},
			has: []string{"\n  accept_preemption\n"}, undo: []string{"\n  expect_admissible a\n"}},
		{name: "an undo that preempts", site: site{queue: "preemption: {withinClusterQueue: LowerPriority}"}, candidates: []string{"strategy"},
			has: []string{"\n  expect_admissible a b\n"}, lacks: []string{evictions}, undo: []string{evictions}},
		{name: "reclaim", site: site{queue: "preemption: {reclaimWithinCohort: LowerPriority}"}, candidates: []string{"reclaim"},
			has: []string{evictions}, undo: []string{`"reclaimWithinCohort":"LowerPriority"`, `"reclaimWithinCohort":"Never"`}},
		{name: "another Topology", site: site{objects: kueueObject("Topology", "default", rackOnly)}, candidates: []string{"topology"},
			has: []string{irreversible, `"name":"default-2"`, `"topologyName":"default-2"`}, undo: []string{"Kueue allows no undo"}},
		{name: "a fitting Topology", candidates: []string{"topology"},
			site: site{objects: kueueObject("Topology", "racks", "levels: [{nodeLabel: "+rackLabel+"}, {nodeLabel: kubernetes.io/hostname}]")},
			has:  []string{`"topologyName":"racks"`, "\n  expect_no_pod_rules\n"}, lacks: []string{`"kind":"Topology"`}},
		{name: "v1beta1", site: site{objects: "--- {apiVersion: config.kueue.x-k8s.io/v1beta1, kind: Configuration}"}, candidates: []string{"timeout"},
			has: []string{evictions, `"enable":true,"timeout":"8760h0m0s"`, `"enable":true,"timeout":"5m0s"`}, undo: []string{`{"waitForPodsReady":null}`}},
		{name: "the gate", site: site{objects: fmt.Sprintf(v1beta2, ", featureGates: {DisableWaitForPodsReady: true}")}, candidates: []string{"timeout"},
			has: []string{`"DisableWaitForPodsReady":false`, "8760h"}, undo: []string{`"DisableWaitForPodsReady":true`}},
		{name: "a longer timeout", site: site{objects: fmt.Sprintf(v1beta2, ", waitForPodsReady: {timeout: 10m}")}, candidates: []string{"longer-timeout"},
			has: []string{`{"waitForPodsReady":{"timeout":"40m0s"}}`}, lacks: []string{evictions}, undo: []string{evictions, `{"timeout":"10m"}`}},
	} {
		a, err := c.site.answerWith(t, c.candidates...)
		if err != nil {
			t.Fatal(err)
		}
		script, undo := string(a.schedulerFile(levers.KueueFile)), string(a.schedulerFile(levers.KueueUndoFile))
		for _, part := range slices.Concat(c.has, c.lacks) {
			if want := slices.Contains(c.has, part); strings.Contains(script, part) != want {
				t.Errorf("%s: the script has %s: %v", c.name, part, !want)
			}
		}
		for _, part := range c.undo {
			if !strings.Contains(undo, part) {
				t.Errorf("%s: the undo lacks %s", c.name, part)
			}
		}
	}
}

func TestBorrowingNamesTheLimitsOfCohortsThatStay(t *testing.T) {
	limited := strings.Replace(gpuGroup, "nominalQuota: 8", "nominalQuota: 0, borrowingLimit: 0", 1)
	nested := site{queue: "cohortName: team", objects: kueueObject("Cohort", "team", "parentName: top, resourceGroups: ["+limited+"]")}
	a, err := nested.answerWith(t, "borrowing")
	if err != nil {
		t.Fatal(err)
	}
	if caveat := a.edits[0].Caveat; !strings.Contains(caveat, "limits of Cohorts stay (team)") {
		t.Errorf("the caveat is %q", caveat)
	}
}

func TestAFlatTopologyIsNamedBeforeItIsFrozen(t *testing.T) {
	flat := site{objects: kueueObject("Topology", "hosts", "levels: [{nodeLabel: kubernetes.io/hostname}]")}
	for s, isFlat := range map[site]bool{flat: true, {}: false} {
		a, err := s.answerWith(t, "topology")
		if err != nil {
			t.Fatal(err)
		}
		if caveat := a.edits[0].Caveat; strings.Contains(caveat, "--levels") != isFlat {
			t.Errorf("the caveat on %+v is %q", s, caveat)
		}
	}
}

func TestPackingKeepsTheOtherSettingsOfKubeScheduler(t *testing.T) {
	a, err := site{objects: `--- {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{schedulerName: batch,
  plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 7}]}},
  pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: LeastAllocated, resources: [{name: cpu, weight: 3}]}}}]}]}`}.answerWith(t, "packing")
	if err != nil {
		t.Fatal(err)
	}
	if params := a.advised.Policy().Params; params["weights"] != "NodeResourcesFit=7" || params["fit"] != "MostAllocated" {
		t.Errorf("the advised parameters are %v", params)
	}
	for name, parts := range map[string][]string{
		levers.KubeSchedulerFile:   {`schedulerName: "batch"`, `#   scoringStrategy: {"type":"LeastAllocated","resources":[{"name":"cpu","weight":3}]}`},
		levers.SecondSchedulerFile: {"schedulerName: packing-scheduler\n", "resourceName: packing-scheduler"},
	} {
		for _, part := range parts {
			if lines := string(a.schedulerFile(name)); !strings.Contains(lines, part) {
				t.Errorf("%s lacks %s:\n%s", name, part, lines)
			}
		}
	}
}

func TestTheAdvisedScenarioNeedsANewDump(t *testing.T) {
	a, err := site{}.answerWith(t, "borrowing")
	if err != nil {
		t.Fatal(err)
	}
	if advised, err := a.AdvisedFile(); err != nil || advised.Seen != nil {
		t.Errorf("the advised scenario keeps the record of the import: %v", err)
	}
}

func TestWithoutAnImportTheScriptChangesNothing(t *testing.T) {
	shell, err := exec.LookPath("sh")
	if err != nil {
		t.Skip("there is no sh")
	}
	f := parse(t, twoQueues+listed+pairs("p", 2, 0))
	a := find(t, ask(f, "", "gang"))
	cmd := exec.CommandContext(t.Context(), shell, "-s")
	cmd.Env, cmd.Stdin = []string{"PATH=" + t.TempDir()}, strings.NewReader(string(a.schedulerFile(levers.KueueFile)))
	out, _ := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != 1 || !strings.HasPrefix(string(out), "This script changes nothing.") || !strings.Contains(string(out), "cluster import") {
		t.Errorf("exit code %d: %s", cmd.ProcessState.ExitCode(), out)
	}
	if a.schedulerFile(levers.KueueUndoFile) != nil {
		t.Error("there is an undo of nothing")
	}
}
