package run

import (
	"fmt"
	"slices"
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

func TestAChangeThatOnlyFitsTheLogIsNotAdvised(t *testing.T) {
	// Under kube-scheduler, half of the large job holds a node for ten hours, and the short one waits behind it.
	const gangLog = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds\na,0,36000,8,1\nlarge,60,600,16,35940\nb,120,30000,8,1\nc,30500,5000,8,1\n"
	for change, log := range map[string]string{"packing": spreadingLog + "1\n", "gang-admission": gangLog} {
		r := completed(t, log, "today: per-pod\n").Recommendation
		if !r.MendsOnlyReplay() || !slices.Contains(r.Declined.Changes, change) {
			t.Errorf("changes = %q and declined = %+v, want %s declined for the log", r.Changes, r.Declined, change)
		}
	}
}

// Both jobs of queue a ran at once, although its quota has room for one.
func TestALogThatFitsBorrowingMayHaveItAlready(t *testing.T) {
	const log = "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds,queue\nx,0,36000,8,1,a\ny,60,36000,8,1,a\nz,90000,600,8,1,b\n"
	d := completed(t, log, "today: gang\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n")
	if notes := notice.List(d.Findings); !notes.Has("may-be-in-place") {
		t.Errorf("changes = %q with the notes %q", d.Recommendation.Changes, notes.Strings())
	}
}

// Among many jobs that do not wait, the one large job leaves the match good.
func TestASiteWhoseJobsDidNotWaitMayPackAlready(t *testing.T) {
	later := ""
	for i := range 600 {
		later += fmt.Sprintf("tiny%d,%d,60,1,1\n", i, 50_000+100*i)
	}
	for log, want := range map[string]bool{spreadingLog + "1\n" + later: true, spreadingLog + "36000\n": false} {
		d := completed(t, log, "policies: [backfill, per-pod, gang, gang-topology]\n")
		if notes := notice.List(d.Findings); notes.Has(notice.MayPack) != want {
			t.Errorf("notes = %q, want that on packing: %t", notes.Strings(), want)
		}

		headline := (&answer.Answer{Brief: ranking.Brief(d.Finding)}).Screen(answer.Text).Headline
		if hasPremise := strings.Contains(strings.Join(headline, " "), metrics.PodsAreSpread); hasPremise != want {
			t.Errorf("headline = %q, want the premise: %t", headline, want)
		}
	}
}
