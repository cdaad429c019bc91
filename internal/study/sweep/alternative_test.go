package sweep

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestChangesThatLengthenTheWaitAreNoAlternativeToASize(t *testing.T) {
	realWait := func(hours float64) *size.Estimate {
		wait := audit.Range{Low: 3600 * hours, Expected: 3600 * hours, High: 3600 * hours}
		return &size.Estimate{Times: map[string]size.Time{"wait.p95_seconds": {Range: wait, IsReal: true}}}
	}
	s := storedSweep(t, strings.Replace(shortOfQuota, "policies: [gang]", "steps: true, today: gang", 1), "nodes=2,4,8")

	for hoursWithChanges, isOffered := range map[float64]bool{1: true, 2.03: true, 5: false} {
		s.Estimates = nil
		r := s.Review(s.AllCells())
		changed := r.changed(r.Base)
		r.Base.Estimate = realWait(2)
		changed.Estimate = realWait(hoursWithChanges)
		s.Estimates = []EstimateAt{{Estimate: *r.Base.Estimate}}

		for place, has := range map[string]bool{
			"the headline": len(answer.Texts(briefing{r}.brief().Sentences)) > len(r.replies()[0].Sentences),
			"the chart":    !r.IsNoAlternative(changed),
			"the decision": r.buysAfterChanges(r.replies()[0]),
			"the tiles":    r.Answer().Runs[0] == changed.Runs[0],
		} {
			if has != isOffered {
				t.Errorf("from 2h to %vh: the changes are in %s: %v, want %v", hoursWithChanges, place, has, isOffered)
			}
		}
	}
}

func TestCellsWithoutTheChangesAreNamedByTodaysSettings(t *testing.T) {
	r := reviewOf(sweepOfLentQuota(t, "nodes: [2, 4]", "p95<=10m"))
	both := []*Setup{r.Base, r.changed(r.Base)}
	got := []string{r.sharedBy(both[:1], both), r.sharedBy(both[1:], both)}
	if got[0] != "with today's settings" || got[1] != "with the recommended changes" {
		t.Errorf("names = %q, want today's settings and the recommended changes", got)
	}
}
