package quotagap

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func resolved(t *testing.T, fields string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+fields))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, "")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// raised has the GPUs of one limit.
type raised struct {
	Name      string
	Today, To float64
}

// A foundGap is what a test compares of a Gap. Its zero value stands for none.
type foundGap struct {
	Quota, Usable float64
	Raised        []raised
}

func TestGap(t *testing.T) {
	const (
		fourNodes = "cluster: {synthetic: {hosts: 4, gpus: 8}}\n"
		kueue     = "policies: [gang]\n"
		twoTeams  = "queues: [{name: a, quota: {gpu: 12}}, {name: b, quota: {gpu: 4}}]\n"
		oneTeam   = "queues: [{name: a, quota: {gpu: 16}}]\n"
		inCohort  = "queues: [{name: a, quota: {gpu: 12}, cohort: c}, {name: b, quota: {gpu: 4}, cohort: c}]\n"
		taint     = "taints: [{key: team, effect: NoSchedule}]"
		tolerates = ", tolerations: [{key: team, operator: Exists}]"
	)
	job := func(id, queue, more string) string {
		return fmt.Sprintf("{id: %s, queue: %s, gpus: 4, duration: 1h%s}", id, queue, more)
	}
	unlimited := func(queue string) string { return "queues: [{name: " + queue + ", unlimited: true}]\n" }
	jobsOfA := "workload: {jobs: [" + job("x", "a", "") + "]}\n"
	jobsOfBoth := "workload: {jobs: [" + job("x", "a", "") + ", " + job("y", "b", "") + "]}\n"
	lastNodeWith := func(fields string) string {
		return "cluster: {levels: [host], nodes: [{name: n0, gpus: 8, gpuModel: a100}, {name: n1, gpus: 8, gpuModel: a100}, " +
			"{name: n2, gpus: 8, gpuModel: a100}, {name: n3, " + fields + "}]}\n"
	}
	tainted := lastNodeWith("gpus: 8, gpuModel: a100, " + taint)
	withH100 := lastNodeWith("gpus: 8, gpuModel: h100")
	inferred := "facts: [{code: inferred-quotas, value: 'a=12,b=4'}]\n"

	const namesH100 = ", gpuModels: [h100]"
	ofType := func(limits, ofJob string) string {
		return "cluster: {synthetic: {hosts: 4, gpus: 8, gpuModel: h100}}\npolicies: [slurm]\nslurm: {accounts: [{name: lab, grpTRES: " + limits + "}]}\n" +
			"workload: {jobs: [{id: x, tenant: lab, gpus: 4, duration: 1h" + ofJob + "}]}\n"
	}

	bothRaised := foundGap{16, 32, []raised{{"a", 12, 24}, {"b", 4, 8}}}
	threeNodes := foundGap{16, 24, []raised{{"a", 16, 24}}}
	for name, c := range map[string]struct {
		fields string
		want   foundGap
	}{
		"in proportion":  {fourNodes + kueue + twoTeams + jobsOfBoth, bothRaised},
		"backfill":       {fourNodes + "policies: [backfill]\n" + twoTeams + jobsOfBoth, bothRaised},
		"volcano":        {fourNodes + "policies: [volcano]\n" + twoTeams + jobsOfBoth, bothRaised},
		"yunikorn":       {fourNodes + "policies: [yunikorn]\n" + twoTeams + jobsOfBoth, bothRaised},
		"ResourceQuotas": {fourNodes + "policies: [per-pod]\nresourceQuotas: true\n" + twoTeams + jobsOfBoth, bothRaised},
		"Kueue's cohort": {fourNodes + kueue + inCohort + jobsOfBoth, bothRaised},

		"covered":                   {fourNodes + kueue + "queues: [{name: a, quota: {gpu: 32}}]\n" + jobsOfA, foundGap{}},
		"no quotas":                 {fourNodes + kueue + "workload: {jobs: [{id: x, gpus: 4, duration: 1h}]}\n", foundGap{}},
		"ignored quotas":            {fourNodes + "policies: [per-pod]\n" + twoTeams + jobsOfBoth, foundGap{}},
		"borrowing outside Kueue":   {fourNodes + "policies: [volcano]\n" + inCohort + jobsOfBoth, foundGap{}},
		"a queue without a quota":   {fourNodes + kueue + "queues: [{name: a, quota: {gpu: 16}}, {name: b, unlimited: true}]\n" + jobsOfBoth, foundGap{}},
		"the cohort has the rest":   {fourNodes + kueue + inCohort + "cohorts: [{name: c, quota: {gpu: 16}}]\n" + jobsOfBoth, foundGap{}},
		"a quiet team has the rest": {fourNodes + kueue + "queues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]\n" + jobsOfA, foundGap{}},

		"a quiet team keeps its share": {fourNodes + kueue + twoTeams + "scale: {raiseQuotas: 3}\n" + jobsOfA, foundGap{16, 32, []raised{{"a", 12, 28}}}},
		"one team of a large cluster":  {fourNodes + kueue + "queues: [{name: a, quota: {gpu: 6}}]\n" + jobsOfA, foundGap{6, 32, []raised{{"a", 6, 12}}}},
		"inferred quotas":              {fourNodes + kueue + twoTeams + inferred + jobsOfBoth, foundGap{16, 32, nil}},
		"fixed quotas":                 {fourNodes + kueue + twoTeams + "scale: {quotas: fixed}\n" + jobsOfBoth, foundGap{16, 32, nil}},
		"a ResourceQuota beside them":  {fourNodes + kueue + twoTeams + "seen: {gpuResourceQuota: true}\n" + jobsOfBoth, foundGap{16, 32, nil}},
		"a resized cluster":            {fourNodes + kueue + oneTeam + "scale: {cluster: 2, quotas: proportional}\n" + jobsOfA, foundGap{32, 64, nil}},

		"a tainted node":    {tainted + kueue + oneTeam + jobsOfA, threeNodes},
		"one job tolerates": {tainted + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", "") + ", " + job("y", "a", tolerates) + "]}\n", threeNodes},
		"all jobs tolerate": {tainted + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", tolerates) + "]}\n", foundGap{16, 32, []raised{{"a", 16, 32}}}},
		"a sliced node": {lastNodeWith("gpus: 4, gpuModel: a100, resources: {nvidia.com/mig-3g.20gb: 8}, gpuShares: {nvidia.com/mig-3g.20gb: 0.5}") +
			kueue + oneTeam + jobsOfA, threeNodes},
		"a reserved node": {fourNodes + kueue + oneTeam + "events: [{at: 0s, do: reserve, nodes: host-3, tenant: a}]\n" + jobsOfA, threeNodes},
		"a spare":         {"cluster: {synthetic: {hosts: 3, gpus: 8}}\nspares: 1\n" + kueue + oneTeam + jobsOfA, threeNodes},
		"another model":   {withH100 + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", ", gpuModels: [a100]") + "]}\n", threeNodes},
		"teams with different nodes": {withH100 + kueue + twoTeams + "workload: {jobs: [" + job("x", "a", ", gpuModels: [a100]") + ", " + job("y", "b", "") + "]}\n",
			foundGap{16, 32, nil}},
		"each flavor by itself": {withH100 + kueue + jobsOfA + "flavors: [{name: old, gpuModels: [a100]}, {name: new, gpuModels: [h100]}]\n" +
			"queues: [{name: a, resourceGroups: [{flavors: [{name: old, quota: {gpu: 16}}, {name: new, quota: {gpu: 8}}]}]}]\n",
			foundGap{16, 24, []raised{{"a/old", 16, 24}}}},

		"a quiet team keeps what it deserves": {fourNodes + unlimited("a") + jobsOfA +
			"policies: [{name: volcano, queues: [{name: a, capability: {gpu: 16}}, {name: b, deserved: {gpu: 8}}]}]\n", foundGap{24, 32, []raised{{"a", 16, 24}}}},
		"a quiet team keeps its guarantee": {fourNodes + unlimited("a") + jobsOfA + "policies: [{name: yunikorn, queues: [{name: root, queues: [" +
			"{name: a, resources: {max: {gpu: 16}}}, {name: b, resources: {guaranteed: {gpu: 8}}}]}]}]\n", foundGap{24, 32, []raised{{"root.a", 16, 24}}}},
		"a guarantee below a limit": {fourNodes + unlimited("root.a.b") + "workload: {jobs: [" + job("x", "root.a.b", "") + "]}\n" + "policies: [{name: yunikorn, queues: [{name: root, queues: [" +
			"{name: a, resources: {max: {gpu: 16}}, queues: [{name: b, resources: {guaranteed: {gpu: 8}}}]}]}]}]\n", foundGap{16, 32, []raised{{"root.a", 16, 32}}}},

		"an account below another": {fourNodes + "policies: [slurm]\nworkload: {jobs: [{id: x, tenant: kid, gpus: 4, duration: 1h}]}\n" +
			"slurm: {accounts: [{name: lab, grpTRES: {gpu: 24}}, {name: kid, parent: lab, grpTRES: {gpu: 16}}]}\n",
			foundGap{16, 32, []raised{{"lab", 24, 32}, {"kid", 16, 32}}}},
		"a limit on a GPU type":        {ofType("{gpuTypes: {h100: 16}}", namesH100), foundGap{16, 32, []raised{{"lab/h100", 16, 32}}}},
		"a job without that type":      {ofType("{gpuTypes: {h100: 16}}", ""), foundGap{}},
		"a type without nodes":         {ofType("{gpuTypes: {a100: 16}}", namesH100), foundGap{}},
		"a type within a limit on all": {ofType("{gpu: 24, gpuTypes: {h100: 16}}", namesH100), foundGap{16, 32, []raised{{"lab", 24, 32}, {"lab/h100", 16, 32}}}},
		"an account without a limit": {fourNodes + "policies: [slurm]\nworkload: {jobs: [{id: x, tenant: free, gpus: 4, duration: 1h}]}\n" +
			"slurm: {accounts: [{name: lab, grpTRES: {gpu: 16}}, {name: free}]}\n", foundGap{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := resolved(t, c.fields)

			var got foundGap
			if gap := Of(s); gap != nil {
				got = foundGap{Quota: gap.QuotaGPUs, Usable: gap.UsableGPUs}
				for _, raise := range gap.Raises {
					gpus := raise.Amounts[0]
					got.Raised = append(got.Raised, raised{raise.Name, inGPUs(gpus.Today), inGPUs(gpus.To)})
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("gap (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyARaiseBeyondTheDoubleFollowsATarget(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 4, gpus: 8}}\npolicies: [gang]\nworkload: {jobs: [{id: x, gpus: 4, duration: 1h}]}\n"
	for fields, want := range map[string]bool{
		"queues: [{name: a, quota: {gpu: 15}}]":                           true,
		"queues: [{name: a, quota: {gpu: 16}}]":                           false,
		"queues: [{name: a, quota: {gpu: 8}}]\nscale: {raiseQuotas: 1.5}": false,
		"queues: [{name: a, quota: {gpu: 8}}]\nscale: {quotas: fixed}":    false,
	} {
		if got := Of(resolved(t, site+fields)).FollowsTarget(); got != want {
			t.Errorf("%s: follows a target = %t, want %t", fields, got, want)
		}
	}
}

func TestQuotasRiseBelowYuniKornsDefaultRoot(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 4, gpus: 8}}
queues: [{name: a, quota: {gpu: 16}}]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`
	for queues, want := range map[string]Kind{"root": OfQueue, "root, root.a(max.gpu=16)": OfEntry} {
		gap := Of(resolved(t, site+"policies: [{name: yunikorn, queues: '"+queues+"'}]"))
		if gap == nil || gap.Raises == nil || gap.Amounts()[0].Kind != want {
			t.Errorf("with the queues %s, the gap is %+v, want a raise of the kind %v", queues, gap, want)
		}
	}
}

func TestARaiseNamesTheQuotaWithItsServices(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 3, gpus: 8}}
policies: [gang]
facts: [{code: service-quota, field: a, value: "8"}]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`
	gap := Of(resolved(t, site+"queues: [{name: a, quota: {gpu: 16}}]"))
	if a := gap.Amounts()[0]; a.Today != 24_000 || a.To != 32_000 {
		t.Errorf("the real quota rises from %d to %d milli-GPU, want 24000 to 32000", a.Today, a.To)
	}
	if diff := cmp.Diff([]string{"queues[0].quota.gpu", "24"}, gap.Pairs()); diff != "" {
		t.Errorf("the simulated quota (-want +got):\n%s", diff)
	}

	inCohort := Of(resolved(t, site+"queues: [{name: a, quota: {gpu: 16}, cohort: c}]"))
	if diff := cmp.Diff(gap.Pairs(), inCohort.Pairs()); diff != "" {
		t.Errorf("the quota in a cohort (-alone +in the cohort):\n%s", diff)
	}
}

func TestARaiseAddsTheServicesOnlyToTheirOwnFlavor(t *testing.T) {
	gap := Of(resolved(t, `cluster:
  nodes:
  - {name: h0, gpus: 8, labels: {kind: h}}
  - {name: h1, gpus: 8, labels: {kind: h}}
  - {name: l0, gpus: 8, labels: {kind: l}}
  - {name: l1, gpus: 8, labels: {kind: l}}
flavors: [{name: h, nodeLabels: {kind: h}}, {name: l, nodeLabels: {kind: l}}]
queues: [{name: a, resourceGroups: [{flavors: [{name: h, quota: {gpu: 8}}, {name: l, quota: {gpu: 8}}]}]}]
policies: [gang]
facts: [{code: service-quota, field: a in the flavor l, value: "8"}]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`))
	got := map[string][2]int64{}
	for _, a := range gap.Amounts() {
		got[a.Flavor] = [2]int64{a.Today, a.To}
	}
	if diff := cmp.Diff(map[string][2]int64{"h": {8_000, 16_000}, "l": {16_000, 24_000}}, got); diff != "" {
		t.Errorf("the real milli-GPU before and after, by flavor (-want +got):\n%s", diff)
	}
}

func TestAQuotaThatServicesShareStaysInVolcanosHierarchy(t *testing.T) {
	gap := Of(resolved(t, `cluster: {synthetic: {hosts: 6, gpus: 8}}
policies: [{name: volcano, tiers: "priority, gang; predicates, capacity(enableHierarchy=true)", queues: "a(capability.gpu=16)"}]
queues: [{name: a, unlimited: true}]
facts: [{code: service-quota, field: a, value: "8"}]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`))
	if gap.Stays != HaveServices {
		t.Errorf("the quota stays because %q, want %q", gap.Stays, HaveServices)
	}
}

func TestAQuotaThatAServiceFillsRisesAsTheClusterHasIt(t *testing.T) {
	site := func(freeOnOne int, facts string) *scenario.Scenario {
		return resolved(t, fmt.Sprintf(`cluster:
  nodes:
  - {name: a0, gpus: 0, labels: {pool: one}}
  - {name: a1, gpus: %[1]d, labels: {pool: one}}
  - {name: a2, gpus: %[1]d, labels: {pool: one}}
  - {name: b0, gpus: 8, labels: {pool: two}}
flavors: [{name: one, nodeLabels: {pool: one}}, {name: two, nodeLabels: {pool: two}}]
queues: [{name: a, resourceGroups: [{flavors: [{name: one, quota: {gpu: 0}}, {name: two, quota: {gpu: 8}}]}]}]
policies: [gang]
facts: [%s]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`, freeOnOne, facts))
	}
	const service = `{code: service-quota, field: a in the flavor one, value: "8"}`

	gap := Of(site(8, service))
	if gap == nil || len(gap.Amounts()) != 1 {
		t.Fatalf("gap = %+v, want one raise", gap)
	}
	if a := gap.Amounts()[0]; a.Today != 8_000 || a.To != 16_000 || gap.WidestFactor != 3 {
		t.Errorf("the quota rises from %d to %d milli-GPU, at most %g times; want 8000 to 16000, at most 3 times", a.Today, a.To, gap.WidestFactor)
	}
	if diff := cmp.Diff([]string{"queues[0].resourceGroups[0].flavors[0].quota.gpu", "8"}, gap.Pairs()); diff != "" {
		t.Errorf("the simulated quota (-want +got):\n%s", diff)
	}

	for name, s := range map[string]*scenario.Scenario{"the real quota is 0": site(8, ""), "services fill the nodes": site(0, service)} {
		if gap := Of(s); gap != nil {
			t.Errorf("%s: gap = %+v, want none", name, gap)
		}
	}
}

func TestTheOnlyQuotaRisesAlthoughAServiceFillsIt(t *testing.T) {
	gap := Of(resolved(t, `cluster: {synthetic: {hosts: 2, gpus: 8}}
policies: [gang]
queues: [{name: a, quota: {gpu: 0}}]
facts: [{code: service-quota, field: a, value: "16"}]
workload: {jobs: [{id: j, queue: a, gpus: 4, duration: 1h}]}
`))
	if gap == nil || len(gap.Amounts()) != 1 || gap.Amounts()[0].To != 32_000 {
		t.Errorf("gap = %+v, want a raise to 32 GPUs", gap)
	}
}
