package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
)

func writeDump(t *testing.T, objects string) {
	t.Helper()
	if err := os.MkdirAll("dump", 0o700); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/cluster.yaml", objects)
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// adviseOn writes a dump into a new working folder, and the advice on it into advice.
func adviseOn(t *testing.T, dump string, flags ...string) *advise.Answer {
	t.Helper()
	t.Chdir(t.TempDir())
	writeDump(t, dump)
	return adviseAgain(t, append([]string{"dump"}, flags...)...)
}

func adviseAgain(t *testing.T, args ...string) *advise.Answer {
	t.Helper()
	gangplan(t, exitOK, slices.Concat([]string{"advise", "--out", "advice", "--set", "replays=1"}, args)...)
	a, err := advise.Read("advice/advice.json")
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// replayOfFiles returns an advised scenario with the objects of the files that it names, and its run.
func replayOfFiles(t *testing.T, folder string) (*file.File, *metrics.Run) {
	t.Helper()
	f, err := file.Load(filepath.Join(folder, "scenario.yaml"))
	if err != nil || f.Manifests != "kueue" || f.Queues != nil {
		t.Fatalf("got the manifests %q and the queues %v (%v), want only the name of the written files", f.Manifests, f.Queues, err)
	}
	s, err := manifests.Resolve(f, folder)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s.Scenario), study.Options{Replays: 1})
	if err != nil {
		t.Fatal(err)
	}
	return s.Parsed(), outcomes[0].Measure()
}

// expectPromiseKept returns the advised scenario, if its replay has the promised delays, no held GPUs and no lost job.
func expectPromiseKept(t *testing.T, folder string, a *advise.Answer) *file.File {
	t.Helper()
	f, run := replayOfFiles(t, folder)
	got := metrics.DelaysOf(metrics.RankedValues(run))
	held, _ := run.Metrics.Get(metrics.HeldHours)
	if math.Abs(got.WorkSeconds-a.After.WorkDelay*3600) > 1e-6 || math.Abs(got.JobSeconds-a.After.JobDelay*3600) > 1e-6 {
		t.Errorf("the files give %+v, want the promised %+v", got, a.After)
	}
	if held > 1 || got.UndoneGPUHours > 0 {
		t.Errorf("the files leave %v held and %v undone GPU-hours, want none", held, got.UndoneGPUHours)
	}
	return f
}

func resourceQuota(namespace, hard string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ResourceQuota, metadata: {name: limits, namespace: %s}, spec: {hard: {%s}}}", namespace, hard)
}

func service(namespace, spec string) string {
	return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: vllm-1-a, namespace: %s, uid: u, creationTimestamp: "2026-01-01T00:00:00Z",
 ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: vllm-1, controller: true}]},
 spec: {%snodeName: gpu-0, containers: [{name: main, resources: {requests: {cpu: 4, nvidia.com/gpu: 1}}}]}, status: {phase: Running}}`, namespace, spec)
}

// endedJob is a Job that ran for an hour. Its dump lacks the pods.
func endedJob(namespace, metadata, spec, requests string, pods int) string {
	return fmt.Sprintf(`{apiVersion: batch/v1, kind: Job, metadata: {name: extra, namespace: %q, creationTimestamp: "2026-03-04T00:00:00Z"%s},
 spec: {parallelism: %d, completions: %[3]d, template: {spec: {%srestartPolicy: Never, containers: [{name: main, resources: {requests: {%s}}}]}}},
 status: {startTime: "2026-03-04T00:00:00Z", completionTime: "2026-03-04T01:00:00Z", succeeded: %[3]d,
  conditions: [{type: Complete, status: "True", lastTransitionTime: "2026-03-04T01:00:00Z"}]}}`, namespace, metadata, pods, spec, requests)
}

const nodeWithoutGPUs = `{apiVersion: v1, kind: Node, metadata: {name: cpu-0, labels: {kubernetes.io/hostname: cpu-0, kubernetes.io/os: linux, pool: cpu%s}},
 status: {allocatable: {cpu: 16, memory: 64Gi, pods: 110}, conditions: [{type: Ready, status: "True"}]}}`

func priorityClass(name string, value int, policy string) string {
	return fmt.Sprintf("{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: %s}, value: %d, preemptionPolicy: %s}", name, value, policy)
}

var (
	urgentVision = madeUpSite{podSpec: map[string]string{"vision": "priorityClassName: urgent, "}}
	urgentClass  = priorityClass("urgent", 100, "PreemptLowerPriority")
)

func TestAGangSiteIsAdvisedTheFilesThatEndItsHangs(t *testing.T) {
	a := adviseOn(t, madeUpSite{}.dump())
	if got := advise.NamesOf(a.Changes); !slices.Equal(got, []string{"gang-admission"}) || len(a.Changes[0].Risks) > 0 {
		t.Fatalf("got %+v, want only gang-admission, without a risk", a.Changes)
	}
	f := expectPromiseKept(t, "advice", a)
	if len(f.Queues) != 1 || len(f.LocalQueues) != 4 || f.Queues[0].Preemption != nil && f.Queues[0].Preemption.WithinClusterQueue == "LowerPriority" {
		t.Errorf("got the queues %+v and %+v, want one that does not preempt, and a LocalQueue for each team and the trial", f.Queues, f.LocalQueues)
	}
	if _, err := os.Stat("advice/kueue-patches.sh"); err == nil {
		t.Error("the advice has a script, although there is no Kueue to patch")
	}

	steps := read(t, "advice/kueue/README.md")
	at := func(team string) int { return strings.Index(steps, "apply -f 3-namespaces/"+team) }
	if !(0 < at("kueue-trial") && at("kueue-trial") < at("research") && at("research") < at("vision") && at("vision") < at("pretrain")) {
		t.Errorf("want the trial first and the largest gangs last:\n%s", steps)
	}

	// The gate passes the files, and then fails a next change that leaves no room for a gang.
	write(t, "empty.yaml", "\n")
	gangplan(t, exitOK, words("check --before empty.yaml --after advice/kueue --trace dump --set replays=1")...)
	if err := os.CopyFS("kueue", os.DirFS("advice/kueue")); err != nil {
		t.Fatal(err)
	}
	write(t, "kueue/2-queues.yaml", strings.Replace(read(t, "kueue/2-queues.yaml"), `"1000000"`, "24", 1))
	gangplan(t, exitFailed, words("check --before advice/kueue --after kueue --trace dump --set replays=1")...)
}

func TestTheFirstKueueAvoidsEachTrap(t *testing.T) {
	reserved := madeUpSite{podSpec: map[string]string{"pretrain": "tolerations: [{key: reserved, operator: Exists}], "}, node: func(i int) (labels, spec string) {
		if i == 5 {
			return "", "taints: [{key: reserved, effect: NoSchedule}]"
		}
		return ", topology.kubernetes.io/zone: a", ""
	}}
	gpusOf := func(f *file.File, queue string) file.Milli {
		return *f.Queues[slices.IndexFunc(f.Queues, func(q file.Queue) bool { return q.Name == queue })].ResourceGroups[0].Flavors[0].Quota.GPU
	}
	for name, c := range map[string]struct {
		dump  string
		flags string
		holds func(f *file.File) bool
	}{
		"uncovered requests": {dump: madeUpSite{requests: ", memory: 8Gi, rdma/hca: 1"}.dump()},
		"a Job without GPUs": {dump: madeUpSite{}.dump(fmt.Sprintf(nodeWithoutGPUs, ""), endedJob("vision", "", "nodeSelector: {pool: cpu}, ", "cpu: 1", 1))},
		"a node without the zone, which is reserved": {dump: reserved.dump(), holds: func(f *file.File) bool {
			return f.Flavors[0].TopologyLabels == nil && f.Flavors[0].Tolerations == nil
		}},
		"slices of a GPU": {dump: strings.Replace(madeUpSite{}.dump(), "rdma/hca: 64", "nvidia.com/mig-1g.10gb: 7", 1)},
		"a service":       {dump: madeUpSite{}.dump(service("serving", "")), holds: func(f *file.File) bool { return len(f.LocalQueues) == 4 }},
		"slow images": {dump: madeUpSite{pull: map[string]int{"vision": 40}}.dump(), holds: func(f *file.File) bool {
			return f.WaitForPodsReady.Timeout.String() == file.Duration(80*60e9).String()
		}},
		"priorities":                      {dump: urgentVision.dump(urgentClass), holds: func(f *file.File) bool { return f.Queues[0].Preemption.WithinClusterQueue == "LowerPriority" }},
		"a label on a Job that has ended": {dump: madeUpSite{}.dump(endedJob("vision", ", labels: {kueue.x-k8s.io/queue-name: old}", "", "nvidia.com/gpu: 1", 1))},
		"a pod that fits no node":         {dump: madeUpSite{}.dump(endedJob("vision", "", "", "cpu: 1000", 1))},
		"ResourceQuotas": {
			dump:  madeUpSite{}.dump(service("vision", ""), resourceQuota("vision", "requests.nvidia.com/gpu: 33, requests.cpu: 400"), resourceQuota("pretrain", "requests.nvidia.com/gpu: 32")),
			flags: "--forbid borrowing,quotas",
			holds: func(f *file.File) bool {
				return len(f.Queues) == 3 && gpusOf(f, "vision") == 32000 && gpusOf(f, "pretrain") == 32000
			},
		},
		"ResourceQuotas that go": {
			dump: madeUpSite{}.dump(resourceQuota("vision", "requests.nvidia.com/gpu: 16")), flags: "--require borrowing",
			holds: func(f *file.File) bool { return len(f.Queues) == 1 },
		},
	} {
		t.Run(name, func(t *testing.T) {
			a := adviseOn(t, c.dump, strings.Fields(c.flags+" --require gang-admission --accept-load")...)
			if name == "a pod that fits no node" { // it never runs under either scheduler
				replayOfFiles(t, "advice")
				return
			}
			if f := expectPromiseKept(t, "advice", a); c.holds != nil && !c.holds(f) {
				t.Errorf("got the objects\n%s%s", read(t, "advice/kueue/1-configuration.yaml"), read(t, "advice/kueue/2-queues.yaml"))
			}
			if name != "a label on a Job that has ended" { // the gate cannot know that the label goes
				write(t, "empty.yaml", "\n")
				gangplan(t, exitOK, words("check --before empty.yaml --after advice/kueue --trace dump --set replays=1")...)
			}
		})
	}
}

func TestNoFilesAreWrittenWhereKueueCouldDoHarm(t *testing.T) {
	site := madeUpSite{}
	withSpec := func(spec string) madeUpSite { return madeUpSite{podSpec: map[string]string{"vision": spec}} }
	const unfinished = `{apiVersion: batch/v1, kind: Job, metadata: {name: early, namespace: vision, labels: {kueue.x-k8s.io/queue-name: main}},
 spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: main}]}}}}`
	const barePod = `{apiVersion: v1, kind: Pod, metadata: {name: bare, namespace: lab, creationTimestamp: "2026-03-02T00:00:00Z",
 ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Workflow, name: flow, controller: true}], labels: {scheduling.x-k8s.io/pod-group: flow}},
 spec: {nodeName: gpu-0, restartPolicy: Never, containers: [{name: main, resources: {requests: {nvidia.com/gpu: 8}}}]},
 status: {phase: Succeeded, startTime: "2026-03-02T00:00:00Z",
  containerStatuses: [{name: main, state: {terminated: {startedAt: "2026-03-02T00:00:00Z", finishedAt: "2026-03-08T00:00:00Z"}}}]}}`
	mixed := madeUpSite{podSpec: map[string]string{"vision": "priorityClassName: urgent, ", "pretrain": "priorityClassName: patient, "}}

	for named, dump := range map[string]string{
		"objects of Kueue": site.dump("{apiVersion: kueue.x-k8s.io/v1beta2, kind: ResourceFlavor, metadata: {name: old}}"),
		"binpack":          strings.Replace(site.dump(), "default-scheduler", "binpack", 2),
		"podAntiAffinity": withSpec("affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
			"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: x}}}]}}, ").dump(),
		"hostPort":                strings.Replace(site.dump(), "{name: main, ", "{name: main, ports: [{containerPort: 80, hostPort: 80}], ", 1),
		"Karpenter":               site.dump(fmt.Sprintf(nodeWithoutGPUs, ", karpenter.sh/nodepool: cpu")),
		"vision/early":            site.dump(unfinished),
		"of the GPU time":         site.dump(barePod),
		"serving/vllm-1-a":        urgentVision.dump(urgentClass, service("serving", "")),
		"across namespaces":       urgentVision.dump(urgentClass, resourceQuota("vision", "requests.nvidia.com/gpu: 32")),
		"preemptionPolicy: Never": mixed.dump(urgentClass, priorityClass("patient", 50, "Never")),
		"DRA": withSpec("resourceClaims: [{name: nic, resourceClaimTemplateName: nic}], ").dump(`{apiVersion: resource.k8s.io/v1, kind: ResourceClaimTemplate,
 metadata: {name: nic, namespace: vision}, spec: {spec: {devices: {requests: [{name: c, exactly: {deviceClassName: compute-domain-default-channel.nvidia.com}}]}}}}`),
		"kube-system":    strings.ReplaceAll(site.dump(), `"pretrain"`, "kube-system"),
		"research/extra": site.dump(endedJob("research", "", "", "nvidia.com/gpu: 1", 60)),
	} {
		t.Run(named, func(t *testing.T) {
			a := adviseOn(t, dump, "--accept-load", "--policy", "kube-scheduler")
			_, err := os.Stat("advice/kueue")
			if why := a.Recommendation.WithoutKueue; !strings.Contains(why, named) || err == nil || !notice.List(a.Findings).Has(ranking.NoKueue) {
				t.Fatalf("got the refusal %q and the changes %v, want no files and a note that names %s", why, advise.NamesOf(a.Changes), named)
			}

			// A log in place of the dump's jobs hides nothing that the dump has shown.
			write(t, "log.csv", madeUpLog())
			for _, jobs := range []string{"", " --trace log.csv"} {
				if jobs != "" && named == "kube-system" { // only the replayed jobs have their GPU time by namespace
					continue
				}
				_, message := gangplan(t, exitUsage, words("advise dump --accept-load --policy kube-scheduler --set replays=1 --require gang-admission --out forced"+jobs)...)
				if _, err := os.Stat("forced/kueue"); err == nil || !strings.Contains(message, named) {
					t.Errorf("with --require%s, got %q, want the same refusal and no files", jobs, message)
				}
			}
		})
	}
}

func TestAServiceOfAHigherPriorityIsNoReasonAgainstKueue(t *testing.T) {
	expectPromiseKept(t, "advice", adviseOn(t, urgentVision.dump(urgentClass, service("serving", "priority: 1000, ")), "--require", "gang-admission", "--accept-load"))
}

// madeUpLog has the jobs of the plain madeUpSite as a table.
func madeUpLog() string {
	log := "id,submit_seconds,duration_seconds,pods,gpus_per_pod,tenant\n"
	for _, j := range (madeUpSite{}).jobs() {
		log += fmt.Sprintf("%s,%d,%d,%d,%d,%s\n", j.name, 60*j.submit, 60*j.run, j.pods, j.gpus, j.team)
	}
	return log
}

func TestALogBesideADumpKeepsItsPreemptionAndItsStartUp(t *testing.T) {
	site := urgentVision
	site.pull = map[string]int{"vision": 40}
	t.Chdir(t.TempDir())
	writeDump(t, site.dump(urgentClass))
	write(t, "log.csv", madeUpLog())
	f := expectPromiseKept(t, "advice", adviseAgain(t, words("dump --trace log.csv --require gang-admission --accept-load")...))
	if got := f.Queues[0].Preemption.WithinClusterQueue; got != "LowerPriority" || f.WaitForPodsReady.Timeout != file.Duration(80*60e9) || len(f.LocalQueues) != 4 {
		t.Errorf("got the preemption %q, the timeout %s and %+v, want those of the dump alone", got, f.WaitForPodsReady.Timeout, f.LocalQueues)
	}
}

func TestNoNodeGetsAMadeUpZone(t *testing.T) {
	site := madeUpSite{node: func(i int) (labels, spec string) { return fmt.Sprintf(", topology.kubernetes.io/zone: z%d", i%2), "" }}
	t.Chdir(t.TempDir())
	writeDump(t, site.dump(fmt.Sprintf(nodeWithoutGPUs, "")))
	_, message := gangplan(t, exitUsage, words("advise dump --set fabric=h100-ndr --set workload.models=llm --set replays=1 --require locality")...)
	if !strings.Contains(message, "cpu-0 lacks the label topology.kubernetes.io/zone") {
		t.Errorf("got %q, want a refusal that names the node and the label", message)
	}
}

func TestLimitsThatTodaysReplayLacksAreNamed(t *testing.T) {
	scoped := strings.Replace(resourceQuota("vision", "requests.nvidia.com/gpu: 16"), "spec: {", "spec: {scopes: [NotTerminating], ", 1)
	a := adviseOn(t, madeUpSite{}.dump(scoped, resourceQuota("research", "requests.cpu: 64, requests.storage: 1Ti")), "--require", "gang-admission")
	queues, steps := read(t, "advice/kueue/2-queues.yaml"), read(t, "advice/kueue/README.md")
	if got := a.Recommendation.LimitedOnlyUnderKueue; !slices.Equal(got, []string{"research"}) || strings.Contains(queues, "storage") ||
		!strings.Contains(steps, "cannot follow the limit `requests.nvidia.com/gpu`") {
		t.Errorf("got the namespaces %v, want research, no quota of storage, and the scoped limit in the README:\n%s%s", got, queues, steps)
	}
}

func TestALogAloneGetsFilesThatReachNoRealJob(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "log.csv", strings.ReplaceAll(madeUpLog(), ",research", ",default"))

	a := adviseAgain(t, words("log.csv --nodes 6x8 --policy kube-scheduler --require gang-admission")...)
	f := expectPromiseKept(t, "advice", a)
	if len(f.LocalQueues) != 1 || f.LocalQueues[0].Name != "kueue-trial/default" || !notice.List(a.Findings).Has(advise.FirstKueueCode) {
		t.Errorf("got %+v and the findings %v, want only the trial's LocalQueue, and a note that the replay moves every team", f.LocalQueues, a.Findings)
	}

	a = adviseAgain(t, words("log.csv --nodes 6x8 --policy kube-scheduler --require gang-admission --quotas pretrain=32,vision=32,default=16")...)
	if _, err := os.Stat("advice/kueue/2-queues.yaml"); err == nil || !notice.List(a.Findings).Has(advise.FirstKueueCode) || a.After.Undone > 0 {
		t.Errorf("with quotas, got %+v and the findings %v, want no files, a note on that, and no lost job", a.After, a.Findings)
	}
}

func TestLocalityGivesEveryNodeTheLabelOfItsRack(t *testing.T) {
	site := madeUpSite{node: func(i int) (labels, spec string) { return fmt.Sprintf(", example.com/rack: r%d", i%2), "" }}
	dump := site.dump(fmt.Sprintf(nodeWithoutGPUs, ""), endedJob("vision", "", "nodeSelector: {pool: cpu}, ", "cpu: 1", 1))
	a := adviseOn(t, dump, words("--levels rack=example.com/rack --set fabric=h100-roce --set workload.models=llm --require locality")...)
	f := expectPromiseKept(t, "advice", a)
	steps := read(t, "advice/kueue/README.md")
	if !slices.Equal(f.Flavors[0].TopologyLabels, []string{"example.com/rack"}) || !strings.Contains(steps, "kubectl label node/cpu-0 example.com/rack=cpu-0") {
		t.Errorf("got the levels %v, want the rack, and a command that labels the node without GPUs:\n%s", f.Flavors[0].TopologyLabels, steps)
	}
}

func TestNamespacesStayTextAndEditedFilesStay(t *testing.T) {
	dump := strings.NewReplacer(`"vision"`, `"true"`, `"research"`, `"1e3"`, `"pretrain"`, `"shared"`).Replace(madeUpSite{}.dump())
	f := expectPromiseKept(t, "advice", adviseOn(t, dump, "--require", "gang-admission"))
	for _, namespace := range []string{"true", "1e3", "shared"} {
		if !slices.ContainsFunc(f.LocalQueues, func(l file.LocalQueue) bool { return l.Name == namespace+"/default" }) {
			t.Errorf("got %+v, want a LocalQueue in %s", f.LocalQueues, namespace)
		}
	}

	// A new dump replaces the LocalQueues, and the earlier files stay for their undo.
	writeDump(t, madeUpSite{}.dump())
	adviseAgain(t, "dump")
	if _, err := os.Stat("advice/kueue/3-namespaces/true.yaml"); err == nil || !strings.Contains(read(t, "advice/earlier/1/kueue/README.md"), "1e3") {
		t.Error("want the LocalQueues of the first dump only under advice/earlier/1")
	}

	for _, name := range []string{"advice/kueue/2-queues.yaml", "advice/kueue/README.md", "advice/kueue/3-namespaces/vision.yaml"} {
		written := read(t, name)
		write(t, name, "# mine\n"+written)
		if _, message := gangplan(t, exitUsage, words("advise dump --out advice")...); !strings.Contains(message, name) || read(t, name) != "# mine\n"+written {
			t.Errorf("got %q, want the edited %s kept and named", message, name)
		}
		write(t, name, written)
	}
}

func TestAPlanPromisesTheReplayOfItsFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	writeDump(t, madeUpSite{}.dump())
	out, _ := gangplan(t, exitOK, words("plan dump --target p95<=1h --replays 1 --out plan -o json")...)
	var p plan.Plan
	if err := json.Unmarshal([]byte(out), &p); err != nil {
		t.Fatal(err)
	}
	a, err := advise.Read("plan/advice/advice.json")
	if err != nil || !slices.Contains(p.ChangeFiles, "kueue/README.md") {
		t.Fatalf("got the files %v (%v), want the README for Kueue", p.ChangeFiles, err)
	}
	expectPromiseKept(t, "plan/advice", a)
}

func TestMadeUpJobsKeepGangAdmissionAndTopologyApart(t *testing.T) {
	fulltest.Only(t, "it runs the whole demo")
	var out strings.Builder
	if code := execute(t.Context(), []string{"demo", "--replays", "1"}, strings.NewReader(""), &out, &out); code != 0 {
		t.Fatalf("exit code %d:\n%s", code, &out)
	}
	for _, row := range []string{`(?m)^Kueue  .* 1\.[2-9]\d×`, `(?m)^Kueue with topology \* .* 1\.00×`} {
		if !regexp.MustCompile(row).MatchString(out.String()) {
			t.Errorf("no row matches %s in\n%s", row, &out)
		}
	}
}

func TestATopologyOfHostsSaysWhatItAssumesAboutRacks(t *testing.T) {
	fulltest.Only(t, "it runs several searches")
	const advise = "advise ../../../internal/study/steps/testdata/calm.csv --nodes 3x11x8 --policy per-pod --replays 1 -o table --require "
	for flags, want := range map[string]bool{
		"gang-admission --forbid locality --set uplinks=16:1": true,
		"gang-admission --forbid locality":                    false,
		"locality --set uplinks=16:1":                         false,
	} {
		var out strings.Builder
		code := execute(t.Context(), strings.Fields(advise+flags), strings.NewReader(""), &out, &out)
		if got := strings.Contains(out.String(), "Kueue fills equal nodes"); code != 0 || got != want {
			t.Errorf("--require %s: exit code %d, and the note is there: %t, want %t\n%s", flags, code, got, want, &out)
		}
	}
}
