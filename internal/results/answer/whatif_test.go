package answer

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAWhatIfBeginsTheFirstSentence(t *testing.T) {
	w := WhatIf{Changes: []string{"4 nodes"}}
	ofNote := Statement{Sentences: []Sentence{{Text: "With 4 nodes, it rises.", Code: notice.WhatIfEffect}}}
	for want, s := range map[string]Statement{
		"Given 4 nodes, buy one.":               {Sentences: Decision.Of("Buy one.")},
		"Given 4 nodes, A100 wins.":             {Sentences: Decision.Of("A100 wins.")},
		"Given 4 nodes, Kueue wins.":            NewStatement(nil, "Kueue wins"),
		"Given 4 nodes, with packing, it wins.": NewStatement(nil, "with packing, it wins"),
		"With 4 nodes, it rises.":               ofNote,
	} {
		s.WhatIf = w
		if got := s.String(); got != want {
			t.Errorf("statement = %q, want %q", got, want)
		}
	}
}

func TestAnEffectDoesNotRepeatItsChanges(t *testing.T) {
	b := &Brief{EffectSentences: Decision.Of("With growth, it rises."), EffectNames: []string{"growth"}, WhatIf: WhatIf{Changes: []string{"an outage", "growth"}}}
	if got, want := (&Answer{Brief: b}).Conclusion(nil)[0], "Given an outage, with growth, it rises."; got != want {
		t.Errorf("headline = %q, want %q", got, want)
	}
}

func TestOnlyAnswersThatRestOnTheRowsNameTheWhatIf(t *testing.T) {
	for name, c := range map[string]struct {
		brief Brief
		names bool
	}{
		"a decision":  {Brief{}, true},
		"an effect":   {Brief{EffectSentences: Decision.Of("It rises."), EffectLeads: true}, true},
		"an overload": {Brief{Overload: &Overload{}}, true},
		"a refusal":   {Brief{IsRefusal: true}, false},
	} {
		c.brief.Sentences = Decision.Of("Do it.")
		c.brief.WhatIf.Changes = []string{"growth"}
		if got := (&Answer{Brief: &c.brief}).Conclusion(nil)[0]; strings.Contains(got, "growth") != c.names {
			t.Errorf("%s: headline = %q, want the what-if in it: %v", name, got, c.names)
		}
	}
}

func TestAWhatIfKeepsTheCapitalOfAName(t *testing.T) {
	for sentence, want := range map[string]string{
		"Kueue needs 4 nodes.":   "Given growth, Kueue needs 4 nodes.",
		"YuniKorn's delay wins.": "Given growth, YuniKorn's delay wins.",
		"A100 nodes are short.":  "Given growth, A100 nodes are short.",
		"A job waits.":           "Given growth, a job waits.",
		"Today's nodes suffice.": "Given growth, today's nodes suffice.",
	} {
		if got := (Statement{Sentences: Decision.Of(sentence), WhatIf: WhatIf{Changes: []string{"growth"}}}).String(); got != want {
			t.Errorf("statement = %q, want %q", got, want)
		}
	}
}
