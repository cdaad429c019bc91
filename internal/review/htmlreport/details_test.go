package htmlreport

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

func TestThePageOfOnePolicyHasTheRangeOfBothStarts(t *testing.T) {
	const startRange = "Work finishes 0s to 5h late, depending on what ran before the log."
	f := ranking.Rank([]ranking.Candidate{{Name: "backfill", Runs: []*metrics.Run{{}}}})

	a := &answer.Answer{Brief: ranking.Brief(f), Findings: notice.Findings{notice.Doubt(notice.OtherStart, startRange)}}
	if s := screenOf(a); !slices.Contains(s.Caveats, startRange) {
		t.Errorf("the page has the headline %q and the caveats %q, want the caveat %q", s.Headline, s.Caveats, startRange)
	}
}

func TestTheRunOfAWhatIfIsMarkedOnce(t *testing.T) {
	p := Page{isWhatIf: true, rowNames: map[string]string{"gang": answer.BaseLabel(true)}}
	got, want := []string{p.rowName("gang"), p.rowName("per-pod")}, []string{"what-if", "kube-scheduler (what-if)"}
	if !slices.Equal(got, want) {
		t.Errorf("names = %q, want %q", got, want)
	}
}

func TestANoteAppearsOnceBesideTheSlides(t *testing.T) {
	notes := notice.List{notice.KindNotModelled.Note("a", "volumes"), notice.KindNotModelled.Note("b", "sidecars"), notice.Doubt("c", "the log is odd"), notice.Warning("d", "a lesser thing")}
	a := &answer.Answer{Brief: &answer.Brief{Assumed: []answer.Sentence{{Text: "Kueue", Hint: " (name yours with --policy)"}}}, Findings: notice.Findings(notes), Warnings: notes}

	var p Page
	var page strings.Builder
	p.addAnswer(a)
	p.setResult(a, deck.Facts{}, &plots.Chart{Chart: figure.Chart{Panels: []figure.Panel{{}}}})
	if err := p.Write(&page); err != nil {
		t.Fatal(err)
	}
	_, details, _ := strings.Cut(page.String(), "<summary>"+string(answer.Finding))
	for _, words := range []string{"volumes", "sidecars", "log is odd", "lesser thing", "Kueue"} {
		if n := strings.Count(details, words); n != 1 {
			t.Errorf("%q appears %d times, want once", words, n)
		}
	}
	if strings.Contains(page.String(), "--policy") {
		t.Error("the page names a flag")
	}
}
