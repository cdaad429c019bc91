package size

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

const growing = "scale: {quotas: proportional}\n"

// No number of nodes helps, as the quota of a written scenario does not grow with them.
func TestRaisedQuotasMeetATargetThatNoSizeDoes(t *testing.T) {
	a, f := sizeLog(t, 2, daily(2, "4,8,a"), "queues: [{name: a, quota: {gpu: 8}}]\n", "p95<=1m")
	if !f.raisesFirst() || label(f.Answer) != "2" || !a.AllMet() {
		t.Errorf("choice = %+v, met = %t and all met = %t, want today's nodes with the raise", f.Choice, f.Met, a.AllMet())
	}
}

func TestRaisedQuotasComeBeforeAPurchase(t *testing.T) {
	const queues = "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n" + growing
	covering := []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 16}, {Queue: "b", Today: 8, GPUs: 16}}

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
		if rows := a.rows(f); !rows[1].Advised || rows[1].Nodes != want.nodes {
			t.Errorf("rows = %+v, want the choice after today's", rows)
		}
	}
}

func TestALargeRaiseGoesOnlyAsFarAsTheTargetNeeds(t *testing.T) {
	// The queue has a quota of some nodes among 16, and needs some at once.
	for _, c := range []struct {
		quota, needs int
		want         float64
	}{
		{2, 3, 24},
		{2, 7, 56},
		{8, 9, 128}, // that is only the double
	} {
		queues := fmt.Sprintf("policies: [gang]\nqueues: [{name: a, quota: {gpu: %d}}]\n", 8*c.quota)
		_, f := sizeLog(t, 16, daily(c.needs, "8,8,a"), queues+growing, "p95<=1m")
		want := []quotagap.RaisedQuota{{Queue: "a", Today: float64(8 * c.quota), GPUs: c.want}}
		if f.Choice.point.Nodes() != 16 || !slices.Equal(f.Choice.CoveringQuotas, want) {
			t.Errorf("%+v: choice = %d nodes with %v, want today's with %v", c, f.Choice.point.Nodes(), f.Choice.CoveringQuotas, want)
		}
	}
}

func TestARaiseThatCannotMeetTheTargetEndsWhereTheJobsUseNoMore(t *testing.T) {
	for needs, want := range map[int]float64{3: 24, 5: 32} {
		_, f := sizeLog(t, 4, daily(needs, "4,8,a"), "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}]\n"+growing, "utilisation>=0.99")
		if got := quotagap.RaisedGPUQuotas(f.gap); got[0].GPUs != want {
			t.Errorf("%d jobs at once: raise = %v, want %g GPUs", needs, got, want)
		}
	}
}

func TestAPurchaseSaysInWhichOrderVolcanoGrows(t *testing.T) {
	const site = "policies: [{name: volcano, tiers: [{plugins: [gang, predicates, {name: capacity, enableHierarchy: true}]}], " +
		"queues: [{name: a, capability: {gpu: 16}}]}]\nqueues: [{name: a, quota: {gpu: 16}}]\n" + growing
	for release, want := range map[string]bool{"1.13": true, "1.14": false} {
		_, f := sizeLog(t, 2, daily(3, "4,8,a"), site+"seen: {volcanoRelease: '"+release+"'}\n", "p95<=1m")
		if got := f.Notes.Has(QuotasMayHalt); got != want {
			t.Errorf("release %s: notes = %v, want that on a halt: %t", release, f.Notes, want)
		}
	}
}

func TestAGapThatIsNotRaisedIsACaveat(t *testing.T) {
	_, f := sizeLog(t, 4, daily(2, "4,8,a"), "queues: [{name: a, quota: {gpu: 8}}]\nseen: {gpuResourceQuota: true}\n"+growing, "p95<=1m")
	if f.raisesFirst() || !f.Notes.Has(ShortQuotas) {
		t.Errorf("choice = %+v and notes = %v, want a purchase with the caveat", f.Choice, f.Notes)
	}
}

func TestASizeOfALogSaysWhatTheLogCannotShow(t *testing.T) {
	_, f := sizeLog(t, 2, daily(3, "4,8,a"), "", "p95<=1m")
	if !f.Notes.Has(notice.FitsLoggedJobs) || !f.Notes.Has(notice.NoRecord) {
		t.Errorf("notes = %v, want those on a busier month and on the missing waits", f.Notes)
	}
}

func TestOnlyASiteWithLimitsIsToldToRaiseThem(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 1, gpus: 8}}
scale: {quotas: proportional}
`
	const jobs = "\nworkload: {jobs: [{id: j, tenant: a, count: 2, gpus: 8, duration: 1h}]}"
	for limits, want := range map[string]string{
		"policies: [gang]": "",
		"policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}]":               answer.RaiseInProportion,
		"policies: [slurm]\nslurm: {accounts: [{name: a}]}":                    "",
		"policies: [slurm]\nslurm: {accounts: [{name: a, grpTRES: {gpu: 8}}]}": answer.RaiseInProportion,
	} {
		f, _, _ := choiceOf(t, site+limits+jobs, "max<=1m")
		if got := f.Choice.QuotaSentence(); got != want {
			t.Errorf("%s: sentence = %q, want %q", limits, got, want)
		}
	}
}
