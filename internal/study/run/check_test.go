package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// answerOfRanking compares backfill, which is today's scheduler, with Kueue on two nodes.
func answerOfRanking(t *testing.T, log string) *answer.Answer {
	t.Helper()
	t.Chdir(t.TempDir())
	const site = "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: jobs.csv}, " +
		"policies: [backfill, gang], packing: true, today: backfill}"
	for name, text := range map[string]string{"jobs.csv": log, "s.yaml": site} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	s, err := scenario.Load("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return report.AnswerOf(Complete(s, outcomes, nil), answer.Text)
}

// Under Kueue the small jobs pass a large one, which backfill does not allow. The site has let them pass, or it has not.
func TestALeadThatTheRecordLacksIsNoReasonToMove(t *testing.T) {
	for waitOfSmallJobs, want := range map[int]bool{0: true, 43000: false} {
		log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds,requested_seconds\n0,7200,8,0,7200\n60,36000,16,7140,36000\n"
		log += strings.Repeat(fmt.Sprintf("120,18000,2,%d,18000\n", waitOfSmallJobs), 4)
		if got := notice.List(answerOfRanking(t, log).Findings); got.Has(leadInReplayOnly) != want {
			t.Errorf("if the small jobs waited %d s: %q", waitOfSmallJobs, got)
		}
	}
}

func TestACauseThatNoPolicyHasComesBeforeTheirRanking(t *testing.T) {
	const log = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,3600,8,36000\nb,50000,60,16,0\n"
	if got := answerOfRanking(t, log).Lead(); got != answer.CauseLeads {
		t.Error(got)
	}
}
