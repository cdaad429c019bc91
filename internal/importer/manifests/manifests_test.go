package manifests

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const kueue = `# Source: chart/templates/queues.yaml
---
apiVersion: v1
kind: List
items:
- {apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: f}, spec: {nodeLabels: {gpu: a100}, nodeTaints: [{key: t, effect: NoSchedule}]}}
- {apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: main, namespace: team}, spec: {clusterQueue: shared}}
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata: {name: shared}
spec:
  cohortName: all
  namespaceSelector: {}
  resourceGroups:
  - coveredResources: [cpu, nvidia.com/gpu]
    flavors: [{name: f, resources: [{name: cpu, nominalQuota: 64}, {name: nvidia.com/gpu, nominalQuota: 16}]}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: config-5h7mk2b4tc}
data:
  controller_manager_config.yaml: |
    apiVersion: config.kueue.x-k8s.io/v1beta2
    kind: Configuration
    waitForPodsReady: {timeout: 5m}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: manager, labels: {chart: one}}
spec:
  replicas: 1
  template:
    spec:
      volumes: [{name: v, configMap: {name: config-5h7mk2b4tc}}]
      containers: [{name: c, image: "kueue:v0.19.2", args: [--v=2, --qps=50], env: [{name: A, value: hidden}]}]
---
{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: hidden}}
`

const (
	volcano  = "{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: team}, spec: {weight: 2}}\n---\n" + "actions: allocate\ntiers: [{plugins: [{name: gang}, {name: drf}]}]"
	yunikorn = "partitions: [{name: default, queues: [{name: root, queues: [{name: org, queues: [{name: team}, {name: other}]}]}]}]"
	plugins  = "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{schedulerName: one, plugins: {multiPoint: {enabled: [{name: Coscheduling}]}}}]}"
	native   = "{apiVersion: scheduling.k8s.io/v1alpha2, kind: Workload, metadata: {name: w}, spec: {podGroupTemplates: [{name: g, schedulingPolicy: {gang: {minCount: 2}}}]}}"
)

func edited(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

func changeOf(t *testing.T, before, after string) *Change {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(t.TempDir())
	must(os.WriteFile("jobs.csv", []byte("id,submit_seconds,duration_seconds,gpus,tenant\nj,0,60,8,Team\n"), 0o644))
	base, err := file.Parse("base", []byte("{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, "+
		"fabric: h100-ndr, workload: {trace: jobs.csv, models: llm, logged: {}}}"))
	must(err)
	read := func(text string) *Set {
		must(os.WriteFile("m.yaml", []byte(text), 0o644))
		s, err := Read("m.yaml")
		must(err)
		return s
	}
	c, err := (&Site{Base: base, Dir: "."}).Compare(read(before), read(after))
	must(err)
	return c
}

func TestEffects(t *testing.T) {
	for _, c := range []struct {
		before string
		edits  []string
		want   string
	}{
		{kueue, []string{"5m}", "300s} # five minutes", "5h7mk2b4tc", "99ggd6f8bb", "64", `"64000m"`}, ""},
		{kueue, []string{"--v=2, --qps=50", `--qps, "50", --v=2`}, ""},
		{kueue, []string{" kueue.x-k8s.io/v1beta2", " kueue.x-k8s.io/v1beta1", "cohortName", "stopPolicy: None\n  cohort"}, ""},
		{kueue, []string{"16", "8"}, "simulated"},
		{kueue, []string{"5m", "1m"}, "simulated"},
		{kueue, []string{"0.19.2", "0.17.0"}, "simulated"},
		{kueue, []string{"0.19.2", "0.19.3"}, "not-modelled"},
		{kueue, []string{"qps=50", "qps=1", "v=2", "v=4"}, "not-modelled unrelated"},
		{kueue, []string{"--qps=50", "--qps=50, --feature-gates=Unheard=true"}, "not-modelled"},
		{kueue, []string{"replicas: 1", "replicas: 0"}, "not-modelled"},
		{kueue, []string{"replicas: 1", "replicas: 2", "chart: one", "chart: two"}, "unrelated unrelated"},
		{kueue, []string{"hidden", "hidden2"}, "not-modelled unrelated"},
		{kueue, []string{"a100", "h100"}, "not-modelled"},
		{kueue, []string{"namespaceSelector: {}", ""}, "not-modelled"},
		{kueue, []string{"kind: Secret", "kind: Unheard"}, "unrelated not-modelled"},
		{volcano, []string{"weight: 2", "weight: 3, reclaimable: true"}, "simulated"},
		{volcano, []string{"gang", "drf", "drf", "gang"}, "simulated"},
		{volcano, []string{"drf}", "drf}, {name: tdm}"}, "not-modelled"},
		{yunikorn, []string{"team", "other", "other", "team"}, ""},
		{yunikorn, []string{"team", "team, maxapplications: 1"}, "not-modelled"},
		{plugins, []string{"{name: Coscheduling}", ""}, "simulated"},
		{plugins, []string{"one", "two"}, "not-modelled not-modelled"},
	} {
		changes := changeOf(t, c.before, edited(c.before, c.edits...)).Review.Changes
		got := strings.Join(lists.Map(changes, func(c gate.FieldChange) string { return string(c.Effect) }), " ")
		if shown := tableprint.MustMarshal(changes); got != c.want || strings.Contains(shown, "hidden") {
			t.Errorf("%q: expected %q and no secret, got %s", c.edits, c.want, shown)
		}
	}
}

func TestOrderOfObjectsChangesNothing(t *testing.T) {
	documents := strings.Split(kueue, "---\n")
	slices.Reverse(documents)
	if c := changeOf(t, kueue, strings.Join(documents, "---\n")); c.Review.Changes != nil || c.Before.Hash() != c.After.Hash() {
		t.Errorf("the scenarios differ: %v", c.Review.Changes)
	}
}

func TestQueueAndPolicyAfterAChange(t *testing.T) {
	dynamic := edited(yunikorn, "default,", "default, placementrules: [{name: provided, create: true}],")
	for _, c := range []struct{ before, after, want string }{
		{kueue, edited(kueue, "shared", "renamed"), "team/main gang"},
		{kueue, edited(kueue, "main", "renamed"), "(no queue) gang"},
		{kueue, edited(kueue, "{name: shared}", "{name: renamed}"), "(no queue) gang"},
		{kueue, volcano, "team volcano"},
		{volcano, yunikorn, "org.team yunikorn"},
		{yunikorn, edited(yunikorn, "team", "renamed"), "(no queue) yunikorn"},
		{dynamic, edited(dynamic, "team", "renamed"), "team yunikorn"},
		{kueue, plugins, "default coscheduling"},
		{kueue, native, "default native-gang"},
	} {
		change := changeOf(t, c.before, c.after)
		if got := fmt.Sprint(change.After.Config.Job(0).Queue, " ", change.After.Policies[0].Name); got != c.want {
			t.Errorf("got %s, expected %s", got, c.want)
		}
		if logged := change.After.Parsed().Workload.Logged; logged.Policy.Name != change.Before.Policies[0].Name || logged.Fields == nil {
			t.Errorf("%s: the log's run times are those under %+v", c.want, logged)
		}
	}
}

func TestJobsAndNodesFollowTodaysManifests(t *testing.T) {
	after := changeOf(t, kueue, edited(kueue, "64", "16", "a100", "h100", "5m", "1m")).After.Parsed()
	got := fmt.Sprintln(int64(after.Workload.Gang.CPUPerGPU), after.Cluster.Nodes[0].Labels["gpu"], after.Flavors[0].NodeTaints,
		after.Resources.ExcludeResourcePrefixes, after.Timing.Preset)
	if want := "4000 a100 [] [memory] kubernetes\n"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}
