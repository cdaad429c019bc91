package size

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
)

// A foundGap is what a test compares of a QuotaGap. Its zero value stands for none.
type foundGap struct {
	Quota, Usable float64
	Raised        []RaisedQuota
}

func TestQuotaGap(t *testing.T) {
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

	bothRaised := foundGap{16, 32, []RaisedQuota{{"a", 12, 24}, {"b", 4, 8}}}
	threeNodes := foundGap{16, 24, []RaisedQuota{{"a", 16, 24}}}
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

		"a quiet team keeps its share": {fourNodes + kueue + twoTeams + jobsOfA, foundGap{16, 32, []RaisedQuota{{"a", 12, 28}}}},
		"one team of a large cluster":  {fourNodes + kueue + "queues: [{name: a, quota: {gpu: 15}}]\n" + jobsOfA, foundGap{15, 32, nil}},
		"inferred quotas":              {fourNodes + kueue + twoTeams + inferred + jobsOfBoth, foundGap{16, 32, nil}},
		"fixed quotas":                 {fourNodes + kueue + twoTeams + "scale: {quotas: fixed}\n" + jobsOfBoth, foundGap{16, 32, nil}},
		"a ResourceQuota beside them":  {fourNodes + kueue + twoTeams + "seen: {gpuResourceQuota: true}\n" + jobsOfBoth, foundGap{16, 32, nil}},
		"a resized cluster":            {fourNodes + kueue + oneTeam + "scale: {cluster: 2, quotas: proportional}\n" + jobsOfA, foundGap{32, 64, nil}},

		"a tainted node":    {tainted + kueue + oneTeam + jobsOfA, threeNodes},
		"one job tolerates": {tainted + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", "") + ", " + job("y", "a", tolerates) + "]}\n", threeNodes},
		"all jobs tolerate": {tainted + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", tolerates) + "]}\n", foundGap{16, 32, []RaisedQuota{{"a", 16, 32}}}},
		"a sliced node": {lastNodeWith("gpus: 4, gpuModel: a100, resources: {nvidia.com/mig-3g.20gb: 8}, gpuShares: {nvidia.com/mig-3g.20gb: 0.5}") +
			kueue + oneTeam + jobsOfA, threeNodes},
		"a reserved node": {fourNodes + kueue + oneTeam + "events: [{at: 0s, do: reserve, nodes: host-3, tenant: a}]\n" + jobsOfA, threeNodes},
		"a spare":         {"cluster: {synthetic: {hosts: 3, gpus: 8}}\nspares: 1\n" + kueue + oneTeam + jobsOfA, threeNodes},
		"another model":   {withH100 + kueue + oneTeam + "workload: {jobs: [" + job("x", "a", ", gpuModels: [a100]") + "]}\n", threeNodes},
		"teams with different nodes": {withH100 + kueue + twoTeams + "workload: {jobs: [" + job("x", "a", ", gpuModels: [a100]") + ", " + job("y", "b", "") + "]}\n",
			foundGap{16, 32, nil}},
		"each flavor by itself": {withH100 + kueue + jobsOfA + "flavors: [{name: old, gpuModels: [a100]}, {name: new, gpuModels: [h100]}]\n" +
			"queues: [{name: a, resourceGroups: [{flavors: [{name: old, quota: {gpu: 16}}, {name: new, quota: {gpu: 8}}]}]}]\n",
			foundGap{16, 24, []RaisedQuota{{"a/old", 16, 24}}}},

		"a quiet team keeps what it deserves": {fourNodes + unlimited("a") + jobsOfA +
			"policies: [{name: volcano, queues: [{name: a, capability: {gpu: 16}}, {name: b, deserved: {gpu: 8}}]}]\n", foundGap{24, 32, []RaisedQuota{{"a", 16, 24}}}},
		"a quiet team keeps its guarantee": {fourNodes + unlimited("a") + jobsOfA + "policies: [{name: yunikorn, queues: [{name: root, queues: [" +
			"{name: a, resources: {max: {gpu: 16}}}, {name: b, resources: {guaranteed: {gpu: 8}}}]}]}]\n", foundGap{24, 32, []RaisedQuota{{"root.a", 16, 24}}}},
		"a guarantee below a limit": {fourNodes + unlimited("root.a.b") + "workload: {jobs: [" + job("x", "root.a.b", "") + "]}\n" + "policies: [{name: yunikorn, queues: [{name: root, queues: [" +
			"{name: a, resources: {max: {gpu: 16}}, queues: [{name: b, resources: {guaranteed: {gpu: 8}}}]}]}]}]\n", foundGap{16, 32, []RaisedQuota{{"root.a", 16, 32}}}},

		"the topmost account": {fourNodes + "policies: [slurm]\nworkload: {jobs: [{id: x, tenant: kid, gpus: 4, duration: 1h}]}\n" +
			"slurm: {accounts: [{name: lab, grpTRES: {gpu: 16}}, {name: kid, parent: lab, grpTRES: {gpu: 8}}]}\n", foundGap{16, 32, []RaisedQuota{{"lab", 16, 32}}}},
		"a limit on a GPU type":        {ofType("{gpuTypes: {h100: 16}}", namesH100), foundGap{16, 32, []RaisedQuota{{"lab/h100", 16, 32}}}},
		"a job without that type":      {ofType("{gpuTypes: {h100: 16}}", ""), foundGap{}},
		"a type without nodes":         {ofType("{gpuTypes: {a100: 16}}", namesH100), foundGap{}},
		"a type within a limit on all": {ofType("{gpu: 24, gpuTypes: {h100: 8}}", namesH100), foundGap{24, 32, []RaisedQuota{{"lab", 24, 32}}}},
		"an account without a limit": {fourNodes + "policies: [slurm]\nworkload: {jobs: [{id: x, tenant: free, gpus: 4, duration: 1h}]}\n" +
			"slurm: {accounts: [{name: lab, grpTRES: {gpu: 16}}, {name: free}]}\n", foundGap{}},
	} {
		t.Run(name, func(t *testing.T) {
			s, _, err := (&study.Evaluator{Base: parse(t, c.fields)}).Resolve(nil)
			if err != nil {
				t.Fatal(err)
			}

			var got foundGap
			if gap := QuotaGapOf(s); gap != nil {
				got = foundGap{Quota: gap.QuotaGPUs, Usable: gap.UsableGPUs}
				for _, raise := range gap.Raises {
					got.Raised = append(got.Raised, raise.RaisedQuota)
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("gap (-want +got):\n%s", diff)
			}
		})
	}
}

const growing = "scale: {quotas: proportional}\n"

// No number of nodes helps, as the quota of a written scenario does not grow with them.
func TestRaisedQuotasMeetATargetThatNoSizeDoes(t *testing.T) {
	a, f := sizeLog(t, 2, daily(2, "4,8,a"), "queues: [{name: a, quota: {gpu: 8}}]\n", "p95<=1m")
	if !f.raisesFirst() || f.Met || !a.AllMet() {
		t.Errorf("choice = %+v, met = %t and all met = %t, want only the raise to meet the target", f.Choice, f.Met, a.AllMet())
	}
}

func TestRaisedQuotasComeBeforeAPurchase(t *testing.T) {
	const queues = "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n" + growing
	covering := []RaisedQuota{{"a", 8, 16}, {"b", 8, 16}}

	// Each of two queues has one of four nodes as its quota, and needs some nodes at once.
	for needs, want := range map[int]struct{ nodes, otherwise int }{2: {4, 8}, 3: {6, 12}} {
		a, f := sizeLog(t, 4, daily(needs, "4,8,a")+daily(needs, "4,8,b"), queues, "p95<=1m")
		if got := f.Choice.point.Nodes(); got != want.nodes || !slices.Equal(f.Choice.CoveringQuotas, covering) {
			t.Errorf("choice = %d nodes with %v, want %d with %v", got, f.Choice.CoveringQuotas, want.nodes, covering)
		}
		if got := f.sufficient.Nodes(); got != want.otherwise {
			t.Errorf("nodes without the raise = %d, want %d", got, want.otherwise)
		}
		if !slices.Contains(a.Opening.Premises, metrics.GPUsAreNotKept) || f.Notes.Has(ShortQuotas) {
			t.Errorf("premises = %q and notes = %v, want the premise in place of the caveat", a.Opening.Premises, f.Notes)
		}
		if table := a.valueTable(f); table.Rows[1][1] != raisedRow {
			t.Errorf("rows = %q, want the choice after today's", table.Rows)
		}
	}
}

func TestAGapThatIsNotRaisedIsACaveat(t *testing.T) {
	// The quota is a quarter of the cluster.
	_, f := sizeLog(t, 4, daily(2, "4,8,a"), "queues: [{name: a, quota: {gpu: 8}}]\n"+growing, "p95<=1m")
	if f.raisesFirst() || !f.Notes.Has(ShortQuotas) {
		t.Errorf("choice = %+v and notes = %v, want a purchase with the caveat", f.Choice, f.Notes)
	}
}

func TestARaiseMustShortenTheWaits(t *testing.T) {
	const hour = 3600
	today := metrics.Delays{WorkSeconds: hour, JobSeconds: hour, UndoneGPUHours: 8}
	for after, want := range map[metrics.Delays]bool{
		{WorkSeconds: hour / 2, JobSeconds: hour / 2, UndoneGPUHours: 8}:   true,
		{WorkSeconds: 2 * hour, JobSeconds: 2 * hour}:                      true,
		{WorkSeconds: hour - 30, JobSeconds: hour - 30, UndoneGPUHours: 8}: false,
		{WorkSeconds: 2 * hour, JobSeconds: 2 * hour, UndoneGPUHours: 8}:   false,
		{UndoneGPUHours: 16}: false,
	} {
		if got := RaiseHelps(today, after); got != want {
			t.Errorf("RaiseHelps(%+v) = %t, want %t", after, got, want)
		}
	}
}

func TestASizeOfALogSaysWhatTheLogCannotShow(t *testing.T) {
	_, f := sizeLog(t, 2, daily(3, "4,8,a"), "", "p95<=1m")
	if !f.Notes.Has(notice.FitsLoggedJobs) || !f.Notes.Has(notice.NoRecord) {
		t.Errorf("notes = %v, want those on a busier month and on the missing waits", f.Notes)
	}
}
