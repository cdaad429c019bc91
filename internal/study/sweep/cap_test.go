package sweep

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// Each node has a job of 60h, and one of 1h an hour later.
const longAndShortJobs = `{jobs: [{id: long, count: 2, gpus: 8, duration: 60h}, {id: short, count: 2, submit: 1h, gpus: 8, duration: 1h}]}`

func TestATargetThatACapMeetsComesWithBothWorkDelays(t *testing.T) {
	for axis, uncapped := range map[string]string{"maxTime: [none, 24h]": "without a cap", "maxTime: [12h, 24h]": "today"} {
		s := sweepForTarget(t, longAndShortJobs, axis, "p95<=30h")
		headline := strings.Join(answer.Texts(briefing{s.Review(s.AllCells())}.brief().Sentences), " ")
		if !strings.Contains(headline, "1.7h with runs of at most 24h and 58m "+uncapped) {
			t.Errorf("%s: headline = %s", axis, headline)
		}
	}
}

func TestTheShortestCapIsTheHarshest(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [backfill], workload: `
	s := storedSweep(t, site+longAndShortJobs+"}", "maxTime=24h,12h,none")
	r := s.Review(s.AllCells())
	if before, after := r.Effect.Before.Name, r.Effect.After.Name; before != "today" || after != "runs of at most 12h" {
		t.Errorf("the effect goes from %q to %q, want from today to the cap of 12h", before, after)
	}
}

func TestALimitThatCutsOffWorkIsNeverChosen(t *testing.T) {
	workload := strings.TrimSuffix(longAndShortJobs, "}") + ", rules: [{set: {maxDuration: 4h}}]}"
	s := sweepForTarget(t, workload, `"workload.rules[0].set.maxDuration": [2h, 12h, 48h]`, "p95<=30h")
	r := s.Review(s.AllCells())
	if v := r.verdicts[0]; v.Chosen != "" || r.rulingOn(v).Kind == answer.Use {
		t.Errorf("chosen = %q and kind = %q, want no choice", v.Chosen, r.rulingOn(v).Kind)
	}
	if costs := notice.List(notice.Collect(nil, nil, nil, s.Warnings)).Only(notice.CutOff); len(costs) != 3 {
		t.Errorf("notes on the work that is cut off = %v, want one for each limit", costs)
	}
}
