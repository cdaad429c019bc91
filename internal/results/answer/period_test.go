package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheWordsOnAPeriodKeepTheFieldsOfOtherSentences(t *testing.T) {
	buy := Ruling{Kind: Buy, NodesToBuy: new(6)}
	busy := Sentence{Role: Figures, Text: "The GPUs are then 46% busy.", Of: BusyColumn}
	for name, speak := range map[string]func(*Opening){
		"last weeks": func(o *Opening) { o.SpeakOfLastWeeks(buy, buy) },
		"outage":     func(o *Opening) { o.SpeakOfOutage(buy, buy) },
		"growth":     (*Opening).OfferGrowth,
	} {
		o := &Opening{Scope: Scope{Trend: &demand.Trend{Earlier: 72, Recent: 114}, Period: &metrics.LogPeriod{Jobs: 343}}}
		o.State(Statement{Sentences: append(Decision.Of("Buy 6 nodes."), busy), Premises: []string{"pods are spread"}, Ruling: buy})
		speak(o)

		sentences := o.Brief().Sentences
		if len(sentences) != 3 || sentences[0].Role != Decision || !slices.Contains(sentences, busy) {
			t.Errorf("%s: sentences = %+v, want the decision, a new one and %+v", name, sentences, busy)
		}
		if last := o.Roles[len(o.Roles)-1]; last != Premise {
			t.Errorf("%s: the stored headline ends with the role %s, want %s", name, last, Premise)
		}
	}
}
