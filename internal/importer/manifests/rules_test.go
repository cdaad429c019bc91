package manifests

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
)

const (
	podClass     = "\n---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: p}, value: 1000000}"
	racksAndHost = "---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: Topology, metadata: {name: t}, " +
		"spec: {levels: [{nodeLabel: rack}, {nodeLabel: kubernetes.io/hostname}]}}"
	admissionCheck = "---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: AdmissionCheck, metadata: {name: c}, spec: {controllerName: one}}"
)

func volcanoParent(spec string) string {
	return "\n---\n{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: org}, spec: {" + spec + "}}"
}

// updateOf reads two versions, without an import.
func updateOf(t *testing.T, before, after string) *update {
	t.Helper()
	read := func(text string) *Set {
		name := t.TempDir() + "/manifests.yaml"
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		s, err := Read(name)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	u := &update{from: read(before), to: read(after)}
	u.differences = differences(u.from, u.to)
	return u
}

// Each case names the releases on both sides of every bound of its rules. RELEASE stands for one in the manifests.
func TestOutagesDependOnTheRelease(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	tas := edited(kueue, "v0.19.2", "vRELEASE", "nodeLabels:", "topologyName: t, nodeLabels:") + racksAndHost
	oldTAS := edited(tas, "v1beta2", "v1beta1", "cohortName", "cohort")
	flat := volcano + deployment("volcanosh/vc-webhook-manager:vRELEASE")
	tree := yunikorn + deployment("apache/yunikorn:scheduler-RELEASE")
	limitsApplications := edited(tree, "org,", "org, maxapplications: 5,", "team", "team, maxapplications: 5", "other", "other, maxapplications: 1")
	scheduler := plugins + deployment("kube-scheduler:vRELEASE")
	const noGates, noFairSharing = "PartialAdmission: true", "AdmissionFairSharing: false"
	manager := volcanoChild("unused", "weight: 1") + deployment("kueue:vRELEASE")
	bareConfiguration := "{apiVersion: config.kueue.x-k8s.io/v1beta2, kind: Configuration, featureGates: {" + noGates + "}}"
	configured := manager + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: kueue-manager-config}, " +
		"data: {controller_manager_config.yaml: '" + bareConfiguration + "'}}"
	chart := volcanoChild("unused", "weight: 1") + "\n---\n{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: k}, " +
		"spec: {chart: {spec: {chart: kueue, version: RELEASE}}, values: {managerConfig: {other: 1}, " +
		"controllerManager: {featureGates: [{name: MultiKueue, enabled: true}]}}}}"
	root := flat + volcanoChild("root", "capability: {cpu: 8}")
	limitsUsers := edited(tree, "team", "team, maxapplications: 9, resources: {max: {vcore: 9}}, "+
		"limits: [{users: [u], maxapplications: 4, maxresources: {vcore: 4, memory: 1}}]")
	for _, c := range []struct{ before, old, now, reason, rejects, accepts string }{
		{edited(kueue, "v0.19.2", "vRELEASE", "v1beta2", "v1beta1", "cohortName: all", ""), "v1beta1", "v1beta2", "not served", "0.14.9", "0.15.0"},
		{scheduler, "io/v1", "io/v1beta1", "not served", "1.23.0", "1.22.9"},
		{scheduler, "io/v1", "io/v1beta2", "not served", "1.28.0", "1.27.9"},
		{scheduler, "io/v1", "io/v1beta3", "not served", "1.29.0 0.29.7", "1.28.9 0.28.9"},
		{manager + "\n" + admissionCheck, "v1beta2", "v1beta1", "not served", "0.20.0", "0.19.2"},
		{configured, "v1beta2", "v1beta1", "only v1beta2 is read", "0.20.0 0.21.2", "0.19.16"},

		{configured, noGates, noFairSharing, "AnchorAtQuotaReservation must be off", "0.20.0", "0.19.2"},
		{manager + "\n---\n" + bareConfiguration, noGates, noFairSharing, "AnchorAtQuotaReservation must be off", "0.20.0", "0.19.2"},
		{manager, "--config=a", "--feature-gates, AdmissionFairSharing=false", "AnchorAtQuotaReservation must be off", "0.20.0", "0.19.2"},
		{configured, noGates, noFairSharing + ", AdmissionFairSharingAnchorAtQuotaReservation: false", "", "", "0.20.0"},
		{configured, noGates, "TopologyAwareScheduling: false", "TASProfileMixed", "0.17.4 0.20.0", "0.17.3"},
		{configured, noGates, "TopologyAwareScheduling: false", "TASRecomputeAssignment", "0.19.1 0.20.0", ""},
		{configured, noGates, "KueueDRAIntegrationDeviceTaints: true", "KueueDRADeviceFeasibility off", "0.20.0", ""},
		{configured, noGates, "ElasticJobsViaWorkloadSlices: false", "", "", "0.20.0"},
		{configured, noGates, "ElasticJobsViaWorkloadSlicesWithTAS: true", "", "", "0.19.2 0.20.0"},
		{configured, noGates, "UnadmittedWorkloadsExplicitStatus: true", "", "", "0.20.0"},

		{configured, noGates, "LendingLimit: true", "LendingLimit has been removed", "0.19.0 0.19 0.20.1", "0.17.0 0.18.6"},
		{configured, noGates, "HierarchicalCohorts: false", "HierarchicalCohorts has been removed", "0.20.0", "0.16.9"},
		{manager, "--config=a", "--feature-gates=QueueVisibility=true", "QueueVisibility has been removed", "0.14.0", "0.13.10"},
		{manager, "--config=a", "--feature-gates=QueueVisibility=true, --feature-gates=MultiKueue=true", "", "", "0.14.0"},
		{configured, noGates, "LendingLimit: false", "LendingLimit is locked to true", "0.17.0 0.18.6", "0.16.9"},
		{configured, noGates, "DynamicResourceAllocation: true", "is locked to false", "0.18.0", "0.17.8"},
		{configured, noGates, "TASTopologySpreading: true", "does not exist", "0.17 0.18.11 0.19.16", "0.18.12 0.19.17 0.19 0.20.0"},
		{configured, noGates, "LWSImmutableGroupSize: false", "does not exist", "0.18.4 0.19.0", "0.18.5 0.19.1"},
		{configured, noGates, "Unheard: true", "", "", "0.19.2"},
		{configured, "--config=a", "--feature-gates=MultiKueue=true", "both --feature-gates and the Configuration", "0.15.0 0.20.1", ""},
		{edited(configured, noGates, ""), "--config=a", "-feature-gates=MultiKueue=true", "both --feature-gates", "0.19.2", ""},
		{configured, "--config=a", "--feature-gates=", "", "", "0.19.2"},
		{chart, "name: MultiKueue", "name: LendingLimit", "LendingLimit has been removed", "0.19.0", "0.18.6"},
		{chart, "other: ", "controllerManagerConfigYaml: '" + bareConfiguration + "', other: ", "both --feature-gates", "0.19.0", ""},

		{oldTAS, "a100", "h100", "nodeLabels is immutable", "0.10.0 0.19.2", "0.9.5 0.20.0"},
		{oldTAS, "nodeLabels:", "tolerations: [{operator: Exists}], nodeLabels:", "tolerations is immutable", "0.19.2", "0.20.0"},
		{oldTAS, "key: t", "key: u", "nodeTaints is immutable", "0.10.0 0.16.4", "0.9.5 0.17.0"},
		{oldTAS, "topologyName: t, ", "", "topologyName is immutable", "0.10.0 0.20.0", "0.9.5"},
		{tas, "rack", "block", "levels is immutable", "0.19.2", "0.20.0"},
		{oldTAS, "rack", "block", "levels is immutable", "0.10.0 0.20.0", "0.9.5"},
		{tas, ", {nodeLabel: kubernetes.io/hostname}", "", "levels is immutable", "0.20.0", ""},
		{edited(tas, ", {nodeLabel: kubernetes.io/hostname}", ""), "rack}", "rack}, {nodeLabel: kubernetes.io/hostname}", "levels is immutable", "0.20.0", ""},
		{tas + "\n" + admissionCheck, "one}", "two}", "controllerName is immutable", "0.20.0", ""},

		{flat, "weight: 2", "parent: orb", "parent orb does not exist", "1.11.0", "1.10.2"},
		{flat, "weight: 2", "deserved: {cpu: 2}, capability: {cpu: 1}", "deserved exceeds capability", "1.13.0 1.15.1", "1.12.4"},
		{flat, "weight: 2", "deserved: {cpu: 2}, capability: {memory: 1}", "deserved exceeds capability", "1.13.0 1.14.1", "1.12.4 1.14.2"},
		{flat, "weight: 2", "guarantee: {resource: {cpu: 2}}, capability: {cpu: 1}", "guarantee exceeds capability", "1.13.3", "1.12.4"},
		{flat, "weight: 2", "guarantee: {resource: {cpu: 1}}, deserved: {memory: 1}", "guarantee exceeds deserved", "1.13.0 1.15.1", "1.12.4"},
		{flat, "weight: 2", "guarantee: {resource: {cpu: 1}}", "guarantee exceeds deserved", "1.14.0 1.15.1", "1.13.3"},
		{flat + volcanoParent("capability: {cpu: 8}"), "weight: 2", "parent: org, capability: {cpu: 9}", "its parent's", "1.14.0 1.14.2", "1.13.3"},
		{flat + volcanoParent("capability: {cpu: 0}"), "weight: 2", "parent: org, capability: {cpu: 9}", "its parent's", "1.14.1", "1.14.2"},
		{flat + volcanoParent("capability: {cpu: 8}"), "weight: 2", "parent: org, deserved: {cpu: 4}", "children deserve", "1.14.2 1.14 1.15.1", "1.14.1 1.13.3"},
		{flat + volcanoParent("capability: {cpu: 8}"), "weight: 2", "parent: org, deserved: {cpu: 9}", "exceed its capability", "1.14.0", "1.13.3"},
		{flat + volcanoParent("deserved: {memory: 8}"), "weight: 2", "parent: org, deserved: {cpu: 1}", "children deserve", "1.14.0 1.14.2", "1.13.3"},
		{flat + volcanoParent("deserved: {cpu: 8}"), "weight: 2", "parent: org, deserved: {cpu: 1}, guarantee: {resource: {cpu: 1}}",
			"children are guaranteed", "1.14.2", "1.14.1"},
		{root, "cpu: 8", "cpu: 9", "root-queue-protection", "1.14.2 1.15.1", "1.14.1"},
		{root, "capability:", "deserved: {cpu: 1}, capability:", "root-queue-protection", "1.14.2", "1.14.1"},
		{root, "{cpu: 8}", "{cpu: 8000m}, weight: 5", "", "", "1.15.1"},
		{edited(root, "name: root", "name: top"), "name: top", "name: root", "root-queue-protection", "1.15.1", ""},
		{edited(root, "--config=a", "--enable-root-queue-protection=false"), "cpu: 8", "cpu: 9", "", "", "1.15.1"},

		{limitsUsers, "vcore: 9", "vcore: 3", "exceeds the queue's max for vcore", "1.3.0 1.8.0", "1.2.0"},
		{limitsUsers, "maxapplications: 9", "maxapplications: 3", "the queue's maxapplications", "1.3.0 1.8.0", "1.2.0"},
		{limitsUsers, ": 9", ": 4", "", "", "1.8.0"},
		{tree, "team", "team, resources: {max: {vcore: 8.0}}", "no whole number", "1.8.0", ""},
		{tree, "team", "team, resources: {guaranteed: {vcore: null}}", "no whole number", "1.8.0", ""},
		{limitsApplications, "other, maxapplications: 1", "other", "root.org.other has no maxapplications", "1.2.0 1.8.0", "1.1.0"},
		{limitsApplications, "maxapplications: 1", "maxapplications: 0", "has no maxapplications", "1.8.0", ""},
		{limitsApplications, "maxapplications: 1", "maxapplications: 6", "exceeds its parent's", "1.8.0", ""},
		{limitsApplications, "maxapplications: 1", "maxapplications: 5", "", "", "1.8.0"},
		{edited(tree, "org,", "org, resources: {guaranteed: {vcore: 0}},"), "team", "team, resources: {guaranteed: {vcore: 1}}", "more than it is", "1.4.0", "1.3.0"},
		{edited(tree, "org,", "org, resources: {guaranteed: {memory: 1}},"), "team", "team, resources: {guaranteed: {vcore: 1}}", "more than it is", "1.3.0", "1.4.0"},
	} {
		outagesIn := func(release string) []gate.Outage {
			before := edited(c.before, "RELEASE", release)
			return updateOf(t, before, edited(before, c.old, c.now)).outages()
		}
		for release := range strings.FieldsSeq(c.rejects) {
			if got := outagesIn(release); !strings.Contains(fmt.Sprint(got), c.reason) {
				t.Errorf("%q to %q in %s: expected %q, got %v", c.old, c.now, release, c.reason, got)
			}
		}
		for release := range strings.FieldsSeq(c.accepts) {
			if got := outagesIn(release); got != nil {
				t.Errorf("%q to %q in %s: expected no outage, got %v", c.old, c.now, release, got)
			}
		}
	}
}

func TestAPriorityClassIsImmutable(t *testing.T) {
	annotated := func(annotation string) string { return "name: p, annotations: {" + annotation + "}}, value: 5" }
	for now, want := range map[string]string{
		"name: p}, value: 5": "value is immutable",
		"name: p}, value: 1000000, preemptionPolicy: Never":                "preemptionPolicy is immutable",
		"name: p}, value: 1000000, preemptionPolicy: PreemptLowerPriority": "",
		"name: p}, value: 1000000, globalDefault: true, description: more": "",
		"name: q}, value: 5": "",
		annotated("kustomize.toolkit.fluxcd.io/force: enabled"):                 "",
		annotated("argocd.argoproj.io/sync-options: 'Force=true,Replace=true'"): "",
		annotated("helm.sh/hook: 'pre-install,pre-upgrade'"):                    "",
	} {
		got := updateOf(t, volcano+podClass, volcano+edited(podClass, "name: p}, value: 1000000", now)).outages()
		if !strings.Contains(fmt.Sprint(got), want) || want == "" && got != nil {
			t.Errorf("%s: expected %q, got %v", now, want, got)
		}
	}
}

func TestAnUpgradeMeetsOnlyTheRulesThatItsObjectsPass(t *testing.T) {
	guaranteed := edited(volcano, "weight: 2", "weight: 2, guarantee: {resource: {cpu: 1}}") + deployment("vc-webhook-manager:v1.13.3")
	unlimitedChild := edited(yunikorn, "org,", "org, maxapplications: 5,") + deployment("yunikorn:scheduler-1.1.0")
	for _, c := range []struct {
		before string
		edits  []string
		fails  bool
	}{
		{guaranteed, []string{"1.13.3", "1.15.1"}, false},
		{guaranteed, []string{"1.13.3", "1.15.1", "weight: 2", "weight: 3"}, true},
		{unlimitedChild, []string{"1.1.0", "1.2.0"}, true}, // the scheduler reads its configuration when it starts
	} {
		if got := updateOf(t, c.before, edited(c.before, c.edits...)).outages(); (got != nil) != c.fails {
			t.Errorf("%q: got %v", c.edits, got)
		}
	}
}

func volcanoChild(name, spec string) string {
	return edited(volcanoParent(spec), "name: org", "name: "+name)
}

// The queues of the base are in forms that Volcano rejects from 1.14 on, or rely on objects of another repository.
func TestWhenAnOldFaultCounts(t *testing.T) {
	const guarantee, share = "guarantee: {resource: {cpu: 1}}", "parent: org, deserved: {cpu: 1}"
	installed := deployment("vc-webhook-manager:v1.15.1")
	guaranteed := volcano + volcanoChild("old", guarantee)
	family := volcano + volcanoParent("weight: 7") + volcanoChild("old", share)
	orphan := volcano + volcanoChild("old", "parent: outside")
	localQueue := func(name, target string) string {
		return "---\n{apiVersion: kueue.x-k8s.io/v1beta2, kind: LocalQueue, metadata: {name: " + name + "}, spec: {clusterQueue: " + target + "}}\n"
	}
	remote := kueue + localQueue("old", "outside")
	for name, c := range map[string]struct {
		before, after string
		fails         bool
	}{
		"a further guarantee":             {guaranteed, guaranteed + volcanoChild("new", guarantee), false},
		"a further guarantee in 1.15":     {guaranteed + installed, guaranteed + volcanoChild("new", guarantee) + installed, true},
		"a fault that 1.13 rejects too":   {guaranteed, guaranteed + volcanoChild("new", "deserved: {cpu: 2}, capability: {cpu: 1}"), true},
		"a higher guarantee":              {guaranteed, edited(guaranteed, "cpu: 1", "cpu: 2"), false},
		"a higher guarantee in 1.15":      {guaranteed + installed, edited(guaranteed, "cpu: 1", "cpu: 2") + installed, true},
		"another queue's weight in 1.15":  {guaranteed + installed, edited(guaranteed, "weight: 2", "weight: 3") + installed, false},
		"a sibling with another resource": {family, family + volcanoChild("new", edited(share, "cpu", "memory")), false},
		"a sibling in 1.15":               {family + installed, family + volcanoChild("new", share) + installed, true},
		"the parent's weight in 1.15":     {family + installed, edited(family, "weight: 7", "weight: 8") + installed, false},
		"an old excess of deserved": {volcano + volcanoChild("old", "weight: 7, deserved: {cpu: 2}, capability: {cpu: 1}"),
			volcano + volcanoChild("old", "weight: 8, deserved: {cpu: 2}, capability: {cpu: 1}"), false},
		"a parent elsewhere":           {orphan + installed, orphan + volcanoChild("new", "parent: outside") + installed, false},
		"another missing parent":       {orphan, orphan + volcanoChild("new", "parent: typo"), true},
		"a ClusterQueue elsewhere":     {remote, remote + localQueue("new", "outside"), false},
		"another missing ClusterQueue": {remote, remote + localQueue("new", "typo"), true},
	} {
		if got := updateOf(t, c.before, c.after).outages(); (got != nil) != c.fails {
			t.Errorf("%s: got %v", name, got)
		}
	}

	notes := updateOf(t, guaranteed, guaranteed+volcanoChild("new", guarantee)).releaseNotes("volcano")
	const want = "so 1.13 is assumed, but the change is rejected by Volcano 1.14 and later"
	if len(notes) != 1 || !notes[0].InHeadline() || !strings.HasSuffix(notes[0].Text, want) {
		t.Errorf("got %v", notes)
	}
}

func TestWhatNamesARelease(t *testing.T) {
	chart := func(kind, spec string) string {
		return "\n---\n{apiVersion: example.com/v1, kind: " + kind + ", metadata: {name: r}, spec: " + spec + "}"
	}
	other := edited(deployment("vc-scheduler:v1.12.0"), "name: d", "name: e")
	for text, want := range map[string]string{
		deployment("vc-webhook-manager:v1.14.1@sha256:00") + other:                        "1.14.1",
		deployment("vc-webhook-manager:latest") + other:                                   "1.12.0",
		deployment("vc-scheduler:v1.13.0-alpha.1") + other:                                "1.12.0",
		deployment("vc-scheduler:latest"):                                                 "",
		chart("HelmRelease", "{chart: {spec: {chart: volcano, version: 1.13.x}}}"):        "1.13",
		chart("Application", "{sources: [{chart: sh/volcano, targetRevision: v1.12.2}]}"): "1.12.2",
		chart("Application", "{source: {chart: grafana, targetRevision: 1.12.2}}"):        "",
		chart("HelmChart", "{chart: volcano, version: 1.11.0}"):                           "1.11.0",
	} {
		if got := updateOf(t, volcano, volcano+text).to.namedRelease(volcanoProgram); got.String() != want {
			t.Errorf("%s: got %v, expected %s", text, got, want)
		}
	}
}

func TestTheVerdictNamesAnAssumedRelease(t *testing.T) {
	const guarantee, otherResource = "guarantee: {resource: {cpu: 1}}", "deserved: {cpu: 2}, capability: {memory: 1}"
	for _, c := range []struct {
		installed, stated, spec string
		fails, isDoubt          bool
		want                    string
	}{
		{spec: guarantee, fails: true, isDoubt: true, want: "so 1.15 is assumed"},
		{spec: otherResource, isDoubt: true, want: "so 1.15 is assumed, but the change is rejected by Volcano 1.13 to 1.14.1"},
		{spec: "weight: 3", want: "so 1.15 is assumed"},
		{spec: guarantee, stated: "1.13"},
		{spec: guarantee, stated: "1.13", installed: deployment("vc-scheduler:v1.15.1"), fails: true},
	} {
		site := siteWith(t, oneJob)
		site.Releases = map[string]string{"volcano": c.stated}
		change, err := compareTexts(t, site, volcano+c.installed, edited(volcano, "weight: 2", c.spec)+c.installed)
		if err != nil {
			t.Fatal(err)
		}
		notes := notice.List(change.Review.Findings).Only(gate.AssumedRelease)
		isDoubt := len(notes.Where(notice.Note.InHeadline)) > 0
		isNamed := strings.HasSuffix(strings.Join(lists.Map(notes, func(n notice.Note) string { return n.Text }), ""), c.want)
		if (change.Review.Outages != nil) != c.fails || isDoubt != c.isDoubt || !isNamed || c.want == "" && len(notes) > 0 {
			t.Errorf("%+v: got %v and %v", c, change.Review.Outages, notes)
		}
	}
}

func TestAReleaseThatRejectsTheBaseIsNoDoubt(t *testing.T) {
	unnamed := edited(kueue, "v0.19.2", "latest")
	for before, isDoubt := range map[string]bool{
		unnamed: false,
		edited(unnamed, "v1beta2", "v1beta1", "cohortName", "cohort"): true,
	} {
		notes := updateOf(t, before, unnamed+team("new", 1)).releaseNotes("kueue")
		if len(notes) != 1 || notes[0].InHeadline() != isDoubt {
			t.Errorf("got %v", notes)
		}
	}
}

func TestAnUpgradeAloneCanMakeAGateAnOutage(t *testing.T) {
	manifests := func(release, gate string) string {
		return volcanoChild("unused", "weight: 1") + edited(deployment("kueue:"+release), "--config=a", "--feature-gates="+gate+"=true")
	}
	for _, c := range []struct{ gate, from, to, releases string }{
		{"LendingLimit", "v0.18.2", "v0.20.1", "[Kueue 0.19 and later]"},
		{"LendingLimit", "v0.17.0", "v0.18.2", "[]"},
		{"LWSImmutableGroupSize", "v0.18.6", "v0.19.0", "[Kueue 0.19.0]"},
		{"TASBalancedPlacement", "v0.15.0", "v0.14.8", "[Kueue 0.14 and earlier]"},
	} {
		outages := updateOf(t, manifests(c.from, c.gate), manifests(c.to, c.gate)).outages()
		got := fmt.Sprint(lists.Map(outages, func(o gate.Outage) string { return o.Releases }))
		if got != c.releases {
			t.Errorf("%s from %s to %s: outages in %s, want %s", c.gate, c.from, c.to, got, c.releases)
		}
	}
}

func TestANewGateIsNoDoubtAboutAnAssumedRelease(t *testing.T) {
	before := edited(kueue, "v0.19.2", "latest")
	for name, want := range map[string]bool{"TASBalancedPlacement": false, "LendingLimit": true} {
		after := edited(before, "--qps=50", "--feature-gates="+name+"=true")
		notes := updateOf(t, before, after).releaseNotes("kueue")
		if got := len(notes.Where(notice.Note.InHeadline)) > 0; got != want {
			t.Errorf("%s: doubt = %v, want %v", name, got, want)
		}
	}
}

func TestARemovedGateInUsePointsToAnOlderRelease(t *testing.T) {
	stating := func(gates string) string {
		return edited(kueue, "v0.19.2", "latest", "--qps=50", "'--feature-gates="+gates+"'")
	}
	before := stating("LendingLimit=true")

	added := updateOf(t, before, stating("LendingLimit=true,LocalQueueDefaulting=true"))
	if got := added.outages(); got != nil {
		t.Errorf("outages = %v, want none", got)
	}
	if doubts := added.releaseNotes("kueue").Where(notice.Note.InHeadline); len(doubts) != 1 {
		t.Errorf("doubts = %v, want one about the release", doubts)
	}
	if got := updateOf(t, before, stating("MultiKueue=true")).repaired(); len(got) > 0 {
		t.Errorf("repaired = %v, want none", got)
	}
}

func TestAStatedReleaseOfKueueIsSimulated(t *testing.T) {
	site := siteWith(t, oneJob)
	site.Releases = map[string]string{"kueue": "0.20"}
	unnamed := edited(kueue, "v0.19.2", "latest")
	change, err := compareTexts(t, site, unnamed, unnamed)
	if err != nil {
		t.Fatal(err)
	}
	if got := change.After.Parsed().Kueue; got != "0.20" {
		t.Errorf("the scenario has %+v", got)
	}
}

func TestCheckReleases(t *testing.T) {
	for _, c := range []struct{ name, release, want string }{
		{"volcano", "v1.13.2", "<nil>"},
		{"vulcano", "1.13", "expected kueue, volcano, yunikorn or kube-scheduler"},
		{"kueue", "latest", "expected a release"},
	} {
		if err := CheckReleases(map[string]string{c.name: c.release}); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s=%s: got %v", c.name, c.release, err)
		}
	}
}

// GANGPLAN_UPDATE=1 rewrites the table.
func TestTheGuideHasExactlyTheRules(t *testing.T) {
	const path, header = "../../../docs/reference/outages.md", "|Releases|Breakage|Upstream source|\n|---|---|---|\n"
	rows := lists.Map(lists.GroupBy(rules, func(r rule) string { return fmt.Sprintf("%p%s%s", r.program, r.summary, r.source) }), func(same []rule) string {
		r := same[0]
		if r.source == featuresFile && len(same) > 1 { // each feature gate has its own releases
			r.since, r.until = "", ""
		}
		source := cmp.Or(r.source, "–")
		if r.source != "" {
			source = "`" + source + "`"
		}
		return fmt.Sprintf("|%s|%s.|%s|\n", r.releases(), r.summary, source)
	})
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	above, _, _ := strings.Cut(string(page), header)
	want := above + header + strings.Join(rows, "")
	if os.Getenv("GANGPLAN_UPDATE") != "" {
		err = os.WriteFile(path, []byte(want), 0o644)
	} else if string(page) != want {
		t.Errorf("%s does not end in the table of the rules: run make golden", path)
	}
	if err != nil {
		t.Fatal(err)
	}
}
