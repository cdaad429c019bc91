package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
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
	file := fmt.Sprintf("apiVersion: gangplan/v1alpha1\nkind: Scenario\ncluster: {synthetic: {hosts: %d, gpus: 8}}\n"+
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

func TestCheckStartKeepsTheWarningInTheHeadlineOnlyIfTheAnswerChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		hosts      int
		want       string
		inHeadline bool
	}{
		{4, `another answer: "If you run kube-scheduler, pack pods`, true}, // spread, the carried jobs leave no node whole
		{8, "the same step suffices: work finishes 0s late", false},
	} {
		s := longJobsLast(t, c.hosts, "empty")
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckStart(t.Context(), s, longJobsLast(t, c.hosts, "warm"), outcomes, study.Options{}); err != nil {
			t.Fatal(err)
		}
		notes := notice.List(Complete(s, outcomes, nil).Findings).Only(notice.LateWork)
		if len(notes) != 1 || !strings.Contains(notes[0].Brief(), c.want) || notes[0].InHeadline() != c.inHeadline {
			t.Errorf("%d hosts: got %+v, want one note with %q, in the headline: %v", c.hosts, notes, c.want, c.inHeadline)
		}
		if isStored := outcomes[0].Doubts.Has(notice.LateWork); isStored != c.inHeadline {
			t.Errorf("%d hosts: the stored headline has the note: %v, want %v", c.hosts, isStored, c.inHeadline)
		}
	}
}
