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
	volcano       = "{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: team}, spec: {weight: 2}}\n---\n" + "actions: allocate\ntiers: [{plugins: [{name: gang}, {name: drf}]}]"
	yunikorn      = "partitions: [{name: default, queues: [{name: root, queues: [{name: org, queues: [{name: team}, {name: other}]}]}]}]"
	plugins       = "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, profiles: [{schedulerName: one, plugins: {multiPoint: {enabled: [{name: Coscheduling}]}}}]}"
	priorityClass = "{apiVersion: kueue.x-k8s.io/v1beta2, kind: WorkloadPriorityClass, metadata: {name: p}, value: 77}"
	native        = "{apiVersion: scheduling.k8s.io/v1alpha2, kind: Workload, metadata: {name: w}, spec: {podGroupTemplates: [{name: g, schedulingPolicy: {gang: {minCount: 2}}}]}}"
)

func edited(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

const oneJob = "id,submit_seconds,duration_seconds,gpus,tenant\nj,0,60,8,Team\n"

// siteWith changes to a new working directory with a log.
func siteWith(t testing.TB, log string) *Site {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	base, err := file.Parse("base", []byte("{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, "+
		"timing: logged, ties: random, notice: {after: 1h, action: suspend}, fabric: h100-ndr, workload: {trace: jobs.csv, models: llm, logged: {}}}"))
	if err != nil {
		t.Fatal(err)
	}
	return &Site{Base: base, Dir: "."}
}

func compareTexts(t testing.TB, site *Site, before, after string) (*Change, error) {
	var sets []*Set
	for _, side := range [][2]string{{"before.yaml", before}, {"after.yaml", after}} {
		if err := os.WriteFile(side[0], []byte(side[1]), 0o644); err != nil {
			t.Fatal(err)
		}
		s, err := Read(side[0])
		if err != nil {
			return nil, err
		}
		sets = append(sets, s)
	}
	return site.Compare(sets[0], sets[1])
}

func changeOf(t testing.TB, before, after string) *Change {
	t.Helper()
	c, err := compareTexts(t, siteWith(t, oneJob), before, after)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestDefaultsOfALogStay(t *testing.T) {
	after := changeOf(t, kueue, edited(kueue, "16", "8")).After.Parsed()
	if got := fmt.Sprintln(after.Timing.Preset, after.Ties, after.Notice.Action); got != "logged random suspend\n" {
		t.Error(got)
	}
}

func TestEffects(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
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
		{kueue, []string{"0.19.2", "0.19.3"}, "simulated"},
		{kueue, []string{"qps=50", "qps=1", "v=2", "v=4"}, "not-simulated unrelated"},
		{kueue, []string{"--qps=50", "--qps=50, --feature-gates=Unheard=true"}, "not-modelled"},
		{kueue, []string{"replicas: 1", "replicas: 0"}, "not-modelled"},
		{kueue, []string{"replicas: 1", "replicas: 2", "chart: one", "chart: two"}, "unrelated unrelated"},
		{kueue, []string{"hidden", "hidden2"}, "not-simulated unrelated"},
		{kueue, []string{"a100", "h100"}, "not-modelled"},
		{kueue, []string{"namespaceSelector: {}", ""}, "simulated"},
		{kueue, []string{"5m}", "5m}\n    manageJobsWithoutQueueName: true"}, "not-modelled"},
		{kueue, []string{"5m}", "5m}\n    clientConnection: {burst: 200}"}, "not-simulated"},
		{kueue + "---\n#", []string{"\n#", "\n" + priorityClass}, "not-simulated"},
		{kueue + "---\n" + priorityClass, []string{"77", "78"}, "not-modelled"},
		{kueue, []string{"kind: Secret", "kind: Unheard"}, "unrelated not-simulated"},
		{volcano, []string{"weight: 2", "weight: 3, reclaimable: true"}, "simulated"},
		{volcano, []string{"gang", "drf", "drf", "gang"}, "simulated"},
		{volcano, []string{"drf}", "drf}, {name: tdm}"}, "not-modelled"},
		{yunikorn, []string{"team", "other", "other", "team"}, ""},
		{yunikorn, []string{"team", "team, maxapplications: 1"}, "not-modelled"},
		{plugins, []string{"{name: Coscheduling}", ""}, "simulated"},
		{plugins, []string{"one", "two"}, "not-modelled not-simulated"},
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
	got := fmt.Sprintln(after.Cluster.Nodes[0].Labels["gpu"], after.Flavors[0].NodeTaints,
		after.Resources.ExcludeResourcePrefixes, after.Timing.Preset)
	if want := "a100 [] [memory] logged\n"; got != want {
		t.Errorf("got %s, expected %s", got, want)
	}
}

func TestAChosenSchedulerMustBeInSomeVersion(t *testing.T) {
	const both = kueue + "---\n" + volcano
	for name, c := range map[string]struct {
		before, after string
		isRefused     bool
	}{
		"in neither":  {kueue, edited(kueue, "16", "8"), true},
		"only before": {volcano, kueue, false},
		"only after":  {kueue, volcano, false},
		"one of two":  {both, edited(both, "weight: 2", "weight: 3"), false},
	} {
		s := siteWith(t, oneJob)
		s.Scheduler = "volcano"
		if _, err := compareTexts(t, s, c.before, c.after); (err != nil) != c.isRefused {
			t.Errorf("%s: error = %v, want one = %v", name, err, c.isRefused)
		}
	}
}
