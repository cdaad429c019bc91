package plan

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Each day, two small jobs spread over both nodes, and keep a large one waiting.
func TestThePlanIsForKubeSchedulerIfOnlyThatFitsTheLog(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 40 {
		log += fmt.Sprintf("%d,10,4,0\n%d,9,4,0\n%d,1,8,8\n%d,1,16,0\n", 24*day, 24*day+1, 24*day+2, 24*day+16)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1alpha1, kind: Scenario, policies: [backfill, per-pod],
  cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {start: empty, trace: jobs.csv}}`))
	if err != nil {
		t.Fatal(err)
	}

	assumed := func(s *scenario.Scenario) error { return record.SelectToday(s, "") }
	p, err := Find(t.Context(), &Question{Evaluator: &study.Evaluator{Base: f}, LogAlone: true, IsForBrief: true, Policy: assumed})
	if err != nil {
		t.Fatal(err)
	}
	brief := briefOf(t, p)
	for _, want := range []string{"If you run kube-scheduler, which fits the log, ", "with packing", "The table is for kube-scheduler. If you run Slurm, "} {
		if !strings.Contains(brief, want) {
			t.Errorf("%q is not in %s", want, brief)
		}
	}
	if p.Input.Policy != scenario.Batch {
		t.Errorf("the waits have made %s today's policy", p.Input.Policy)
	}
}
