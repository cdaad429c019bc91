package gate

import (
	"slices"
	"strings"
	"testing"
)

func TestDecisionOfAReview(t *testing.T) {
	for _, c := range []struct {
		effect  Effect
		outcome *Outcome
		want    Decision
		passes  bool
	}{
		{Routine, nil, NotSimulated, true},
		{Untested, &Outcome{}, IsUntested, true},
		{Simulated, &Outcome{Held: Measure{Trend: Worsened}}, HoldsMore, true},
		{Unrelated, nil, NotSimulated, true},
		{NotModelled, &Outcome{Improves: true}, NotJudged, false},
		{NotModelled, &Outcome{Harms: []Harm{Deadlocks}}, IsWorse, false},
		{Simulated, &Outcome{Harms: []Harm{Unranked}}, NotJudged, false},
		{Simulated, &Outcome{Harms: []Harm{LongerDelay}, JobDelay: Measure{Trend: Improved}}, IsMixed, false},
		{Simulated, &Outcome{Improves: true, Queues: []Queue{{Trend: Worsened}}}, IsMixed, true},
	} {
		g := Report{Review: &Review{Changes: []FieldChange{{Effect: c.effect}}, Outcome: c.outcome}}
		g.Finish()
		if g.Review.Verdict != c.want || g.Passed != c.passes {
			t.Errorf("%+v: got %s, passed: %v", c, g.Review.Verdict, g.Passed)
		}
	}
}

func TestNamesStayTextInAComment(t *testing.T) {
	markup := []string{"<b>", "@team", "#12", "[a](b)", "https://example.com", "x|y", "\n# title"}
	name := strings.Join(markup, " ")
	g := Report{Review: &Review{
		Changes: []FieldChange{{Object: name, Field: name, After: &name, Effect: Simulated}},
		Outcome: &Outcome{Queues: []Queue{{Name: name, Trend: Worsened}}, Lost: []LostJob{{ID: name, Queue: name, Cause: NeverFits}}},
	}}
	g.Finish()
	comment := g.Summary(SummaryLimit)
	for _, part := range markup {
		if strings.Contains(comment, part) || !strings.Contains(comment, "example.com") {
			t.Errorf("%q is not escaped:\n%s", part, comment)
		}
	}
}

func TestFlagsOfAReview(t *testing.T) {
	for _, c := range []struct {
		review Review
		passes bool
	}{
		{Review{Strict: true, Changes: []FieldChange{{Effect: Routine}}}, false},
		{Review{AllowsUnmodelled: true, Outages: []Outage{{}}}, false},
		{Review{InvalidBase: "no such flavor"}, true},
		{Review{InvalidBase: "no such flavor", Outages: []Outage{{}}}, false},
	} {
		g := Report{Review: &c.review}
		g.Finish()
		if g.Passed != c.passes || g.Review.Verdict == Unchanged {
			t.Errorf("got %+v", g.Review)
		}
	}
}

func TestFirstSentenceHasTheWorstLoser(t *testing.T) {
	losing := func(name string, hours float64) Queue {
		m := Measure{Before: new(36000.0), After: new(hours * 3600), Trend: Worsened}
		return Queue{Name: name, Wait: m, Delay: m, Trend: Worsened}
	}
	r := Review{Before: Side{Scheduler: "kueue"}, Outcome: &Outcome{Queues: []Queue{losing("a", 12), losing("b", 21)}}}
	if got := r.headline(); !strings.HasPrefix(got, "The mean wait of b rises from 10h to 21h.") {
		t.Error(got)
	}
}

func TestACutSummarySaysSo(t *testing.T) {
	g := Report{Review: &Review{Changes: slices.Repeat([]FieldChange{{Object: strings.Repeat("a", 99), After: new("1"), Effect: Simulated}}, 9)}}
	g.Finish()
	whole := g.Summary(SummaryLimit)
	for limit, isCut := range map[int]bool{len(whole): false, len(whole) - 1: true} {
		got := g.Summary(limit)
		if hasNotice := !strings.HasPrefix(whole, got); hasNotice != isCut || len(got) > limit {
			t.Errorf("at most %d bytes: got\n%s", limit, got)
		}
	}
}
