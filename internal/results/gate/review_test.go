package gate

import (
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
