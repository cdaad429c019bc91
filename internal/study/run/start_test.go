package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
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
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestTheOtherStartIsNamedOnlyIfItChangesTheAnswer(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		hosts         int
		start, action string
		differs       bool // the advice, with the other start
	}{
		// Spread, the carried jobs leave no node whole.
		{4, "empty", "", true},
		{4, "warm", "pack pods", true},
		{8, "empty", "", false},
	} {
		s := longJobsLast(t, c.hosts, c.start)
		comparison, err := steps.Run(t.Context(), s, study.Options{})
		if err == nil {
			err = CheckStart(t.Context(), s, comparison, false)
		}
		if err != nil {
			t.Fatal(err)
		}

		d := Complete(s, comparison.Stored(), nil)
		notes := notice.List(d.Findings).Only(notice.LateWork, notice.OtherStart)
		other := ranking.StepsIn(d.Finding).OtherStart()
		differs := other != nil && other.AdvisesOtherwise && other.IsWarm == (c.start == "empty")
		if comparison.Choice.Recommendation.Action != c.action || differs != c.differs || (len(notes) > 0) != c.differs {
			t.Errorf("%+v: got %q with the notes %v", c, comparison.Choice.Recommendation.Action, notes)
		}
	}
}

func TestOnePolicyNamesTheOtherStart(t *testing.T) {
	t.Chdir(t.TempDir())
	for hosts, want := range map[int]bool{4: true, 8: false} {
		s := longJobsLast(t, hosts, "warm")
		s.SetSteps(false)
		if err := s.Select([]string{"per-pod"}); err != nil {
			t.Fatal(err)
		}
		comparison, err := steps.Run(t.Context(), s, study.Options{})
		if err == nil {
			err = CheckStart(t.Context(), s, comparison, false)
		}
		if err != nil {
			t.Fatal(err)
		}

		if s.Warnings.Has(notice.OtherStart) != want {
			t.Errorf("%d hosts: warnings = %v, names the other start: want %t", hosts, s.Warnings, want)
		}
	}
}
