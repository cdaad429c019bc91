package htmlreport

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

func TestThePageOfOnePolicyOpensWithTheRangeOfBothStarts(t *testing.T) {
	const startRange = "Work finishes 0s to 5h late, depending on what ran before the log."
	f := ranking.Rank([]ranking.Candidate{{Name: "backfill", Runs: []*metrics.Run{{}}}})

	var p Page
	a := &answer.Answer{Brief: ranking.Brief(f), Findings: notice.Findings{notice.Doubt(notice.OtherStart, startRange)}}
	if err := p.openRuns(f, a, nil); err != nil {
		t.Fatal(err)
	}
	if o := p.Opening; !slices.Contains(o.Caveats, startRange) {
		t.Errorf("the page opens with %q and the caveats %q", o.Headline, o.Caveats)
	}
}

func TestANoteAppearsOnce(t *testing.T) {
	notes := notice.List{notice.KindNotModelled.Note("a", "volumes"), notice.KindNotModelled.Note("b", "sidecars"), notice.Doubt("c", "the log is odd"), notice.Warning("d", "a lesser thing")}
	a := &answer.Answer{Brief: &answer.Brief{Assumed: []answer.Sentence{{Text: "Kueue", Hint: " (name yours with --policy)"}}}, Findings: notice.Findings(notes), Warnings: notes}

	var p Page
	var page strings.Builder
	p.addAnswer(a)
	p.open(a, &plots.Chart{Chart: figure.Chart{Panels: []figure.Panel{{}}}})
	if err := p.Write(&page); err != nil {
		t.Fatal(err)
	}
	for _, words := range []string{"volumes", "sidecars", "log is odd", "lesser thing", "Kueue"} {
		if n := strings.Count(page.String(), words); n != 1 {
			t.Errorf("%q appears %d times, want once", words, n)
		}
	}
	if strings.Contains(page.String(), "--policy") {
		t.Error("the page names a flag")
	}
}
