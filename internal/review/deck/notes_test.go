package deck

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheTiersHaveATableInPlaceOfTheirLine(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Tiers = answer.TiersIn("under Kueue", &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(7200.0)}}})

	pages := Result{Answer: a}.assumptions()
	last := pages[len(pages)-1].Table
	if grounds := sprint(pages[0].Table.Rows); len(last.Rows) != 1 || strings.Contains(grounds, "2.0h") {
		t.Errorf("page %d has the rows %q after %s, want the wait in one row alone", len(pages), last.Rows, grounds)
	}
}

func TestTheAppendixHasTheSourceOfEachGround(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.Log = &metrics.Log{Name: "jobs.csv", Jobs: 9}
	r.Answer.Brief.Target = answer.Target{Label: answer.DefaultTarget, Bounds: "the p95 wait must be at most 1h"}
	r.Answer.Brief.Check = &metrics.LogCheck{Match: "good"}
	got := lists.Map(r.assumptions()[0].Table.Rows, func(row []string) answer.Source { return answer.Source(row[2]) })
	if want := []answer.Source{answer.FromLog, answer.FromUser, answer.FromGuess, answer.FromMeasuring}; !slices.Equal(got, want) {
		t.Errorf("the sources of the jobs, the cluster, the target and the match are %q, want %q", got, want)
	}
}
