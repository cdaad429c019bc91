package run

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// Unless they are packed, the small jobs spread over both nodes and keep the large one waiting.
const spreadingLog = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,4,1\nb,1,36000,4,1\nlarge,60,3600,8,"

// withBatchAnswer returns the findings and the headline of run for a log whose scheduler nobody has named.
func withBatchAnswer(t *testing.T, log string) (notice.List, string) {
	t.Helper()
	completed(t, log, "policies: [backfill, per-pod, gang, gang-topology]\n")
	s, err := scenario.Load("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := steps.Run(t.Context(), s, study.Options{})
	if err != nil {
		t.Fatal(err)
	}

	if err := AddBatchAnswer(t.Context(), s, outcomes, nil, study.Options{}); err != nil {
		t.Fatal(err)
	}
	d := Complete(s, outcomes, nil)
	return notice.List(d.Findings), strings.Join(Answer(d, answer.Text).Brief.Headline, " ")
}

func TestAConditionalHeadlineAlsoAnswersForSlurm(t *testing.T) {
	for name, c := range map[string]struct {
		log  string
		code notice.Code
		want string
	}{
		"no waits":     {"id,submit_seconds,duration_seconds,gpus\na,0,36000,4\nb,1,36000,4\nlarge,60,3600,8\n", notice.BatchAnswer, " If you run Slurm, keep the scheduler"},
		"short waits":  {spreadingLog + "1\n", notice.FittingScheduler, " If you run Slurm, which fits the log, keep the scheduler"},
		"no late jobs": {"id,submit_seconds,duration_seconds,gpus\na,0,36000,4\n", "", ""},
	} {
		findings, headline := withBatchAnswer(t, c.log)
		notes := findings.Only(notice.BatchAnswer, notice.FittingScheduler)
		if c.code == "" && notes != nil || c.code != "" && !notes.Has(c.code) {
			t.Errorf("%s: the notes are %v", name, notes)
		}
		if !strings.HasPrefix(headline, "If you run kube-scheduler") || !strings.Contains(headline, c.want) {
			t.Errorf("%s: the headline is %q", name, headline)
		}
	}
}

func TestALogThatFitsPackingMayHaveItAlready(t *testing.T) {
	notes := notice.List(completed(t, spreadingLog+"1\n", "today: per-pod\n").Findings).Only(notice.PoorMatch)
	if len(notes) != 1 || !strings.HasSuffix(notes[0].Brief(), "resemble those with packing: check first whether it is on.") {
		t.Errorf("got %q", notes.Strings())
	}
}

func TestAHeadlineGivesUpItsFiguresForTheBatchAnswer(t *testing.T) {
	compared := ranking.StepsIn(completed(t, spreadingLog+"36000\n", "policies: [backfill, per-pod, gang, gang-topology]\n").Finding)
	long := "if you run Slurm, " + strings.Repeat("keep it ", 19)
	for _, code := range []notice.Code{notice.FittingScheduler, notice.BatchAnswer} {
		b := &answer.Brief{Headline: compared.Headline()}
		leadWithBatchAnswer(b, compared, notice.List{notice.Doubt(code, "%s", long)})
		if len(b.Headline) != 1 || !strings.Contains(b.Headline[0], "few nodes. If you run Slurm") || !answer.FitsLead(b.Headline) {
			t.Errorf("%s: %q", code, b.Headline)
		}
	}
}

// Under kube-scheduler, half of the large job holds a node for ten hours, and the short one waits behind it.
func TestALogThatFitsGangAdmissionMayHaveItAlready(t *testing.T) {
	const log = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,8,1\nlarge,60,600,16,35940\nb,120,30000,8,1\nc,30500,5000,8,1\n"
	notes := notice.List(completed(t, log, "today: per-pod\n").Findings).Only(notice.PoorMatch)
	if len(notes) != 1 || !strings.HasSuffix(notes[0].Brief(), "with the change: check first whether you have it.") {
		t.Errorf("got %q", notes.Strings())
	}
}

func TestPackingIsNotAdvisedToASiteWhoseJobsDidNotWait(t *testing.T) {
	for wait, want := range map[string]bool{"1": true, "36000": false} {
		_, headline := withBatchAnswer(t, spreadingLog+wait+"\n")
		if strings.HasPrefix(headline, "If you run kube-scheduler, change nothing") != want {
			t.Errorf("after a wait of %s s: %s", wait, headline)
		}
	}
}
