package advise

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

func configMap(metadata, key, text string) string {
	return fmt.Sprintf("--- {apiVersion: v1, kind: ConfigMap, metadata: {name: config, %s}, data: {%s: %q}}\n", metadata, key, text)
}

// patchedText returns the text that a component gives an entry of a ConfigMap, or "".
func patchedText(t *testing.T, component []byte, key string) (text string) {
	t.Helper()
	var k struct{ Patches []struct{ Patch string } }
	if err := yaml.Unmarshal(component, &k); err != nil {
		t.Fatal(err)
	}
	for _, p := range k.Patches {
		var body struct{ Data map[string]string }
		if err := yaml.Unmarshal([]byte(p.Patch), &body); err != nil {
			t.Fatal(err)
		}
		text += body.Data[key]
	}
	return text
}

// An import of the patched ConfigMap gives the advised policy, and the text keeps what is not simulated.
func TestPatchedKubeScheduler(t *testing.T) {
	const comment, key = "# the site's own\twords\n", "config.yaml"
	siteWith := func(text string) trialSite {
		return importSite(t, map[string]string{"nodes.yaml": twoNodes, "config.yaml": configMap("", key, text)})
	}
	before := siteWith(comment + "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: LeastAllocated}}}]}]")
	st := must(before.apply("packing", before.today))
	text := patchedText(t, (&Answer{advised: st.to, edits: st.edits}).schedulerFile(componentFile), key)
	params := func(s *levers.Setup) map[string]string { return s.Policy().Declaration.Complete(s.Policy().Params) }
	if got, want := params(siteWith(text).today), params(st.to); !maps.Equal(got, want) || !strings.Contains(text, comment) {
		t.Errorf("packing gives\n%s\nwith %v\nwant %v", text, got, want)
	}
}

func TestTheTimeoutTakesTwoCommits(t *testing.T) {
	const key = "controller_manager_config.yaml"
	off := fmt.Sprintf(v1beta2, ", featureGates: {DisableWaitForPodsReady: true}")
	a := must(site{objects: configMap("", key, off)}.answerWith(t, "timeout", "packing"))
	first, second := a.schedulerFile(componentFile), a.schedulerFile(secondComponentFile)
	if !strings.Contains(patchedText(t, first, key), "8760h") || !strings.Contains(patchedText(t, second, key), "5m0s") || !a.edits[0].TurnsOn {
		t.Errorf("%s\n%s", first, second)
	}
	if lacking := a.commit().lacking; len(lacking) != 1 || lacking[0].Configures != levers.KubeSchedulerConfig {
		t.Errorf("kube-scheduler has no ConfigMap, but the component lacks %v", lacking)
	}
}

func TestOwnersAreNamed(t *testing.T) {
	for metadata, want := range map[string]string{
		"labels: {kustomize.toolkit.fluxcd.io/name: q}":                                    "Flux",
		"labels: {helm.toolkit.fluxcd.io/name: q, app.kubernetes.io/managed-by: Helm}":     "Flux",
		"labels: {app.kubernetes.io/managed-by: Helm}":                                     "Helm",
		"annotations: {argocd.argoproj.io/tracking-id: q}":                                 "Argo CD",
		"labels: {app.kubernetes.io/instance: q}":                                          "Probably Argo CD",
		"labels: {app.kubernetes.io/instance: q, app.kubernetes.io/managed-by: kustomize}": "",
	} {
		s := site{objects: configMap(metadata, "controller_manager_config.yaml", fmt.Sprintf(v1beta2, ""))}
		notes := must(s.answerWith(t, "timeout")).OwnerNotes()
		if got, _, _ := strings.Cut(strings.Join(notes.Strings(), ""), " owns ConfigMap config"); got != want {
			t.Errorf("%s: %v, want the owner %q", metadata, notes, want)
		}
		if notes := must(s.answerWith(t, "borrowing")).OwnerNotes(); notes != nil {
			t.Errorf("borrowing leaves the ConfigMap alone: %v", notes)
		}
	}
}

func TestBorrowingKeepsABan(t *testing.T) {
	const banned = "{coveredResources: [cpu, nvidia.com/gpu], flavors: [{name: gpu, resources: " +
		"[{name: cpu, nominalQuota: 8, borrowingLimit: 0}, {name: nvidia.com/gpu, nominalQuota: 0, borrowingLimit: 0}]}]}"
	a := must(site{groups: banned, queue: "cohortName: lab"}.answerWith(t, "borrowing"))
	for _, name := range []string{levers.KueueFile, componentFile} {
		if text := string(a.schedulerFile(name)); !strings.Contains(text, "/0/borrowingLimit") || strings.Contains(text, "/1/borrowingLimit") {
			t.Errorf("%s must lift only the limit on CPUs:\n%s", name, text)
		}
	}
	if left := a.advised.File.Queues[0].ResourceGroups[0].Flavors[0].BorrowingLimit; left == nil || left.GPU == nil || left.CPU != nil {
		t.Errorf("the advised scenario has the limits %+v", left)
	}

	a = must(site{groups: strings.ReplaceAll(banned, ", borrowingLimit: 0", "")}.answerWith(t, "borrowing"))
	if caveat := a.edits[0].Caveat; !strings.Contains(caveat, "no longer keeps jobs off the GPUs (queue a in flavor gpu)") {
		t.Errorf("a queue without quota joins a cohort: %q", caveat)
	}
}

func TestLaterAdviceLeavesNoEarlierPatch(t *testing.T) {
	dir := t.TempDir()
	for _, candidate := range []string{"topology", "borrowing", "packing"} {
		if _, _, err := must(site{}.answerWith(t, candidate)).Save(dir, "gangplan advise -f scenario.yaml", nil); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{levers.KueueUndoFile, componentFile, newObjectsFile} {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			t.Errorf("%s remains", name)
		}
		if _, err := os.Stat(filepath.Join(dir, "earlier", "1", name)); err != nil {
			t.Errorf("the first advice has lost a file: %v", err)
		}
	}
}

func TestTheCommandFitsTheInstallation(t *testing.T) {
	const helm, volcanoText = "annotations: {meta.helm.sh/release-name: r}", "actions: allocate\ntiers: [{plugins: [{name: gang}]}]\n"
	for _, c := range []struct{ name, owner, key, text, want string }{
		{"r-scheduler-configmap", helm, levers.VolcanoConfig, volcanoText, "custom.scheduler_config_override=volcano-scheduler.old.conf"},
		{"r-scheduler-configmap", "", levers.VolcanoConfig, volcanoText, "| kubectl patch configmap r-scheduler-configmap"},
		{"r-scheduler-configmap", helm, levers.VolcanoConfig, volcanoText + "metrics: {elasticsearch.password: a}", "end the last tier with"},
		{"r-scheduler-configmap", helm, "volcano-scheduler-ci.conf", volcanoText, "\nkubectl create configmap"},
	} {
		config := strings.Replace(configMap("namespace: ns, "+c.owner, c.key, c.text), "name: config", "name: "+c.name, 1)
		s := importSite(t, map[string]string{"nodes.yaml": twoNodes, "config.yaml": config})
		st := must(s.apply("packing", s.today))
		a := &Answer{advised: st.to, edits: st.edits}
		text := string(a.schedulerFile(levers.VolcanoFile)) + string(a.schedulerFile(levers.YuniKornFile))
		if !strings.Contains(text, c.want) {
			t.Errorf("no %q in\n%s", c.want, text)
		}
	}
}
