package record

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// loggedOn resolves a log on some nodes under backfill. more has further fields of the workload.
func loggedOn(t *testing.T, hosts int, log, more string) *scenario.Scenario {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
  cluster: {synthetic: {hosts: %d, gpus: 8}}, workload: {trace: log.csv, %s}}`, hosts, more))
	if err != nil {
		t.Fatal(err)
	}
	s, _, err := (&study.Evaluator{Base: f, Dir: dir}).Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func runOf(t *testing.T, s *scenario.Scenario) study.Outcome {
	t.Helper()
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return outcomes[0]
}

// Each day, the second job of queue a is recorded to start five seconds before the first ends.
func TestAnOverlapOfSecondsDoesNotRaiseAPeak(t *testing.T) {
	log := "submit_hours,duration_seconds,gpus,queue,recorded_wait_seconds\n"
	for day := range 10 {
		log += fmt.Sprintf("%d,7205,8,a,0\n%[1]d,7200,8,a,7200\n%[1]d,60,8,b,0\n", 24*day)
	}
	if peaks := PeaksOf(loggedOn(t, 4, log, "start: empty")); peaks == nil || peaks.Pairs[0] != "a=8" {
		t.Errorf("the peaks are %v", peaks)
	}
}

func TestARunIsNearByItsMeanAndItsP95(t *testing.T) {
	log := Reference{waits: Waits{mean: new(2500.0), p90: new(7200.0), p95: new(16800.0)}}
	for p95, want := range map[float64]bool{17300: true, 3000: false} {
		fit := Fit{log: log, waits: Waits{mean: new(3600.0), p90: new(3000.0), p95: &p95}}
		if fit.IsNear() != want || fit.Matches() {
			t.Errorf("with a p95 wait of %v s: near %v, matching %v", p95, fit.IsNear(), fit.Matches())
		}
	}
}

// A job from before the log's period fills the cluster until hour 30, and four later ones wait for it.
func TestTheAuditCountsTheJobsThatRanWhenTheLogBegan(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,30,8,0\n"
	for i := range 4 {
		log += fmt.Sprintf("%d,1,8,19\n", 11+i)
	}
	s := loggedOn(t, 1, log+"60,1,8,0\n", "completeFrom: 10h")

	if a := Audit(s); a.Waiting.Nodes < 0.99 || len(a.Waits()) != 5 {
		t.Errorf("%d jobs waited for %+v", len(a.Waits()), a.Waiting)
	}
	if outages := UseOf(s).Outages; len(outages) != 0 {
		t.Errorf("the outages are %v", outages)
	}

	if a := auditRun(s, runOf(t, s).Result, byTeam); a.Waiting.Nodes < 0.99 || len(a.Waits()) != 5 {
		t.Errorf("in the run, %d jobs waited for %+v", len(a.Waits()), a.Waiting)
	}
}

func TestAStatedQuotaExplainsNodesThatNeverRan(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
	for job := range 2 * 10 {
		log += fmt.Sprintf("%d,2,8,%d,a\n", 24*(job/2), 7200*(job%2))
	}
	if s := onFortyNodes(t, log, oneNodeOfQuota); Audit(s).QuotaShare < 0.99 || LacksMainCause(s) {
		t.Errorf("%+v", Audit(s).Recorded())
	}
}
