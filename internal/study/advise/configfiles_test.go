package advise

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/sim"
)

// A jsonObject is a part of a Kubernetes object.
type jsonObject map[string]any

func (o jsonObject) String() string { return tableprint.MustMarshal(o) }

// A batchCluster is a cluster of Volcano or YuniKorn with the queues a and b, on which the written files can act.
type batchCluster struct {
	policy, config string
	capabilities   map[string]jsonObject // of Volcano's queues
	taskGroups     bool
	parameters     string // of YuniKorn's gangs
}

func (c batchCluster) files() configFiles {
	return map[string]configFiles{"volcano": volcanoFiles, "yunikorn": yunikornFiles}[c.policy]
}

// imported has so many jobs of several shapes that each change alters the schedule.
func (c batchCluster) imported(t *testing.T) trialSite {
	const queue = "- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: %s}, spec: {weight: 1, capability: %s}}\n"
	const job = "- {apiVersion: batch/v1, kind: Job, metadata: {name: j%[1]d, creationTimestamp: '2026-03-02T08:%02[1]d:00Z', " +
		"annotations: {gangplan.io/duration: 20m}}, spec: {parallelism: %[2]d, completions: %[2]d, template: {metadata: {%[3]s}, " +
		"spec: {schedulerName: %[4]s, containers: [{resources: {limits: {cpu: 1, nvidia.com/gpu: %[5]d}}}]}}}}\n"
	const group = "- {apiVersion: scheduling.volcano.sh/v1beta1, kind: PodGroup, metadata: {name: j%d}, spec: {minMember: %d, queue: %s}}\n"
	objects := twoNodes + strings.ReplaceAll(twoNodes, "name: n", "name: m")
	for _, name := range slices.Sorted(maps.Keys(c.capabilities)) {
		objects += fmt.Sprintf(queue, name, c.capabilities[name])
	}
	for i := range 24 {
		pods, gpus, team := []int{1, 1, 3, 1, 2}[i%5], []int{2, 1, 4, 3, 8}[i%5], []string{"a", "b"}[i/14]
		annotations := jsonObject{}
		if c.policy == "volcano" {
			objects += fmt.Sprintf(group, i, pods, team)
			annotations["scheduling.k8s.io/group-name"] = fmt.Sprint("j", i)
		}
		if c.taskGroups {
			annotations["yunikorn.apache.org/task-group-name"] = "main"
			annotations["yunikorn.apache.org/task-groups"] = fmt.Sprintf(`[{"name": "main", "minMember": %d, "minResource": {"cpu": 1, "nvidia.com/gpu": %d}}]`, pods, gpus)
			annotations["yunikorn.apache.org/schedulingPolicyParameters"] = c.parameters
		}
		metadata := "annotations: " + annotations.String()
		if c.policy == "yunikorn" {
			if strings.Contains(c.config, "name: lab") {
				team = "lab." + team
			}
			metadata += fmt.Sprintf(", labels: {applicationId: j%d, queue: root.%s}", i, team)
		}
		objects += fmt.Sprintf(job, i, pods, metadata, c.policy, gpus)
	}
	return importSite(t, map[string]string{"objects.yaml": objects, "config.yaml": configMap("namespace: ns", c.files().holds, c.config)})
}

// after returns the cluster as some lines of an answer's instructions leave it.
func (c batchCluster) after(t *testing.T, a *Answer, lines string) batchCluster {
	find := func(pattern string) [][]string { return regexp.MustCompile(pattern).FindAllStringSubmatch(lines, -1) }
	for _, match := range find(`--from-file=[^=]+=([\w.-]+)`) {
		c.config = string(a.schedulerFile(match[1]))
	}
	c.capabilities = maps.Clone(c.capabilities)
	for _, match := range find(`--patch '(.*)' -- queues.scheduling.volcano.sh (\w+)`) {
		var queue struct {
			Spec struct{ Capability jsonObject }
		}
		queue.Spec.Capability = maps.Clone(c.capabilities[match[2]])
		if err := json.Unmarshal([]byte(match[1]), &queue); err != nil {
			t.Fatal(err)
		}
		maps.DeleteFunc(queue.Spec.Capability, func(_ string, amount any) bool { return amount == nil })
		c.capabilities[match[2]] = queue.Spec.Capability
	}
	for _, match := range find(`placeholderTimeoutInSeconds=\d+`) {
		c.parameters = match[0]
	}
	for _, match := range find(`(Annotate the pods)|Leave both annotations out`) {
		c.taskGroups = match[1] != ""
	}
	return c
}

func digestOf(s *levers.Setup) sim.Digest {
	return must(sim.New(s.Config, s.Policy().Declaration.New(s.Policy().Params), nil)).Run().Digest
}

func TestEachWrittenChangeImportsToItsDigest(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const comment = "# the site's own\twords\n"
	ofVolcano := func(first, last string) batchCluster {
		config := "actions: enqueue, allocate, backfill, shuffle\ntiers:\n- plugins: [{name: priority}, %s]\n" +
			"- plugins: [{name: predicates}, {name: proportion, enableHierarchy: true}, {name: nodeorder}, %s]\n"
		return batchCluster{policy: "volcano", config: comment + fmt.Sprintf(config, first, last), capabilities: map[string]jsonObject{
			"a": {"nvidia.com/gpu": 24, "cpu": "20500m", "rdma/hca": 2}, "b": {"memory": "64Gi"}, "banned": {"nvidia.com/gpu": 0}}}
	}
	ofYuniKorn := func(settings, queues string, taskGroups bool) batchCluster {
		return batchCluster{policy: "yunikorn", taskGroups: taskGroups, config: comment + "partitions: [{" + settings + ", queues: " + queues + "}]\n"}
	}
	const gang = "{name: gang, enableReclaimable: false}"
	const leaves = "[{name: A, resources: {guaranteed: {nvidia.com/gpu: 8}, max: {vcore: 20, nvidia.com/gpu: 16}}}, " +
		"{name: b, resources: {guaranteed: {nvidia.com/gpu: 16}}, properties: {preemption.policy: fence}}]"
	const tree = "[{name: root, queues: [{name: lab, resources: {max: {nvidia.com/gpu: 24}}, queues: " + leaves + "}]}]"

	capped := ofVolcano(gang, "")
	capped.capabilities = map[string]jsonObject{"a": {"nvidia.com/gpu": 16}, "b": {"nvidia.com/gpu": 8}}

	// No dump shows YuniKorn's environment or a limit for each user, and no import is advised locality, so these write no configuration.
	untestable := []string{"yunikorn strategy", "volcano locality", "volcano user-limits", "yunikorn user-limits"}
	tested := slices.Clone(untestable)
	for i, c := range []struct {
		batchCluster
		changes string // a plus joins those of one advice
	}{
		{ofVolcano(gang, ""), "packing strategy borrowing reclaim packing+reclaim borrowing+strategy+packing"},
		{capped, "quotas packing+quotas"},
		{ofVolcano("", "{name: binpack}"), "gang-admission packing gang-admission+packing packing+gang-admission"},
		{ofVolcano(gang, "{name: binpack, enableNodeOrder: false, arguments: {binpack.weight: 1, binpack.cpu: 3, binpack.resources: rdma/hca}}"), "packing"},
		{ofYuniKorn("name: default", leaves, true), "packing borrowing reclaim timeout packing+reclaim+timeout"},
		{ofYuniKorn("name: default", leaves, false), "gang-admission gang-admission+timeout"},
		{ofYuniKorn("name: p, preemption: {enabled: false}, nodesortpolicy: {resourceweights: {vcore: 2}}", tree, true), "packing borrowing reclaim quotas packing+quotas"},
		{ofYuniKorn("name: default, nodesortpolicy: {type: fair, resourceweights: {nvidia.com/gpu: 1}}", leaves, true), "packing"},
		{ofYuniKorn("name: default, nodesortpolicy: {resourceweights: {rdma/hca: 1}}", "[{name: root}]", true), "packing"},
	} {
		site := c.imported(t)
		site.today.QuotaGap = quotagap.Of(site.today.Scenario)
		for changes := range strings.FieldsSeq(c.changes) {
			names := strings.Split(changes, "+")
			tested = append(tested, c.policy+" "+changes)
			t.Run(fmt.Sprint(i, c.policy, "/", changes), func(t *testing.T) {
				a := &Answer{advised: site.today}
				for _, name := range names {
					st := must(site.apply(name, a.advised))
					withoutLast := a.advised
					for _, needed := range st.includes {
						withoutLast = must(site.apply(needed, withoutLast)).to
					}
					if digestOf(st.to) == digestOf(withoutLast) {
						t.Errorf("%s has no effect on these jobs, so the digest proves nothing", name)
					}
					a.advised, a.edits = st.to, append(a.edits, st.edits...)
				}
				do, undo, _ := strings.Cut(string(a.schedulerFile(c.files().instructions)), "# To undo")

				changed := c.after(t, a, do)
				if digestOf(changed.imported(t).today) != digestOf(a.advised) || !strings.Contains(changed.config, comment) {
					t.Errorf("the changed cluster differs from the advice:\n%s%+v", do, changed)
				}
				patched := patchedText(t, a.schedulerFile(componentFile), c.files().holds)
				if patched != string(a.schedulerFile(c.files().advised)) {
					t.Errorf("the Kustomize patch has another configuration:\n%s", patched)
				}
				restored := changed.after(t, a, undo)
				if digestOf(restored.imported(t).today) != digestOf(site.today) || restored.config != c.config {
					t.Errorf("the restored cluster differs from today's:\n%s%+v", undo, restored)
				}
			})
		}
		for _, name := range levers.Names() {
			if !slices.Contains(untestable, c.policy+" "+name) {
				continue
			}
			change := levers.LookUp(name, c.policy).Edit(site.today)
			if change != nil && (change.Configures != "" || change.ObjectPatches != nil) {
				t.Errorf("%s of %s writes a configuration, and needs a row", name, c.policy)
			}
		}
	}
	for _, policy := range []string{"volcano", "yunikorn"} {
		for _, name := range levers.Names() {
			if levers.LookUp(name, policy) != nil && !slices.Contains(tested, policy+" "+name) {
				t.Errorf("%s of %s has no row", name, policy)
			}
		}
	}
}

// The stand-ins print what Helm 3.19 and 4.2 do, and the environment puts them into each state.
func TestHelmChangesOnlyTheConfiguration(t *testing.T) {
	const helm = `case "$*" in
  "get metadata"*) printf 'NAME: r\nVERSION: %s\nAPP_VERSION: 9\n' "${INSTALLED-1.2.3}" ;;
  "get manifest"*) printf 'kind: ConfigMap\nrollme/helm-revision: 1\n%s\n' "$OTHER_OBJECTS" ;;
  *--dry-run*--set-string*) printf 'NAME: r\nMANIFEST:\nkind: ConfigMap\n%s\n' "${RENDERED-$*}" ;;
  *--dry-run*) printf 'NAME: r\nMANIFEST:\nkind: ConfigMap\nrollme/helm-revision: 2\n\nNOTES:\nThanks\n' ;;
  *) echo "ran $*" ;;
esac`
	config := configMap("namespace: ns, annotations: {meta.helm.sh/release-name: r}", "log.level", "INFO")
	site := importSite(t, map[string]string{"nodes.yaml": twoNodes, "config.yaml": strings.Replace(config, "name: config", "name: yunikorn-defaults", 1)})
	st := must(site.apply("packing", site.today))
	dir := t.TempDir()
	for range 2 { // gangplan recognises each of its files, so the advice can be repeated
		_, earlier, err := (&Answer{advised: st.to, edits: st.edits}).Save(dir, "gangplan advise dump", nil)
		if err = errors.Join(err, CheckOut(dir, "yunikorn")); err != nil || earlier != "" {
			t.Fatalf("folder of the earlier advice = %q, want none; error: %v", earlier, err)
		}
	}
	for name, script := range map[string]string{"helm": helm, "kubectl": `cat > /dev/null; exit "${DIFFERS-0}"`} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	for state, want := range map[string]string{
		"version=9":       `ran upgrade r yunikorn/yunikorn --namespace=ns --reuse-values --set-file yunikornDefaults.queues\.yaml=yunikorn-queues.yaml --version 1.2.3`,
		"INSTALLED=":      "does not show its version",
		"OTHER_OBJECTS=x": "another chart",
		"RENDERED=":       "ignores yunikornDefaults",
		"DIFFERS=1":       "would revert edits",
	} {
		cmd := exec.Command("sh", levers.YuniKornFile)
		cmd.Dir, cmd.Env = dir, []string{"PATH=" + dir + ":" + os.Getenv("PATH"), state}
		out, err := cmd.CombinedOutput()
		shouldRun := strings.HasPrefix(want, "ran ")
		if !strings.Contains(string(out), want) || strings.Count(string(out), "\n") != 1 || (err == nil) != shouldRun {
			t.Errorf("%s: %v: %s", state, err, out)
		}
	}
}

// YuniKorn would ignore a plain queues.yaml, which is all that its chart can write.
func TestCompressedQueuesStayCompressed(t *testing.T) {
	const config = "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-defaults, namespace: ns, " +
		"annotations: {meta.helm.sh/release-name: r}}, binaryData: {queues.yaml.gz: %s}}"
	packed := func(queues string) *Answer {
		site := importSite(t, map[string]string{"nodes.yaml": twoNodes, "config.yaml": fmt.Sprintf(config, kustomize.Compress(queues))})
		st := must(site.apply("packing", site.today))
		return &Answer{advised: st.to, edits: st.edits}
	}
	const queues = "partitions: [{name: default, queues: [{name: lab}]}]\n"
	a := packed(queues)
	withAnchor := packed("partitions: [{name: &n default, queues: [{name: *n}]}]")
	const command = "gzip -c %s > %[1]s.gz && kubectl create configmap yunikorn-defaults --namespace=ns --from-file=queues.yaml.gz=%[1]s.gz "
	for want, got := range map[string][]byte{
		queues: a.schedulerFile(yunikornFiles.old),
		fmt.Sprintf(command, yunikornFiles.advised):                        a.schedulerFile(levers.YuniKornFile),
		fmt.Sprintf(command, yunikornFiles.old):                            a.schedulerFile(levers.YuniKornFile),
		"binaryData:":                                                      a.schedulerFile(componentFile),
		kustomize.Compress(string(a.schedulerFile(yunikornFiles.advised))): a.schedulerFile(componentFile),
		"In the compressed queues.yaml.gz":                                 withAnchor.schedulerFile(levers.YuniKornFile),
	} {
		if !strings.Contains(string(got), want) || strings.Contains(string(got), "helm") {
			t.Errorf("%s\nlacks %q, or uses Helm", got, want)
		}
	}
}
