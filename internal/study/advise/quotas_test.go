package advise

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// The only queue has one of two nodes as its quota.
const halfQuota = "cluster: {synthetic: {hosts: 2, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 8}}]\nresourceQuotas: true\n"

func TestEverySchedulerGetsQuotasThatCoverTheCluster(t *testing.T) {
	files := map[string]string{"per-pod": levers.ResourceQuotaFile, "gang": levers.KueueFile, "volcano": levers.VolcanoFile, "yunikorn": levers.YuniKornFile,
		"backfill": levers.SlurmFile, "slurm": levers.SlurmFile}
	for policy, name := range files {
		a := find(t, ask(parse(t, halfQuota+listed+pairs("p", 10, 0)), "", policy))
		want(t, a, Change, metrics.QuotasChange)
		if !near(a.After.JobDelay, 0) || !slices.Contains(a.Recommendation.SitePremises(), metrics.GPUsAreNotKept) {
			t.Errorf("%s: job delay = %v hours and premises = %q, want none and that on the GPUs", policy, a.After.JobDelay, a.Recommendation.SitePremises())
		}
		if text := string(a.schedulerFile(name)); !strings.Contains(text, "16") || !strings.Contains(text, "undo") {
			t.Errorf("%s: %s lacks the new quota or its undo:\n%s", policy, name, text)
		}
	}
}

func TestACapabilityNearAllGPUsCanHaltVolcano(t *testing.T) {
	for _, c := range []struct {
		plugin, release string
		want            bool
	}{{"{name: capacity, enableHierarchy: true}", "''", true}, {"{name: capacity, enableHierarchy: true}", "'1.13'", true},
		{"{name: capacity, enableHierarchy: true}", "'1.14'", false}, {"capacity", "'1.13'", false}} {
		site := fmt.Sprintf("seen: {volcanoRelease: %s}\npolicies: [{name: volcano, tiers: [{plugins: [gang, predicates, %s]}]}]\n", c.release, c.plugin)
		const quota = "cluster: {synthetic: {hosts: 8, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 40}}]\n"
		risks := siteOf(parse(t, quota+site+listed+pairs("p", 10, 0)), "").raised(t).edits[0].Risks
		if got := slices.ContainsFunc(risks, func(r levers.Risk) bool { return r.Kind == levers.Halts }); got != c.want {
			t.Errorf("%+v: risks = %v", c, risks)
		}
	}
}

// Before 1.13, a parent without a capability has none of the GPUs, and its closed child keeps its own.
func TestBorrowingThatWouldHaltVolcanoIsRefused(t *testing.T) {
	const policy = "policies: [{name: volcano, tiers: [{plugins: [gang, predicates, {name: capacity, enableHierarchy: true}]}], queues: [" +
		"{name: org, capability: {gpu: 12}}, {name: a, parent: org, capability: {gpu: 8}}, {name: b, parent: org, capability: {gpu: 4}, state: Closed}]}]\n"
	for release, want := range map[string]bool{"1.12": true, "1.13": false, "1.14": false} {
		s := siteOf(parse(t, twoQueues+policy+"seen: {volcanoRelease: '"+release+"'}\n"+listed+pairs("p", 1, 0)), "")
		st, err := s.apply("borrowing", s.today)
		if _, isRefused := errors.AsType[levers.Refusal](err); isRefused != want || (st == nil) != want {
			t.Errorf("release %s: step = %v with the error %v, want a refusal: %t", release, st, err, want)
		}
	}
}

func TestBorrowingThatRemovesTheLimitsHasThePremiseOfRaisedQuotas(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n"
	for _, c := range []struct {
		policy string
		hosts  int
		want   bool
	}{{"slurm", 3, true}, {"volcano", 3, true}, {"gang", 3, false}, {"slurm", 2, false}} {
		site := fmt.Sprintf("cluster: {synthetic: {hosts: %d, gpus: 8}}\npolicies: [%s]\n", c.hosts, c.policy)
		today := choiceOn(t, ask(parse(t, site+queues+listed+pairs("p", 10, 0)), "", c.policy)).search.today.Scenario
		if premises := SitePremises([]string{"borrowing"}, today); slices.Contains(premises, metrics.GPUsAreNotKept) != c.want {
			t.Errorf("%+v: premises = %q", c, premises)
		}
	}
}

// The jobs wait for the quota of CPUs, so more GPUs would only be given away.
func TestQuotasThatDoNotHelpAloneAreNoCandidate(t *testing.T) {
	const fields = "cluster: {synthetic: {hosts: 2, gpus: 8, cpu: 64}}\nqueues: [{name: a, quota: {gpu: 8, cpu: 8}}]\n" + listed +
		"  - {id: j, queue: a, count: 4, pods: 1, gpusPerPod: 1, cpuPerPod: 8, duration: 1h}\n"
	q := ask(parse(t, fields), "", "gang")
	a := find(t, q)
	if quotagap.Of(a.advised.Scenario) == nil || a.Extension(q, metrics.QuotasChange) != nil {
		t.Errorf("extension = %+v, want none although the quotas have a gap", a.Extension(q, metrics.QuotasChange))
	}
}

func TestOtherSizesGetTodaysRaisedQuotas(t *testing.T) {
	f := parse(t, halfQuota+"scale: {quotas: proportional}\npolicies: [gang]\n"+listed+pairs("p", 10, 0))
	c := choiceOn(t, ask(f, "", "gang"))

	doubled := siteOf(must(f.With(must(file.Set("test", "scale.cluster", "2")))), "")
	changed := must(c.On(doubled.today.Scenario))
	if gap := quotagap.Of(changed); gap != nil {
		t.Errorf("gap on twice the nodes = %+v, want none", gap)
	}

	named := must(With(t.Context(), doubled.today.Scenario, []string{metrics.QuotasChange}))
	if gap := quotagap.Of(named); gap != nil {
		t.Errorf("gap on twice the nodes with --changes quotas = %+v, want none", gap)
	}
}

func TestTheFlagChangesRepeatsTheFactorOfARaise(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 8, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 8}}]\npolicies: [gang]\n"
	today := siteOf(parse(t, site+listed+pairs("p", 10, 0)), "").today.Scenario
	for factor, want := range map[float64]float64{0: 16, 3: 24} {
		flag := ChangesFlag(&metrics.Recommendation{Changes: []string{metrics.QuotasChange}, RaiseQuotas: factor})
		if got := quotagap.Of(must(With(t.Context(), today, []string{flag}))).QuotaGPUs; got != want {
			t.Errorf("--changes %s: the quota has %g GPUs, want %g", flag, got, want)
		}
	}
	for _, bad := range []string{"quotas=", "quotas=1", "quotas=NaN", "packing=2"} {
		if _, err := With(t.Context(), today, []string{bad}); err == nil {
			t.Errorf("--changes %s: no error", bad)
		}
	}
}

// raised returns the answer that raises the quotas of a site after some other changes.
func (s trialSite) raised(t *testing.T, others ...string) *Answer {
	t.Helper()
	s.today.QuotaGap = quotagap.Of(s.today.Scenario)
	a := &Answer{advised: s.today}
	for _, name := range append(others, metrics.QuotasChange) {
		st, err := s.apply(name, a.advised)
		if st == nil {
			t.Fatalf("%s does not apply: %v", name, err)
		}
		a.advised, a.edits = st.to, append(a.edits, st.edits...)
	}
	return a
}

func wantIn(t *testing.T, text []byte, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(string(text), part) {
			t.Errorf("no %q in\n%s", part, text)
		}
	}
}

// kueueWithGap has two quotas of 8 on 24 GPUs. The queue a lists its GPUs after its CPUs.
func kueueWithGap(t *testing.T) trialSite {
	const groups = "{coveredResources: [cpu, nvidia.com/gpu], flavors: [{name: gpu, resources: [{name: cpu, nominalQuota: 999}, " + gpuQuota + "]}]}"
	imported := importSite(t, map[string]string{"cluster.yaml": site{groups: groups}.manifests()})
	jobs := "{jobs: [{id: x, queue: a, gpus: 8, duration: 1h}, {id: y, queue: b, gpus: 8, duration: 1h}]}"
	f := must(imported.evaluator.Base.With(must(file.Set("test", "workload", jobs)), must(file.Set("test", "policies", "[gang]"))))
	return siteOf(f, imported.evaluator.Dir)
}

func TestKueuesScriptRaisesTheQuotas(t *testing.T) {
	const quotaOfA = `{"op":"add","path":"/spec/resourceGroups/0/flavors/0/resources/1/nominalQuota","value":"%d"}`
	a := kueueWithGap(t).raised(t, "borrowing")
	wantIn(t, a.schedulerFile(levers.KueueFile), fmt.Sprintf(quotaOfA, 12), "/spec/cohortName")
	wantIn(t, a.schedulerFile(levers.KueueUndoFile), fmt.Sprintf(quotaOfA, 8))
	wantIn(t, a.schedulerFile(componentFile), "op: replace", "/resources/1/nominalQuota")
}

func TestAnImportRecordsAResourceQuotaOnGPUsBesideKueue(t *testing.T) {
	for hard, want := range map[string]bool{"requests.nvidia.com/gpu: 8": true, "cpu: 8": false} {
		quota := "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: serving}, spec: {hard: {" + hard + "}}}"
		imported := importSite(t, map[string]string{"cluster.yaml": site{}.manifests(), "quota.yaml": quota})
		if got := imported.evaluator.Base.Seen.GPUResourceQuota; got != want {
			t.Errorf("%s: GPUResourceQuota = %t, want %t", hard, got, want)
		}
	}
}

func TestAnOlderImportKeepsTheScriptOfItsOtherChanges(t *testing.T) {
	imported := kueueWithGap(t)
	older := must(imported.evaluator.Base.With(must(file.Set("test", "seen.clusterQueues[0].resourceGroups[0].flavors[0].gpuPosition", "null"))))
	if older.Fingerprint() != imported.evaluator.Base.Fingerprint() {
		t.Error("the position changes the fingerprint, so a stored sweep could not be resumed")
	}

	a := siteOf(older, imported.evaluator.Dir).raised(t, "borrowing")
	wantIn(t, a.schedulerFile(levers.KueueFile), `"cohortName":"shared"`, "The script does not raise the quotas")
}

func TestTheDumpsOfOtherSchedulersGetCommands(t *testing.T) {
	withJobs := func(imported trialSite, queue string) trialSite {
		jobs := must(file.Set("test", "workload", "{jobs: [{id: x, queue: "+queue+", gpus: 8, duration: 1h}]}"))
		return siteOf(must(imported.evaluator.Base.With(jobs)), imported.evaluator.Dir)
	}

	dump := volcanoDump("allocate", "proportion")
	dump["objects.yaml"] = strings.Replace(dump["objects.yaml"], "cpu: 1500m, ", "", 1)
	volcano := withJobs(importSite(t, dump), "vision").raised(t)
	wantIn(t, volcano.schedulerFile(levers.VolcanoFile), `'{"spec":{"capability":{"nvidia.com/gpu":"16"}}}' -- queues.scheduling.volcano.sh vision`,
		`#   kubectl patch --type merge --patch '{"spec":{"capability":{"nvidia.com/gpu":"8"}}}'`)
	if quotagap.Of(volcano.advised.Scenario) != nil {
		t.Error("the advised scenario of Volcano still has a gap")
	}

	const queues = "partitions: [{name: default, queues: [{name: root, queues: [{name: lab, resources: {max: {nvidia.com/gpu: 8}}, queues: [{name: a}]}]}]}]\n"
	yunikorn := withJobs(importSite(t, map[string]string{"objects.yaml": twoNodes, "queues.yaml": queues}), "lab.a").raised(t)
	wantIn(t, yunikorn.schedulerFile(yunikornFiles.advised), "nvidia.com/gpu: 16")
	if quotagap.Of(yunikorn.advised.Scenario) != nil {
		t.Error("the advised scenario of YuniKorn still has a gap")
	}

	// The limit of the QOS overrides that of the account root.
	slurm := importSite(t, slurmDump("")).raised(t)
	wantIn(t, slurm.schedulerFile(levers.SlurmFile), "\nsacctmgr -i modify qos name=normal set GrpTRES=gres/gpu=8\n",
		"#   sacctmgr -i modify qos name=normal set GrpTRES=gres/gpu=6\n")
}

func TestALimitOnAGPUTypeIsRaisedByItsName(t *testing.T) {
	const fields = `cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: h100}}
policies: [slurm]
slurm: {accounts: [{name: lab, grpTRES: {gpuTypes: {h100: 8}}}], seen: {clusterName: falcon}}
workload: {jobs: [{id: x, tenant: lab, gpus: 8, duration: 1h, gpuModels: [h100]}]}
`
	a := siteOf(parse(t, fields), "").raised(t)
	wantIn(t, a.schedulerFile(levers.SlurmFile), "\nsacctmgr -i modify account name=lab cluster=falcon set GrpTRES=gres/gpu:h100=16\n",
		"#   sacctmgr -i modify account name=lab cluster=falcon set GrpTRES=gres/gpu:h100=8\n")
	if gap := quotagap.Of(a.advised.Scenario); gap != nil {
		t.Errorf("gap after the raise = %+v, want none", gap)
	}
}

func TestARaisedQOSChangesOtherClustersToo(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 2, gpus: 8}}\npolicies: [slurm]\nworkload: {jobs: [{id: x, tenant: lab, qos: normal, gpus: 8, duration: 1h}]}\n"
	for limits, want := range map[string]string{
		"{accounts: [{name: lab}], qos: [{name: normal, grpTRES: {gpu: 8}}]}": "A QOS belongs to every cluster of the accounting database, so their limits change too.",
		"{accounts: [{name: lab, grpTRES: {gpu: 8}}], qos: [{name: normal}]}": "",
	} {
		if got := siteOf(parse(t, site+"slurm: "+limits), "").raised(t).edits[0].Caveat; got != want {
			t.Errorf("%s: caveat = %q, want %q", limits, got, want)
		}
	}
}

func TestAdviceOnAQuotaOfANamespaceNamesItsAnnotation(t *testing.T) {
	const queues = "partitions: [{name: default, placementrules: [{name: tag, value: namespace, create: true}], queues: [{name: root}]}]\n"
	const namespace = `
--- {apiVersion: v1, kind: Namespace, metadata: {name: lab, annotations: {yunikorn.apache.org/namespace.quota: '{"nvidia.com/gpu": "8"}'}}}`
	imported := importSite(t, map[string]string{"objects.yaml": twoNodes + namespace, "queues.yaml": queues})
	jobs := must(file.Set("test", "workload", "{jobs: [{id: x, queue: lab, gpus: 8, duration: 1h}]}"))
	a := siteOf(must(imported.evaluator.Base.With(jobs)), imported.evaluator.Dir).raised(t)

	wantIn(t, a.schedulerFile(levers.YuniKornFile), `namespace.quota of the namespace "lab", set {"nvidia.com/gpu":"16"}`)
	if text := a.schedulerFile(yunikornFiles.advised); text != nil {
		t.Errorf("queues.yaml is rewritten as %s", text)
	}
}
