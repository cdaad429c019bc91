package run

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Unless they are packed, the small jobs spread over both nodes and keep the large one waiting.
const spreadingLog = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,4,1\nb,1,36000,4,1\nlarge,60,3600,8,"

func TestAnAssumedSchedulerGetsItsOwnChoice(t *testing.T) {
	d := completed(t, spreadingLog+"36000\n", "policies: [backfill, per-pod, gang, gang-topology]\n")
	if r := ranking.StepsIn(d.Finding).Facts().OfAssumed; r.Policy != "backfill" || r.HasChanges() {
		t.Errorf("the assumed scheduler has %+v", r)
	}
	if r := d.Recommendation; r.Policy != "per-pod" || d.Today.Policy != r.Policy || r.Action != "pack pods" {
		t.Errorf("the document has %+v", r)
	}
}

func TestALogThatFitsPackingMayHaveItAlready(t *testing.T) {
	notes := notice.List(completed(t, spreadingLog+"1\n", "today: per-pod\n").Findings).Only("may-be-in-place")
	if len(notes) != 1 {
		t.Errorf("got %q", notes.Strings())
	}
}

// Under kube-scheduler, half of the large job holds a node for ten hours, and the short one waits behind it.
func TestALogThatFitsGangAdmissionMayHaveItAlready(t *testing.T) {
	const log = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,8,1\nlarge,60,600,16,35940\nb,120,30000,8,1\nc,30500,5000,8,1\n"
	notes := notice.List(completed(t, log, "today: per-pod\n").Findings).Only("may-be-in-place")
	if len(notes) != 1 {
		t.Errorf("got %q", notes.Strings())
	}
}

func TestASiteWhoseJobsDidNotWaitMayPackAlready(t *testing.T) {
	for wait, want := range map[string]bool{"1": true, "36000": false} {
		d := completed(t, spreadingLog+wait+"\n", "policies: [backfill, per-pod, gang, gang-topology]\n")
		if notes := notice.List(d.Findings); notes.Has(notice.MayPack) != want {
			t.Errorf("after a wait of %s s: %q", wait, notes.Strings())
		}

		headline := (&answer.Answer{Brief: ranking.Brief(d.Finding)}).Screen(answer.Text).Headline
		if hasPremise := strings.Contains(strings.Join(headline, " "), metrics.PodsAreSpread); hasPremise != want {
			t.Errorf("after a wait of %s s, the headline is %q, want the premise: %v", wait, headline, want)
		}
	}
}
