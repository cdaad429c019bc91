package deck

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheTiersHaveATableInPlaceOfTheirLine(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Tiers = answer.TiersIn("under Kueue", &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(7200.0)}}})

	pages := Result{Answer: a}.assumptions()
	last := pages[len(pages)-1].Table
	if notes := sprint(last.Notes); len(last.Rows) != 1 || strings.Contains(notes, "2.0h") {
		t.Errorf("page %d has the rows %q and the notes %s, want the wait in one row alone", len(pages), last.Rows, notes)
	}
}

func TestTheLastPageKeepsTheDoubtOnPacking(t *testing.T) {
	a, doubt := wordyAnswer(), notice.Doubt(notice.MayPack, "Pods may be packed.")
	a.Findings = notice.Findings{doubt}
	if notes := sprint(Result{Answer: a}.assumptions()[0].Table.Notes); !strings.Contains(notes, doubt.Text) {
		t.Errorf("the last page has the notes %s, want %q among them", notes, doubt.Text)
	}
}
