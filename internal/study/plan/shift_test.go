package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Jobs of a day arrive twice a day for 15 days, and a short one on day 30. On an overloaded cluster they start once a day.
func TestDemandHasNotFallenWhileJobsKeepStarting(t *testing.T) {
	for _, isOverloaded := range []bool{false, true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for i := range 30 {
			wait := 0
			if isOverloaded {
				wait = 12 * i
			}
			log += fmt.Sprintf("%d,24,8,%d\n", 12*i, wait)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log+"720,1,1,0\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		today, err := scenario.Resolve(siteFile(t, ""), dir)
		if err != nil {
			t.Fatal(err)
		}

		if notes := record.FallNotes(today); (notes == nil) != isOverloaded {
			t.Errorf("overloaded %v: %v", isOverloaded, notes)
		}
	}
}

// Each day of a week, some jobs that each need a node come to four nodes at once. Three tiny ones never wait.
func TestAPlanSizesForTheLaterDemand(t *testing.T) {
	for want, weekly := range map[string][]int{
		"Buy nothing unless the demand returns: it fell from 5 GPUs to 1 in the last 14d, and today's nodes meet the target at that level. If it does, ": {8, 8, 2, 2},
		"Demand rose from 2 GPUs to 3 in the last 21d, and at that level the target takes at least 5 nodes in all. For the whole log, change nothing":    {3, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 5},
		"The p95 wait would be 2.0h on 4 nodes": {8, 8, 8, 8},
	} {
		log := "submit_hours,duration_hours,gpus\n"
		for day := range 7 * len(weekly) {
			log += strings.Repeat(fmt.Sprintf("%d,2,8\n", 24*day), weekly[day/7])
			log += strings.Repeat(fmt.Sprintf("%d,0.01,1\n", 24*day+12), 3)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		t.Chdir(dir)
		p := planOf(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}}\n")
		if !strings.HasPrefix(p.Decision, want) {
			t.Errorf("%v: %s", weekly, p.Decision)
		}
	}
}
