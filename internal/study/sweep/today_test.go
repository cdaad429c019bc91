package sweep

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

func TestOneRowIsTodaysIfTheSchedulerIsAssumed(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("policy", "gang", "backfill"), axisOn("nodes", "8", "12")}, func(map[string]string) float64 { return 1 })
	s.Today = &Today{Policy: "backfill", Source: scenario.Assumed, At: []int{-1, 0}}
	r := s.Review(s.AllCells())
	if rows := lists.Filter(r.Setups, r.isTodaysRow); len(rows) != 1 || rows[0].Cells[0].Policy != "backfill" {
		t.Errorf("%d rows are today's, want that of backfill alone", len(rows))
	}
	wantInBrief(t, strings.Join(answer.Texts(briefing{r}.assumedClauses()), "; "), "your cluster runs backfill today")
}

func TestAGuessedSchedulerIsNotTodaysIfTheLogMatchesAnother(t *testing.T) {
	for matched, isTodays := range map[string]bool{"backfill": true, "Kueue": false} {
		s := madeUpSweep([]Axis{axisOn("policy", "gang", "backfill"), axisOn("nodes", "8", "12")}, oneHour)
		s.Today = &Today{Policy: "backfill", Source: scenario.Assumed, At: []int{-1, 0}, Check: &metrics.LogCheck{Match: "good", Scheduler: matched}}
		r := reviewOf(s)
		if hasRow, clauses := slices.ContainsFunc(r.Setups, r.isTodaysRow), (briefing{r}).assumedScheduler(); hasRow != isTodays || (clauses != nil) != isTodays {
			t.Errorf("with a match under %s: a row is today's = %v, and assumed = %v", matched, hasRow, clauses)
		}
	}
}

func TestExpectedWaitsAreScaledFromTheListedPolicyThatMatchesTheLog(t *testing.T) {
	for name, c := range map[string]struct {
		source       scenario.Evidence
		other, match string
		want         string
	}{
		"a listed policy matches":   {scenario.Assumed, "per-pod", "fair", "gang"},
		"none matches":              {scenario.Assumed, "per-pod", metrics.PoorMatch, "backfill"},
		"the assumed one is listed": {scenario.Assumed, "backfill", "good", "backfill"},
		"today's is known":          {scenario.Stated, "per-pod", "good", "backfill"},
	} {
		s := &Sweep{
			Cells: []Cell{{Policy: c.other}, {Policy: "gang"}},
			Today: &Today{Policy: "backfill", Source: c.source, Check: &metrics.LogCheck{Match: c.match, Scheduler: "Kueue"}},
		}
		if got := s.RecordedPolicy(); got != c.want {
			t.Errorf("%s: baseline = %s, want %s", name, got, c.want)
		}
	}
}

func TestAFactorOfOneForATenantIsToday(t *testing.T) {
	const site = `workload: {jobs: [{id: j, count: 4, submitEvery: 1h, gpus: 8, duration: 1h, tenant: a}]}`
	s := storedSweep(t, fmt.Sprintf(twoRacks, site), "scale.tenantDemand.a=2,1")
	if want := []int{-1, 1}; !slices.Equal(s.Today.At, want) {
		t.Errorf("today is at %v, want %v", s.Today.At, want)
	}
}
