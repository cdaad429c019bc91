package manifests

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// team returns a ClusterQueue and a LocalQueue to append to kueue.
func team(name string, gpus int) string {
	return fmt.Sprintf(`---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: q, namespace: %[1]s, labels: {chart: v%[2]d}}, spec: {clusterQueue: %[1]s}}
---
{apiVersion: kueue.x-k8s.io/v1beta2, kind: ClusterQueue, metadata: {name: %[1]s}, spec: {namespaceSelector: {},
  resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: %[2]d}]}]}]}}
`, name, gpus)
}

const definition = `---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusterqueues.kueue.x-k8s.io},
  spec: {versions: [{name: v1beta2, served: true}]}}`

func deployment(image string) string {
	return "\n---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {replicas: 1, template: {spec: " +
		"{containers: [{name: volcano, image: '" + image + "', args: [--config=a]}]}}}}"
}

func TestWhichUnmodelledChangesFail(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const namespace = "---\n{apiVersion: v1, kind: Namespace, metadata: {name: team}}"
	const quota = kueue + "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: 55, requests.nvidia.com/gpu: 77}}}"
	const release = kueue + "---\n{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {helm: " +
		`{values: '{tag: old, queues.yaml: "` + yunikorn + `"}'}}}}`
	atFilter := edited(plugins, "multiPoint", "filter", "Coscheduling", "Custom")
	installer := edited(deployment("vc-webhook-manager"), "Deployment", "Job", "apps", "batch", "replicas: 1, ", "")
	scheduler := volcano + deployment("vc-scheduler")
	for _, c := range []struct {
		before, old, now string
		fails            bool
	}{
		{scheduler, "args", "command", false},
		{scheduler, "=a", "=a, --schedule-period=1s", false},
		{scheduler, "=a", "=a, --schedule-period=1h", true},
		{volcano + deployment("vc-controller-manager"), "replicas: 1", "replicas: 0", true},
		{edited(volcano, "drf", "predicates"), ", {name: predicates}", "", true},
		{edited(volcano, "drf", "predicates"), "gang}, ", "gang}]}, {plugins: [", false},
		{volcano + deployment("vc-webhook-manager") + installer, "replicas: 1", "replicas: 0", true},
		{atFilter, "filter", "multiPoint", false},
		{atFilter, "filter", "score", true},
		{edited(plugins, "one,", "one, pluginConfig: [{name: Coscheduling, args: {kubeMaster: x}}],"), "kubeMaster: x", "", false},
		{kueue + definition, definition, "", true},
		{kueue + namespace, namespace, "", true},
		{volcano + "\n" + namespace, namespace, "", false},
		{quota, "77", "7", true},
		{quota, "77", "78", false},
		{quota, "55", "5", false},
		{release, "tag: old", "tag: new", false},
		{release, "{name: other}", "{name: other}, {name: new}", false},
		{release, "{name: other}", "{name: other, maxapplications: 1}", true},
	} {
		changes := changeOf(t, c.before, edited(c.before, c.old, c.now)).Review.Changes
		fails := slices.ContainsFunc(changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled })
		if fails != c.fails || changes == nil {
			t.Errorf("%q to %q: got %+v", c.old, c.now, changes)
		}
	}
}

func TestAMaxOfNoGPUsOutlastsLiftedQuotas(t *testing.T) {
	before := edited(yunikorn, "team", "team, resources: {max: {vcore: 90}}")
	c := changeOf(t, before, edited(before, "90", "90, nvidia.com/gpu: 0"))
	if reflect.DeepEqual(c.Before.Config.Queues, c.After.Config.Queues) {
		t.Error("the simulated queue has no limit")
	}
}

func TestOutages(t *testing.T) {
	withTopology := edited(kueue, "nodeLabels:", "topologyName: t, nodeLabels:") +
		"---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: Topology, metadata: {name: t}, spec: {levels: [{nodeLabel: rack}]}}"
	oldPlugins := edited(plugins, "/v1", "/v1beta3") + deployment("kube-scheduler:v0.27.1")
	tree := edited(yunikorn, "org,", "org, resources: {max: {vcore: 24}, guaranteed: {vcore: 8}},")
	parent := volcano + "\n---\n{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: org}, spec: {capability: {cpu: 8}, deserved: {cpu: 4}}}"
	for _, c := range []struct{ before, old, now, want string }{
		{kueue, "namespaceSelector: {}", "", "no namespaceSelector"},
		{kueue, "cohortName: all", "admissionChecksStrategy: {admissionChecks: [{name: x}]}", "AdmissionCheck x does not exist"},
		{kueue, "{name: shared}", "{name: other}", "ClusterQueue shared does not exist"},
		{kueue + team("idle", 1), "Queue: idle", "Queue: idle, stopPolicy: Hold", "it is stopped"},
		{edited(kueue, "namespaceSelector: {}", ""), "16", "17", ""},
		{kueue, "shared", "renamed", "clusterQueue is immutable"},
		{kueue, "a100", "h100", ""},
		{withTopology, "a100", "h100", "nodeLabels is immutable"},
		{withTopology, "rack", "block", "levels is immutable"},
		{kueue, "v1beta2\nkind", "v1\nkind", "not served"},
		{kueue, "config.kueue.x-k8s.io/v1beta2", "config.kueue.x-k8s.io/v1", "not served"},
		{kueue + definition, "served: true", "served: false", "not served"},
		{oldPlugins, "0.27", "0.28", ""},
		{oldPlugins, "0.27", "0.29", "v1beta3, which is not served"},
		{kueue, "metadata: {name: config", "metadata: {name: other", "loses its configuration"},
		{kueue, "name: config", "name: other", ""},
		{kueue, "volumes: [", "volumes: [{name: ca, configMap: {name: elsewhere}}, ", ""},
		{volcano, "weight: 2", "deserved: {cpu: 2}, capability: {cpu: 1}", "deserved exceeds capability"},
		{volcano, "weight: 2", "guarantee: {resource: {cpu: 1}}", "guarantee exceeds deserved"},
		{volcano, "weight: 2", "deserved: {memory: 1024Gi, cpu: 2}, capability: {memory: 1Ti}", ""},
		{parent, "weight: 2", "parent: org, capability: {cpu: 9}", "exceeds its parent's"},
		{parent, "weight: 2", "parent: org, deserved: {cpu: 5}", "children deserve more"},
		{edited(parent, "org", "root"), "weight: 2", "parent: root, deserved: {cpu: 5}", ""},
		{parent, "weight: 2", "parent: orb", "parent orb does not exist"},
		{parent + "\n---\n{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: lab}, spec: {parent: org}}",
			"weight: 2", "parent: lab, capability: {cpu: 9}", "exceeds its parent's"},
		{tree, "team", "team, resources: {max: {vcore: 32}}", "max of root.org.team exceeds"},
		{tree, "team", "team, resources: {guaranteed: {vcore: 9}}", "children of root.org"},
		{tree, "24", "7", "guaranteed of root.org exceeds"},
		{tree, "24", "24.5", "no whole number"},
		{tree, "24", "8000m", ""},
	} {
		outages := changeOf(t, c.before, edited(c.before, c.old, c.now)).Review.Outages
		if !strings.Contains(fmt.Sprint(outages), c.want) || c.want == "" && outages != nil {
			t.Errorf("%q to %q: expected %q, got %v", c.old, c.now, c.want, outages)
		}
	}
}

func TestBrokenQueueIsStoppedAndItsRepairIsRoutine(t *testing.T) {
	broken := edited(kueue, "namespaceSelector: {}", "")
	if !changeOf(t, kueue, broken).After.Config.Queues[0].Stopped {
		t.Error("the simulated queue admits jobs")
	}
	r := changeOf(t, broken, kueue).Review
	if len(r.Repaired) != 1 || r.Changes[0].Effect != gate.Routine {
		t.Errorf("got %+v", r)
	}
}

func TestChangedQuotasAndTheirRecipients(t *testing.T) {
	for after, want := range map[string]string{
		edited(kueue, "name: f", "name: g", "16", "12"): "[shared 16 12] []",
		edited(kueue, "16", "12") + team("new", 4):      "[new 0 4 shared 16 12] [new]",
		edited(kueue, "16", "8") + team("new", 1):       "[new 0 1 shared 16 8] []",
		kueue + team("new", 4):                          "[new 0 4] []",
	} {
		r := changeOf(t, kueue, after).Review
		rows := lists.Map(r.Quotas, func(q gate.Quota) string {
			return fmt.Sprint(q.Queue, " ", file.Or(q.GPUs.Before, 0), file.Or(q.GPUs.After, 0))
		})
		if got := fmt.Sprint(rows, r.UnusedRecipients); got != want {
			t.Errorf("got %s, expected %s", got, want)
		}
	}
}

func TestOnlyStatedRequestsMeetAQuota(t *testing.T) {
	for log, want := range map[string]gate.Effect{
		oneJob: gate.Untested,
		edited(oneJob, "tenant", "tenant,pods,cpus_per_pod", "gpus", "gpus_per_pod", "Team", "Team,1,32"): gate.Simulated,
	} {
		c, err := compareTexts(t, siteWith(t, log), kueue, edited(kueue, "64", "65"))
		if err != nil {
			t.Fatal(err)
		}
		isSame := c.Before.Config.Queues[0].Resolved()[0].Flavors[0].Quota == c.After.Config.Queues[0].Resolved()[0].Flavors[0].Quota
		if c.Review.Changes[0].Effect != want || isSame != (want == gate.Untested) {
			t.Errorf("expected %s, got %+v; same quota: %v", want, c.Review.Changes, isSame)
		}
	}
}

func TestDeepNestingIsRefused(t *testing.T) {
	deep := strings.Repeat("{a: ", 9000) + "1" + strings.Repeat("}", 9000)
	for _, object := range []string{"kind: Other, spec: " + deep, "kind: ConfigMap, data: {a: '" + deep + "'}"} {
		_, err := compareTexts(t, siteWith(t, oneJob), "{apiVersion: v1, metadata: {name: a}, "+object+"}", kueue)
		if err == nil || !strings.Contains(err.Error(), "100 levels") || FaultIn("before.yaml", err) != nil {
			t.Errorf("got %.200v", err)
		}
	}
}

func TestFaultBelongsToOneSide(t *testing.T) {
	_, err := compareTexts(t, siteWith(t, oneJob), edited(kueue, "{name: f}", "{name: g}"), kueue)
	if FaultIn("before.yaml", err) == nil || FaultIn("after.yaml", err) != nil || FaultIn("before.yaml", os.ErrNotExist) != nil {
		t.Errorf("got %v", err)
	}
}

func TestNoHarmPassesWithARepair(t *testing.T) {
	for text, want := range map[string]int{
		edited(kueue, "16", "17"):                            0,
		edited(kueue, "name: main", "name: other"):           1,
		edited(kueue, "16", "0"):                             1,
		edited(kueue, "cohortName: all", "stopPolicy: Hold"): 1,
	} {
		site := siteWith(t, oneJob)
		_, invalid := compareTexts(t, site, kueue+edited(team("broken", 1), "name: f", "name: g"), text)
		before, _ := Read("before.yaml") // compareTexts has read both
		after, _ := Read("after.yaml")
		c, err := site.Repair(before, after, FaultIn("before.yaml", invalid))
		if err != nil || len(c.Review.Changes)+len(c.Review.Outages) != want {
			t.Errorf("expected %d objections, got %+v, %v", want, c, err)
		}
	}
}

func TestAFurtherNamespaceIsRoutine(t *testing.T) {
	for operator, want := range map[string]gate.Effect{"In": gate.Routine, "NotIn": gate.NotModelled} {
		before := edited(kueue, "Selector: {}", "Selector: {matchExpressions: [{key: k, operator: "+operator+", values: [a]}]}")
		changes := changeOf(t, before, edited(before, "[a]", "[a, b]")).Review.Changes
		if changes[0].Effect != want {
			t.Errorf("%s: %+v", operator, changes)
		}
	}
}

func FuzzCompare(f *testing.F) {
	for _, text := range []string{kueue, volcano, yunikorn, plugins} {
		f.Add(text, edited(text, "16", "8", "team", "other2", "one", "two"))
		f.Add(kueue, text)
	}
	f.Fuzz(func(t *testing.T, before, after string) {
		site := siteWith(t, oneJob)
		if _, err := compareTexts(t, site, before, after); err != nil {
			return
		}
		same, err := compareTexts(t, site, after, after)
		if err == nil && len(same.Review.Changes)+len(same.Review.Outages)+len(same.Review.Quotas) > 0 {
			t.Errorf("a version differs from itself: %+v", same.Review)
		}
	})
}

// BenchmarkChangedObjects changes a label and a quota of each team. It fails if ten times the teams take more than
// twelve times as long.
func BenchmarkChangedObjects(b *testing.B) {
	best := map[int]time.Duration{25: time.Hour, 250: time.Hour}
	for b.Loop() {
		for _, teams := range []int{25, 250, 25, 250, 25, 250} {
			before, after := kueue, kueue
			for i := range teams {
				before += team(fmt.Sprint("t", i), i+1)
				after += team(fmt.Sprint("t", i), i+2)
			}
			start := time.Now()
			changeOf(b, before, after)
			best[teams] = min(best[teams], time.Since(start))
		}
	}
	b.ReportMetric(float64(best[250])/float64(best[25]), "times")
	if best[250] > 12*best[25] {
		b.Errorf("the times by number of teams are %v", best)
	}
}
