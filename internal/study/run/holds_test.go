package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/report"
)

// longJobsLast has a whole-node job every hour of a day, and at its end four jobs of one GPU that last most of the next.
func longJobsLast(t *testing.T, hosts int, start string) *scenario.Scenario {
	t.Helper()
	var log strings.Builder
	log.WriteString("submit_seconds,duration_seconds,gpus\n")
	for hour := range 24 {
		fmt.Fprintf(&log, "%d,1800,8\n", hour*3600)
	}
	log.WriteString(strings.Repeat("86000,72000,1\n", 4))
	file := fmt.Sprintf("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: %d, gpus: 8}}\n"+
		"workload: {trace: jobs.csv, start: %s}\nsteps: true\npolicies: [per-pod, gang, gang-topology]\n", hosts, start)
	for name, text := range map[string]string{"jobs.csv": log.String(), "s.yaml": file} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenario.Load("s.yaml")
	if err == nil {
		s, err = record.ScenarioWith(s, "workload.start", start) // as gangplan guesses it
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// tested returns the answer of a log's scenario after its tests.
func tested(t *testing.T, s *scenario.Scenario) *answer.Answer {
	t.Helper()
	comparison, err := steps.Run(t.Context(), s, study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	outcomes := comparison.Stored()
	d := Complete(s, outcomes, nil)
	if err := Test(t.Context(), s, outcomes, d, Tested{Choice: comparison.Choice, IsBareLog: true}); err != nil {
		t.Fatal(err)
	}
	if notice.List(d.Findings).Has(notice.LateWork) {
		t.Errorf("findings = %v, want none on an untested start", d.Findings)
	}
	return report.AnswerOf(d, answer.Text)
}

func TestTheOtherStartIsNamedOnlyIfItChangesTheAnswer(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		hosts int
		start string
		want  metrics.HeldOutcome
	}{
		// Spread, the carried jobs leave no node whole.
		{4, "empty", metrics.Fails},
		{4, "warm", metrics.Needless},
		{8, "empty", metrics.StillHolds},
	} {
		a := tested(t, longJobsLast(t, c.hosts, c.start))
		got := a.Brief.Holds.Test(notice.OtherStart)
		if got == nil || got.Outcome != c.want || (len(a.Holds().InHeadline()) > 0) != (c.want == metrics.Fails) {
			t.Errorf("%+v: test = %+v", c, got)
		}
	}
}

func TestOnePolicyNamesTheOtherStart(t *testing.T) {
	t.Chdir(t.TempDir())
	for hosts, want := range map[int]metrics.HeldOutcome{4: metrics.Shifts, 8: metrics.StillHolds} {
		s := longJobsLast(t, hosts, "warm")
		s.SetSteps(false)
		if err := s.Select([]string{"per-pod"}); err != nil {
			t.Fatal(err)
		}
		if got := tested(t, s).Result().Holds; len(got) != 1 || got[0].Outcome != want {
			t.Errorf("%d hosts: tests = %+v, want only the start, which %s", hosts, got, want)
		}
	}
}
