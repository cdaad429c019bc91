package answer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheWeeksStandInTheHeadlineOnlyIfUnexplainedWaitingLeads(t *testing.T) {
	for _, restLeads := range []bool{true, false} {
		check := checkWith(0.1, restLeads)
		check.LogHistory = metrics.LogHistory{WeeklyP95Seconds: []*float64{new(40 * 3600.0), nil}, BusyShare: 0.38}
		s := (&Answer{Brief: &Brief{Check: check}}).Screen(Text)

		headline := strings.Join(s.Headline, " ")
		inHeadline := strings.Contains(headline, "40h") && strings.Contains(headline, "38%")
		inLines := strings.Contains(fmt.Sprint(s.Lines), "40h")
		if inHeadline != restLeads || inLines == restLeads {
			t.Errorf("the rest leads: %v; screen = %+v", restLeads, s)
		}
	}
}

func TestTheWeeklySpreadSaysWhen(t *testing.T) {
	long, short := new(7200.0), new(30.0)
	for name, c := range map[string]struct {
		weeks []*float64
		want  weeklySpread
	}{
		"the waits have ended":      {[]*float64{long, short, short}, weeklySpread{least: 30, most: 7200, last: 30}},
		"the waits have begun":      {[]*float64{short, short, long}, weeklySpread{least: 30, most: 7200, last: 7200}},
		"only the last weeks count": {slices.Concat([]*float64{long}, make([]*float64, mostWeeks-1), []*float64{short}), weeklySpread{30, 30, 30, true}},
	} {
		check := &metrics.LogCheck{}
		check.WeeklyP95Seconds = c.weeks
		if got := *weeklySpreadOf(check); got != c.want {
			t.Errorf("%s: spread = %+v, want %+v", name, got, c.want)
		}
	}
}

func TestOnlyTheFormatTableHasTheRangesAndTheNoteOnFairShare(t *testing.T) {
	a := &Answer{Parts: []Part{{}}, Brief: &Brief{Ranges: "1 to 9"}, Findings: notice.Findings{notice.Warning(notice.HasFairShare, notice.FairShareSeemsOn)}}
	for format, want := range map[string]bool{"brief": false, "table": true} {
		var out strings.Builder
		if err := a.Write(&out, format); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(out.String(), a.Brief.Ranges) != want || strings.Contains(strings.Join(strings.Fields(out.String()), " "), notice.FairShareSeemsOn) != want {
			t.Errorf("%s:\n%s", format, &out)
		}
	}
}

func TestTheCauseOfAMatchingReplayPrecedesTheUnexplainedShare(t *testing.T) {
	check := checkWith(0.1, false)
	recorded := inSentences((&Answer{Brief: &Brief{Check: check}}).recordedWaiting(Text)...)
	check.ReplayCauses = metrics.WaitShares{{Label: "no topology domain has room", Share: 0.9}}

	lines := (&Answer{Brief: &Brief{Check: check}}).waitingLines(Text)
	if len(lines) != 2 || !strings.Contains(lines[0], check.ReplayCauses.String()) || lines[1] != recorded {
		t.Errorf("lines = %q", lines)
	}
}

func TestABriefHasTheWeeksOnlyIfTheyDifferMuch(t *testing.T) {
	for lastHours, want := range map[float64]bool{2: false, 19: true} {
		check := &metrics.LogCheck{LogHistory: metrics.LogHistory{WeeklyP95Seconds: []*float64{new(3600.0), new(lastHours * 3600)}}}
		a := &Answer{Brief: &Brief{Check: check}}
		if inBrief, inTable := a.Screen(briefText).Lines != nil, a.Screen(Text).Lines != nil; inBrief != want || !inTable {
			t.Errorf("1h to %gh: the brief has the weeks: %v, want %v; the table has them: %v, want true", lastHours, inBrief, want, inTable)
		}
	}
}

func TestABriefDoubtsItsRankingOnlyAfterAPoorMatch(t *testing.T) {
	for match, want := range map[string]bool{metrics.PoorMatch: true, goodMatch: false} {
		table := BriefTable{Headings: []string{""}, Columns: []Column{{ID: WorkDelayColumn}}, Rows: []Row{{}, {Advised: true}}}
		a := &Answer{Brief: &Brief{Sentences: Decision.Of("Use b."), Table: table, Check: &metrics.LogCheck{Match: match}}}
		if got := a.headlineDoubtsRanking(briefText); got != want {
			t.Errorf("after the match %q, the headline doubts the ranking = %v, want %v", match, got, want)
		}
	}
}

func TestAMatchKnowsWhetherItsSchedulerHasARow(t *testing.T) {
	b := &Brief{Rows: []Row{{Policy: "per-pod"}, {Policy: "gang"}}}
	for scheduler, want := range map[string]bool{"backfill": true, "Kueue": false, "gang": false, "": false} {
		if got := b.lacksRowOf(scheduler); got != want {
			t.Errorf("lacksRowOf(%q) = %v, want %v", scheduler, got, want)
		}
	}
}
