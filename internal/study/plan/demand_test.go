package plan

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Eight jobs of one node arrive on each day of two weeks, and then only two. The weeks end with the last
// submission, so the third has one of the busy days.
func TestAPlanIsForTheWholeLogAndListsItsWeeks(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus\n"
	for day := range 28 {
		log += strings.Repeat(fmt.Sprintf("%d,3,8\n", 24*day), 8-6*(day/14))
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}}\n"
	p := planOf(t, site)
	if want := "week by week, the logged jobs asked for 8, 8, 3 and 2 GPUs on average"; p.Answer().Brief.Demand.Text != want {
		t.Error(p.Answer().Brief.Demand)
	}
	if *p.Nodes.ToBuy != 4 {
		t.Error(p.Decision)
	}

	if doubled := planOf(t, site+"scale: {demand: 2}\n"); !slices.Equal(doubled.WeeklyDemand, p.WeeklyDemand) {
		t.Errorf("a what-if changes the weeks of the log to %v", doubled.WeeklyDemand)
	}
}

func TestTheDaysAfterAGrowthAreSetAgainstTheWholeLog(t *testing.T) {
	target, err := size.ParseTarget("p95<=100m")
	if err != nil {
		t.Fatal(err)
	}
	for minutes, want := range map[[2]float64]string{{50, 50}: "no more nodes", {50, 240}: "would give 4.0h", {110, 240}: "only just", {240, 50}: "would meet it", {240, 240}: ""} {
		p := &Plan{steps: &steps{targets: []size.Target{target}}, Record: &record.Record{Simulated: map[string]float64{target.Metric: 60 * minutes[1]}}}
		p.Detail = &metrics.CauseDetail{RestP95Seconds: 60 * minutes[0], Held: &metrics.HeldJobs{Ceiling: &metrics.Ceiling{}}}
		if got := p.noPurchaseSinceRecovery(); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: %q", minutes, got)
		}
	}
}
