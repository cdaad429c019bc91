package run

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// Unless they are packed, the small jobs spread over both nodes and keep the large one waiting.
const spreadingLog = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,4,1\nb,1,36000,4,1\nlarge,60,3600,8,"

func TestTheSchedulerThatFitsTheLogGetsAVerdictToo(t *testing.T) {
	for wait, want := range map[string]string{"1": "if you run backfill instead, which fits the log, keep the scheduler", "36000": ""} {
		completed(t, spreadingLog+wait+"\n", "policies: [backfill, per-pod, gang, gang-topology]\n")
		s, err := scenario.Load("s.yaml")
		if err != nil {
			t.Fatal(err)
		}
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}

		if err := CheckScheduler(t.Context(), s, outcomes, study.Options{}); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(s.Warnings.Only(notice.FittingScheduler).Strings(), "")
		if !strings.HasPrefix(got, want) || (got == "") != (want == "") {
			t.Errorf("after a wait of %s s: %q", wait, got)
		}
		if headline := Answer(Complete(s, outcomes, nil), answer.Text).Brief.Headline; strings.Contains(strings.Join(headline, " "), "instead, which fits") != (want != "") {
			t.Errorf("after a wait of %s s, the headline is %q", wait, headline)
		}
	}
}

func TestALogThatFitsPackingMayHaveItAlready(t *testing.T) {
	notes := notice.List(completed(t, spreadingLog+"1\n", "today: per-pod\n").Findings).Only(notice.PoorMatch)
	if len(notes) != 1 || !strings.HasSuffix(notes[0].Brief(), "resemble those with packing: check first whether it is on.") {
		t.Errorf("got %q", notes.Strings())
	}
}
