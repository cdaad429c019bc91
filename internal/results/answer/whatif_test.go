package answer

import (
	"strings"
	"testing"
)

func TestAWhatIfBeginsTheFirstSentence(t *testing.T) {
	w := WhatIf{Changes: []string{"4 nodes"}, Labels: []string{"Fast lane"}}
	for sentence, want := range map[string]string{
		"Buy one.":                  "With 4 nodes, buy one.",
		"Kueue wins.":               "With 4 nodes, Kueue wins.",
		"A100 wins.":                "With 4 nodes, A100 wins.",
		"Fast lane wins.":           "With 4 nodes, Fast lane wins.",
		"With packing, it wins.":    "With 4 nodes and packing, it wins.",
		"So with 4 nodes, it wins.": "So with 4 nodes, it wins.",
		"Rent 14 nodes.":            "With 4 nodes, rent 14 nodes.",
	} {
		got := Statement{Sentences: Decision.Of(sentence, "Figures."), WhatIf: w}.String()
		if got != want+" Figures." {
			t.Errorf("statement = %q, want it to begin with %q", got, want)
		}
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
