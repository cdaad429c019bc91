package size

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
)

func TestALifetimeHasBothEnds(t *testing.T) {
	l, err := LifetimeOf(8, func(months float64) Demand { return Demand{Factor: math.Pow(1.1, months)} }, func(d Demand, samePeaks bool) (bool, error) {
		factor := d.Factor
		return factor < 1.2 || !samePeaks && factor < 1.7, nil
	})
	if got := l.OfTarget(Growth{Rate: 0.1}); err != nil || !strings.HasSuffix(got, "miss the target from month 6, or month 2 if the new jobs come at today's peaks.") {
		t.Error(got, err)
	}
}

func TestAddedDemandIsRunAtThePeaks(t *testing.T) {
	var rows string
	for day := range 20 {
		rows += strings.Repeat(fmt.Sprintf("%d,0.01,8,a\n", 24*day+day*day%23), 4)
	}
	_, f := sizeLog(t, 2, rows, "scale: {demand: 2}", "p90<=1s")
	_, atPeaks := sizeLog(t, 2, rows, "scale: {demand: 2, samePeaks: true}", "p90<=1s")
	if got, want := nodesUnder(f, OtherPeaks), atPeaks.sufficient.Nodes(); got != want || !f.Notes.Has(OtherPeaks) {
		t.Errorf("nodes at the peaks = %d, want %d", got, want)
	}
	if _, f := sizeLog(t, 2, rows, "scale: {demand: 2}", "p90<=1h"); f.Notes.Has(OtherPeaks) {
		t.Errorf("the peaks change nothing: %q", f.Sentences)
	}
}

func TestABriefFollowsTheGrowthOfThePurchase(t *testing.T) {
	a, _ := sizeLog(t, 2, daily(4, "4,8,a"), "", "p95<=1m", func(q *Question) { q.Growth.Rate = 0.5 })
	if got := fmt.Sprint(a.brief().Also); strings.Contains(got, "from month 0") || !strings.Contains(got, "50% more demand each month, 4 nodes") {
		t.Error(got)
	}
}

func TestOnlyTheSearchOfAPlanLeavesOutUnreadLifetimes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for forPlan, want := range map[bool]int{false: 2, true: 0} {
		var asked *Question
		sizeLog(t, 2, daily(12, "1,8,a"), "record: {waits: {p95: 5h}}", "p95<=2h", func(q *Question) { asked = new(*q) })
		asked.Growth, asked.ForPlan = Growth{Rate: 0.5}, forPlan

		a, err := Find(study.Without(t.Context(), study.LifetimesOfSteps), asked)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(a.Policies[0].Purchase.Lifetimes); got != want {
			t.Errorf("for a plan %t: %d lifetimes, want %d", forPlan, got, want)
		}
	}
}
