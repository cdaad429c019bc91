package htmlreport

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestThePageOfOnePolicyOpensWithTheRangeOfBothStarts(t *testing.T) {
	const startRange = "Work finishes 0s to 5h late, depending on what ran before the log."
	f := ranking.Rank([]ranking.Candidate{{Name: "backfill", Runs: []*metrics.Run{{}}}})

	var p Page
	if err := p.openRuns(f, notice.Findings{notice.Doubt(notice.OtherStart, startRange)}); err != nil {
		t.Fatal(err)
	}
	if o := p.Opening; !slices.Contains(o.Caveats, startRange) {
		t.Errorf("the page opens with %q and the caveats %q", o.Headline, o.Caveats)
	}
}
