package size

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/holds"
)

// On five nodes, one wide job runs beside the small ones. On six to eight, both run at once and shut those out.
func TestNoHeadroomIsNamedBeyondTheEndOfItsSearch(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [backfill]
workload:
  jobs:
  - {id: first, gpus: 24, duration: 10h}
  - {id: second, gpus: 24, duration: 10h, submit: 1m}
  - {id: small, count: 60, submit: 1h, submitEvery: 5m, gpus: 16, duration: 4m}`)
	q := askOf(t, f, []string{"nodes=3..20"}, "wait.p95_seconds<=30m")
	q.Headroom = 0.2

	_, result := findAnswer(t, q)
	if label(result.Answer) != "5" || result.Recommended != nil || !result.Notes.Has(NoHeadroom) || result.Purchase.margin.missed != 8 {
		t.Errorf("answer = %v, with headroom = %v and the notes %v, want 5, none and one on 8 nodes", result.Answer, result.Recommended, result.Notes)
	}
	if ruling := result.ruling(q); ruling.NodesWithHeadroom != nil || result.Needed().Nodes() != 5 {
		t.Errorf("decision = %+v, want 5 nodes without headroom", ruling)
	}
}

// sizeTwoQueues has some jobs of one node at once each day in queue a, and one in queue b. Further jobs come at those peaks.
func sizeTwoQueues(t *testing.T, nodes, jobsOfA int, site string, headroom float64) *PolicyResult {
	t.Helper()
	site = "policies: [gang]\nscale: {quotas: proportional, samePeaks: true}\n" + site
	_, f := sizeLog(t, nodes, daily(jobsOfA, "8,8,a")+daily(1, "8,8,b"), site, "p95<=1m", func(q *Question) { q.Headroom = headroom })
	return f
}

func TestTheHeadroomHoldsInABusierMonth(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	quotas := func(a, b int) string {
		return fmt.Sprintf("queues: [{name: a, quota: {gpu: %d}}, {name: b, quota: {gpu: %d}}]", 8*a, 8*b)
	}
	for name, c := range map[string]struct {
		nodes    int
		site     string
		headroom float64
		want     int // 0 for none
		raised   []string
	}{
		// The jobs need 11 nodes, and a fifth more are 14.
		"one pool":                     {20, "queues: [{name: a, unlimited: true}, {name: b, unlimited: true}]", 0.2, 14, nil},
		"quotas with room":             {20, quotas(16, 4), 0.2, 14, nil},
		"a queue at its quota":         {14, quotas(10, 4), 0.2, 16, []string{"a"}},
		"half as much again":           {14, quotas(10, 4), 0.5, 19, []string{"a"}},
		"no headroom":                  {14, quotas(10, 4), 0, 11, nil},
		"owned GPUs without any quota": {15, quotas(10, 4), 0.2, 0, nil},
	} {
		f := sizeTwoQueues(t, c.nodes, 10, c.site, c.headroom)
		got := 0
		if nodes := f.ruling(&Question{}).NodesWithHeadroom; nodes != nil {
			got = *nodes
		}
		var raised []string
		for _, quota := range f.Purchase.Quotas {
			raised = append(raised, quota.Queue)
		}
		if f.Purchase.margin.canRaise != (c.want == 0) {
			t.Errorf("%s: margin = %+v, want higher quotas only in place of a size", name, f.Purchase.margin)
		}
		if got != c.want || !slices.Equal(raised, c.raised) || f.Choice.point.Nodes() != c.nodes {
			t.Errorf("%s: %d nodes, and with headroom %d for %v; want today's, and %d for %v", name, f.Choice.point.Nodes(), got, raised, c.want, c.raised)
		}
	}
}

func TestABusierMonthHasMoreOfEachTenantsDemand(t *testing.T) {
	f := parse(t, evenJobs+"scale: {demand: 2, tenantDemand: {a: 5}}")
	got := strings.Join(holds.MoreDemand(f, 1.2, false), " ")
	if !strings.Contains(got, "scale.demand 2.4") || !strings.Contains(got, "a: 6") {
		t.Errorf("pairs = %q, want 2.4 for all and 6 for a", got)
	}
}

// Each day has ten jobs at once, and a busier month has more than twelve on some days.
func TestTheHeadroomOfAnOfferHoldsInABusierMonth(t *testing.T) {
	const site = "policies: [gang]\nscale: {samePeaks: true}\nprices: {nodeHour: {default: 10}}\noffers: [{name: o, gpus: 8, nodeHour: 1}]\n"
	a, f := sizeLog(t, 8, daily(10, "8,8,a"), site, "max<=1m", func(q *Question) { q.Headroom, q.ForPlan = 0.2, true })
	o := a.Outlook()
	if !f.buysOffer() || o.Needed != 10 || o.WithHeadroom <= 12 || o.WithHeadroom > 16 {
		t.Errorf("%d nodes, and with headroom %+v; want 10 with an offer, and 13 to 16", o.Needed, o.OwnedWithHeadroom)
	}
}
