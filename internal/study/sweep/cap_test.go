package sweep

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// Each node has a job of 60h, and one of 1h an hour later.
const longAndShortJobs = `{jobs: [{id: long, count: 2, gpus: 8, duration: 60h}, {id: short, count: 2, submit: 1h, gpus: 8, duration: 1h}]}`

func TestATargetThatACapMeetsComesWithBothWorkDelays(t *testing.T) {
	for axis, uncapped := range map[string]string{"maxTime: [none, 24h]": "without a cap", "maxTime: [12h, 24h]": "today"} {
		s := sweepForTarget(t, longAndShortJobs, axis, "p95<=30h")
		headline := strings.Join(answer.Texts(s.Review(s.cells()).brief(answer.Text).Sentences), " ")
		if !strings.Contains(headline, "1.7h with runs of at most 24h and 58m "+uncapped) {
			t.Errorf("%s: headline = %s", axis, headline)
		}
	}
}

func TestTheShortestCapIsTheHarshest(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [backfill], workload: `
	s := storedSweep(t, site+longAndShortJobs+"}", "maxTime=24h,12h,none")
	r := s.Review(s.cells())
	if before, after := r.Effect.Before.Name, r.Effect.After.Name; before != "today" || after != "runs of at most 12h" {
		t.Errorf("the effect goes from %q to %q, want from today to the cap of 12h", before, after)
	}
}
