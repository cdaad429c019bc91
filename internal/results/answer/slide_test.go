package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestASlideKnowsWhichSentencesQualifyTheTitle(t *testing.T) {
	for name, c := range map[string]struct {
		brief Brief
		want  []bool
	}{
		"figures":     {Brief{}, []bool{false, false}},
		"premise":     {Brief{Premises: []string{"quotas grow"}}, []bool{false, false, true}},
		"reservation": {Brief{Reservations: []string{"Second."}}, []bool{false, true}},
		"refusal":     {Brief{IsRefusal: true}, []bool{false, true}},
	} {
		c.brief.Headline = []string{"First.", "Second."}

		var got []bool
		for _, sentence := range (&Answer{Brief: &c.brief}).Slide().Headline {
			got = append(got, sentence.Qualifies)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: qualifying = %v, want %v", name, got, c.want)
		}
	}
}

func TestAnObjectionQualifiesTheTitle(t *testing.T) {
	a := &Answer{Brief: &Brief{Headline: []string{"Buy 2 nodes.", "But the large jobs still wait."}}}
	if got := a.Slide().Headline; !got[1].Qualifies {
		t.Errorf("headline = %v, want a second sentence that qualifies the first", got)
	}
}

func TestADeckHasTheCaveatsForWhichAScreenHasNoRoom(t *testing.T) {
	a := &Answer{Brief: &Brief{Headline: []string{"Buy."}}}
	for _, code := range []notice.Code{"first", "second", "third", "fourth"} {
		a.Findings = append(a.Findings, notice.Warning(code, "This is the %s caveat.", code))
	}
	if got := a.Slide().AllCaveats; len(got) != len(a.Findings) {
		t.Errorf("caveats = %q, want all %d", got, len(a.Findings))
	}
}

func TestOnlyAGoodMatchIsNoDoubt(t *testing.T) {
	for match, want := range map[string]int{"good": 0, "fair": 1, "poor": 1} {
		a := &Answer{Brief: &Brief{Headline: []string{"Buy."}, Check: &metrics.LogCheck{Match: match}}}
		if got := a.Slide().Doubts; len(got) != want {
			t.Errorf("%s: doubts = %q, want %d", match, got, want)
		}
	}
}

func TestALesserCaveatCountsOnASlideOnlyAsAPremise(t *testing.T) {
	note := notice.Note{Code: notice.GuessedQuotas, Weight: notice.MayChange, Text: "The quotas are guessed."}
	a := &Answer{Brief: &Brief{Headline: []string{"Buy."}}, Findings: []notice.Note{note}}

	if s := a.Slide(); len(s.Caveats) != 0 || len(s.AllCaveats) != 1 {
		t.Errorf("caveats = %q of %q, want none of one", s.Caveats, s.AllCaveats)
	}
	if got := a.Slide(notice.GuessedQuotas).Caveats; len(got) != 1 {
		t.Errorf("as a premise: caveats = %q, want one", got)
	}
}

func TestASemicolonInParenthesesEndsNoGuess(t *testing.T) {
	got := clausesOf("4:1 uplinks; an operator (after 1h; 5 times); whole nodes.")
	if want := []string{"4:1 uplinks", "an operator (after 1h; 5 times)", "whole nodes"}; !slices.Equal(got, want) {
		t.Errorf("clauses = %q, want %q", got, want)
	}
}
