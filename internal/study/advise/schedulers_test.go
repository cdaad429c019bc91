package advise

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	slurmimport "github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// A trialSite is a scenario with its first policy, on which candidates are tried without a search.
type trialSite struct {
	*Question
	today *levers.Setup
}

func siteOf(f *file.File, dir string) trialSite {
	q := Of(&study.Evaluator{Base: f, Dir: dir})
	given, _, err := q.evaluator.Resolve(nil)
	if err != nil {
		panic(err)
	}
	return trialSite{q, must(new(levers.Setup).With(q.resolve, levers.OnlyPolicy(&given.Policies[0])))}
}

// importSite imports a dump of Slurm if it has nodes.txt, and otherwise one of Kubernetes.
func importSite(t *testing.T, files map[string]string) trialSite {
	dump, dir := t.TempDir(), t.TempDir()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dump, name), []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if files["nodes.txt"] != "" {
		must(must(must(slurmimport.Read(dump)).Start(dir, 0)).Save(staging.Import))
	} else {
		must(must(kubernetes.New(must(kubernetes.Read(dump)), "")).Save(dir))
	}
	return siteOf(must(file.Load(filepath.Join(dir, "scenario.yaml"))), dir)
}

// A siteChange is a candidate with what its lines must say, and with the same change made to the dump.
type siteChange struct {
	name        string
	says, omits []string
	replace     []string // pairs of old and new text
}

// checkChanges requires that an import of the changed dump gives the advised scenario.
func checkChanges(t *testing.T, files map[string]string, lines string, changes []siteChange) {
	t.Helper()
	before := importSite(t, files)
	for _, c := range changes {
		st, err := before.apply(c.name, before.today)
		if st == nil {
			t.Fatalf("%s does not apply: %v", c.name, err)
		}
		text := string((&Answer{advised: st.to, edits: st.edits}).schedulerFile(lines))
		for _, part := range c.says {
			if !strings.Contains(text, part) {
				t.Errorf("%s: no %q in\n%s", c.name, part, text)
			}
		}
		for _, part := range c.omits {
			if strings.Contains(text, part) {
				t.Errorf("%s: %q in\n%s", c.name, part, text)
			}
		}
		changed := maps.Clone(files)
		for name := range changed {
			changed[name] = strings.NewReplacer(c.replace...).Replace(changed[name])
		}
		describe := func(s *levers.Setup) string {
			return fmt.Sprintln(s.Policy().Declaration.Complete(s.Policy().Params)) + file.Block(new(file.Or(s.File.Slurm, file.Slurm{})))
		}
		if got, want := describe(st.to), describe(importSite(t, changed).today); got != want {
			t.Errorf("%s: the advised scenario has\n%sand the changed cluster\n%s", c.name, got, want)
		}
	}
}

func wantRefusal(t *testing.T, s trialSite, name, reason string) {
	t.Helper()
	_, err := s.apply(name, s.today)
	if why, refused := errors.AsType[levers.Refusal](err); !refused || !strings.Contains(string(why), reason) {
		t.Errorf("%s: %v, want a refusal with %q", name, err, reason)
	}
}

const twoNodes = `
- {apiVersion: v1, kind: Node, metadata: {name: n1}, status: {allocatable: {cpu: 128, memory: 1Ti, nvidia.com/gpu: 8}}}
- {apiVersion: v1, kind: Node, metadata: {name: n2}, status: {allocatable: {cpu: 128, memory: 1Ti, nvidia.com/gpu: 8}}}
`

func volcanoDump(actions, sharing string) map[string]string {
	const queue = "- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: %s}, spec: {capability: {%s}}}\n"
	return map[string]string{
		"objects.yaml": twoNodes + fmt.Sprintf(queue, "root", "nvidia.com/gpu: 16") +
			fmt.Sprintf(queue, "vision", "rdma/hca: 2, cpu: 1500m, nvidia.com/gpu: 8") +
			fmt.Sprintf(queue, "speech", "memory: 64Gi") + fmt.Sprintf(queue, "no-gpus", "nvidia.com/gpu: 0"),
		"volcano-scheduler.conf.yaml": "actions: " + actions + `
tiers:
- plugins: [{name: priority}, {name: sla}]
- plugins: [{name: ` + sharing + `, enableQueueOrder: false}, {name: predicates}, {name: nodeorder}, {name: binpack, arguments: {binpack.weight: 1, binpack.cpu: 3}}]
`}
}

func TestVolcanoKeepsItsOtherSettings(t *testing.T) {
	uncap := []string{", cpu: 1500m, nvidia.com/gpu: 8", "", "memory: 64Gi", ""}
	checkChanges(t, volcanoDump("enqueue, allocate, backfill, shuffle", "proportion"), levers.VolcanoFile, []siteChange{
		{name: "packing", says: []string{volcanoFiles.old}, omits: []string{"binpack.weight"},
			replace: []string{"weight: 1,", "weight: 10, binpack.resources: nvidia.com/gpu, binpack.resources.nvidia.com/gpu: 5,"}},
		{name: "gang-admission",
			replace: []string{"{name: sla}", "{name: sla}, {name: gang, enablePreemptable: false}"}},
		{name: "strategy", replace: []string{"proportion", "capacity"}},
		{name: "borrowing", omits: []string{" root", "no-gpus", "rdma"}, replace: uncap, says: []string{
			"\nkubectl patch --type merge --patch '{\"spec\":{\"capability\":{\"cpu\":null,\"nvidia.com/gpu\":null}}}' -- queues.scheduling.volcano.sh vision\n",
			`{"cpu":"1500m","nvidia.com/gpu":"8"}`, `{"memory":"64Gi"}`, "Before the undo", "kubectl get podgroups"}},
		{name: "reclaim", replace: append(uncap, "backfill", "reclaim, backfill"), says: []string{"Take care: Volcano can evict"}},
	})
	wantRefusal(t, importSite(t, volcanoDump("enqueue, allocate, gangpreempt", "capacity")), "reclaim", "gangpreempt")
	wantRefusal(t, importSite(t, volcanoDump("enqueue, allocate", "drf")), "reclaim", "neither")
	wantRefusal(t, importSite(t, volcanoDump("allocate, reclaim", "proportion")), "strategy", "spec.deserved")
	wantRefusal(t, importSite(t, volcanoDump("allocate", "capacity")), "reclaim", "spec.deserved")
}

func TestYuniKornKeepsItsOtherSettings(t *testing.T) {
	dump := map[string]string{"nodes.yaml": twoNodes, "queues.yaml": `partitions:
- name: default
  preemption: {enabled: false}
  nodesortpolicy: {type: fair, resourceweights: {vcore: 2}}
  queues:
  - name: root
    queues:
    - {name: vision, resources: {guaranteed: {nvidia.com/gpu: 8}, max: {rdma/hca: 2, vcore: 1500m, nvidia.com/gpu: 8}}}
    - {name: speech, properties: {preemption.policy: disabled}}
    - {name: fenced, properties: {preemption.policy: fence}, queues: [{name: a}]}
    - {name: banned, properties: {preemption.policy: disabled}, queues: [{name: b, properties: {preemption.policy: fence}}]}
    - {name: no-gpus, resources: {max: {vcore: 8, nvidia.com/gpu: 0}}}
`}
	uncap := []string{", vcore: 1500m, nvidia.com/gpu: 8", ""}
	checkChanges(t, dump, levers.YuniKornFile, []siteChange{
		{name: "packing",
			replace: []string{"type: fair", "type: binpacking", "vcore: 2", "vcore: 2, nvidia.com/gpu: 10"}},
		{name: "borrowing", omits: []string{"no-gpus", "rdma"}, replace: uncap,
			says: []string{"Before the undo"}},
		{name: "reclaim",
			replace: append(uncap, "enabled: false", "enabled: true")},
	})
	site := importSite(t, dump)
	restart := &Answer{advised: site.today, edits: []*levers.Edit{levers.LookUp("strategy", "yunikorn").Edit(site.today)}}
	if text := string(restart.schedulerFile(levers.YuniKornFile)); strings.Count(text, "each restart YuniKorn") != 2 {
		t.Errorf("the change and its undo must both warn:\n%s", text)
	}
	fair := parse(t, twoQueues+"policies: [{name: yunikorn, style: none, queues: 'root.a(application.sort.policy=fair)'}]\n"+listed+pairs("p", 1, 0))
	wantRefusal(t, siteOf(fair, ""), "gang-admission", "sorts fair")
}

func slurmDump(config string) map[string]string {
	return map[string]string{"nodes.txt": "NodeName=g1 CPUTot=64 RealMemory=512000 Gres=gpu:8 State=IDLE\n",
		"config.txt": "Configuration data as of 2026-03-03T00:00:00\nClusterName = falcon\n" + config,
		"qos.txt":    "Name|Priority|GrpTRES\nnormal|0|gres/gpu=6,node=3\n",
		"assoc.txt": `Cluster|Account|ParentName|User|Share|GrpTRES
falcon|root|||1|gres/gpu=7
falcon|vision|root||1|cpu=32,gres/gpu=4
falcon|cpus|root||1|gres/gpu=0
`,
		"sacct.txt": `JobID|User|Account|State|Submit|Start|End|Timelimit|AllocTRES
1|a|vision|COMPLETED|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-02T09:00:00|3-00:00:00|cpu=8,gres/gpu=4,node=1
2|b|root|COMPLETED|2026-03-02T08:00:00|2026-03-02T09:00:00|2026-03-02T10:00:00|3-00:00:00|cpu=8,gres/gpu=4,node=1
`}
}

func TestSlurmKeepsItsOtherSettings(t *testing.T) {
	const multifactor = "PriorityType = priority/multifactor\nPriorityWeightAge = 7\nPriorityWeightFairShare = 0\n"
	checkChanges(t, slurmDump(multifactor+"SchedulerParameters = bf_continue,BF_WINDOW=60,defer\n"), levers.SlurmFile, []siteChange{
		{name: "backfill-window", replace: []string{"BF_WINDOW=60,defer", "defer,bf_window=4320"},
			says: []string{"\nSchedulerParameters=bf_continue,defer,bf_window=4320\n", "#   SchedulerParameters=bf_continue,BF_WINDOW=60,defer\n"}},
		{name: "fair-share", replace: []string{"FairShare = 0", "FairShare = 10000"}, omits: []string{"PriorityType", "WeightAge"},
			says: []string{"\nPriorityWeightFairshare=10000\n", "#   PriorityWeightFairshare=0\n"}},
		{name: "borrowing", replace: []string{"cpu=32,gres/gpu=4", "cpu=32", "gres/gpu=6,", ""}, omits: []string{"root", "cpus"},
			says: []string{"\nsacctmgr -i modify account name=vision cluster=falcon set GrpTRES=gres/gpu=-1\n",
				"#   sacctmgr -i modify qos name=normal set GrpTRES=gres/gpu=6\n"}},
	})
	checkChanges(t, slurmDump("PriorityType = priority/basic\nSchedulerType = sched/backfill\nSchedulerParameters = bf_interval=-1,defer\n"), levers.SlurmFile, []siteChange{
		{name: "strategy", replace: []string{"bf_interval=-1,", ""}, says: []string{"\nSchedulerParameters=defer\n"}, omits: []string{"SchedulerType"}},
		{name: "fair-share", replace: []string{"priority/basic", "priority/multifactor\nPriorityWeightFairShare = 10000"},
			says: []string{"#   PriorityType=priority/basic\n", "would begin to apply"}},
	})
	withoutAccounts := slurmDump("AccountingStorageType = accounting_storage/none\n")
	delete(withoutAccounts, "assoc.txt")
	wantRefusal(t, importSite(t, withoutAccounts), "fair-share", "slurmdbd")
}

func TestSlurmUserLimits(t *testing.T) {
	// The user a asks for 8 H100 in two jobs at once, and once for a minute of the QOS debug.
	dump := slurmDump("PreemptType = preempt/qos\n")
	dump["nodes.txt"] = "NodeName=g1 CPUTot=64 RealMemory=512000 Gres=gpu:h100:8 State=IDLE\n"
	dump["qos.txt"] = "Name|Priority|MaxTRESPU|MaxJobsPU|GrpTRES\nnormal|0|cpu=16,gres/gpu=4,gres/gpu:h100=5,mem=1G|1|gres/gpu:h100=7\ndebug|0|gres/gpu=1||\n"
	dump["sacct.txt"] = `JobID|User|Account|QOS|State|Submit|Start|End|AllocTRES
1|a|vision|normal|COMPLETED|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-02T09:00:00|cpu=8,gres/gpu:h100=4,mem=1G,node=1
2|a|vision|normal|COMPLETED|2026-03-02T08:00:00|2026-03-02T09:00:00|2026-03-02T10:00:00|cpu=8,gres/gpu:h100=4,mem=1G,node=1
3|a|vision|debug|COMPLETED|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-02T08:01:00|cpu=1,gres/gpu=2,node=1
`
	checkChanges(t, dump, levers.SlurmFile, []siteChange{
		{name: "user-limits", replace: []string{"gres/gpu=4,gres/gpu:h100=5,mem=1G|1", "gres/gpu=8,gres/gpu:h100=10,mem=2G|2"}, omits: []string{"debug", "cpu="},
			says: []string{"\nsacctmgr -i modify qos name=normal set MaxJobsPerUser=2 MaxTRESPerUser=mem=2048,gres/gpu=8,gres/gpu:h100=10\n",
				"#   sacctmgr -i modify qos name=normal set MaxJobsPerUser=1 MaxTRESPerUser=mem=1024,gres/gpu=4,gres/gpu:h100=5\n"}},
		{name: "borrowing", replace: []string{"cpu=32,gres/gpu=4", "cpu=32", "|gres/gpu:h100=7", "|"},
			says: []string{"\nsacctmgr -i modify qos name=normal set GrpTRES=gres/gpu:h100=-1\n"}},
	})
	site := importSite(t, dump)
	if risks := levers.LookUp("user-limits", "slurm").Edit(site.today).Risks; len(risks) != 1 || risks[0].Kind != levers.Evicts {
		t.Errorf("under preemption the risks are %v", risks)
	}
	dump["qos.txt"] = "Name|Priority|MaxTRESPU|MaxJobsPU\nnormal|0|gres/gpu=8|2\n"
	if e := levers.LookUp("user-limits", "slurm").Edit(importSite(t, dump).today); e != nil {
		t.Errorf("limits that no user reaches change: %v", e.Sets)
	}
}

// wantOnlyWords requires that every candidate has an undo, and no line that a shell or a scheduler would take.
func wantOnlyWords(t *testing.T, s trialSite, lines string) {
	t.Helper()
	for _, name := range levers.Names() {
		st, _ := s.apply(name, s.today)
		if st == nil {
			continue
		}
		text := string((&Answer{advised: st.to, edits: st.edits}).schedulerFile(lines))
		if strings.Count(text, "# To undo") != len(st.edits) {
			t.Errorf("%s lacks an undo:\n%s", name, text)
		}
		for line := range strings.Lines(text) {
			if line != "\n" && !strings.HasPrefix(line, "#") || strings.Contains(line, "kubectl ") || strings.Contains(line, "sacctmgr -i") {
				t.Errorf("%s of %s has the line %q", name, s.today.Policy().Name, line)
			}
		}
	}
}

func TestWithoutAnImportThereAreOnlyWords(t *testing.T) {
	const fields = `cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
fabric: h100-ndr
queues: [{name: a, quota: {gpu: 8}}, {name: "b; reboot", quota: {gpu: 8}}]
slurm: {accounts: [{name: "x,y", grpTRES: {gpu: 8}}, {name: y, grpTRES: {gpu: 8}}]}
workload: {jobs: [{id: a, queue: a, tenant: x, gpus: 8, duration: 1h, requestedTime: 3d}, {id: b, queue: a, tenant: y, gpus: 8, duration: 1h}]}
`
	for policy, lines := range map[string]string{"volcano": levers.VolcanoFile, "yunikorn": levers.YuniKornFile, "backfill": levers.SlurmFile, "slurm": levers.SlurmFile} {
		wantOnlyWords(t, siteOf(parse(t, fields+"policies: ["+policy+"]"), ""), lines)
	}
	anonymous := slurmDump("")
	for name := range anonymous {
		anonymous[name] = strings.ReplaceAll(anonymous[name], "falcon", "cluster-000001")
	}
	wantOnlyWords(t, importSite(t, anonymous), levers.SlurmFile)
	including := slurmDump("")
	including["config.txt"] = "ClusterName=falcon\nInclude more.conf\nNodeName=g2 CPUs=64 RealMemory=512000 Gres=gpu:8\n"
	wantOnlyWords(t, importSite(t, including), levers.SlurmFile)
}

// The quotas add up to two of the four nodes, also in a cohort. Without limits all four jobs run at once.
func TestRemovedLimitsLeaveNoCap(t *testing.T) {
	const jobs = "cluster: {synthetic: {hosts: 4, gpus: 8}}\n" + listed + "  - {id: j, queue: a, count: 4, gpus: 8, duration: 1h}\n"
	for _, policy := range []string{"backfill", "volcano", "yunikorn"} {
		for _, cohort := range []string{"", ", cohort: c"} {
			f := parse(t, jobs+fmt.Sprintf("queues: [{name: a, quota: {gpu: 8}%s}, {name: b, quota: {gpu: 8}%[1]s}]", cohort))
			a := find(t, ask(f, "", policy))
			want(t, a, Change, "borrowing")
			if !near(a.After.JobDelay, 0) {
				t.Errorf("%s%s: the jobs still wait %v hours", policy, cohort, a.After.JobDelay)
			}
		}
	}
}

func TestYuniKornReclaimsForQueuesFromQuotas(t *testing.T) {
	f := parse(t, twoQueues+listed+`  - {id: a, queue: a, count: 4, gpus: 8, duration: 10h}
  - {id: b, queue: b, submit: 1h, gpus: 8, duration: 1h}`)
	q := ask(f, "", "yunikorn")
	a := must(find(t, q).With(t.Context(), q, "reclaim"))
	last := a.Changes[len(a.Changes)-1]
	if last.Name != "reclaim" || len(last.Risks) != 1 || last.Risks[0].Kind != levers.Evicts {
		t.Errorf("the last change is %+v, want reclaim with its risk", last)
	}
}
